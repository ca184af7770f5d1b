apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  settings: |
    mode={{ index .Values "app.ini" "mode" }}
    limit={{ .Values.limit }}
    banner={{ .Values.banner | default "none" }}
    {{- if .Values.metrics.enabled }}
    metrics={{ .Values.metrics.path }}
    {{- end }}
    {{- if .Capabilities.APIVersions.Has "example.test/v1" }}
    route={{ .Values.route }}
    {{- end }}
  extras: {{ .Values.extras | default dict | toJson | quote }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
stringData:
  seed: {{ .Values.seed | quote }}
