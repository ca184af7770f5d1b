apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  {{- range $name, $value := .Values.settings }}
  {{ $name }}: {{ $value | quote }}
  {{- end }}
  web.ini: |
    [main]
      {{- tpl .Values.config . | trim | nindent 6 }}
    log = {{ .Values.web.logLevel }}
