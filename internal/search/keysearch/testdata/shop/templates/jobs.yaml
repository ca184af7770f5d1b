{{- range list "mail" "print" }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ . }}
spec:
  revisionHistoryLimit: {{ $.Values.revisions | default $.Values._defaults.revisions }}
  template:
    metadata:
      labels: {{ toJson $.Values.global.podLabels }}
    spec:
      nodeSelector: {{ toJson $.Values.global.nodeSelector }}
      containers:
        - name: job
          image: job:1
          env:
            {{- range $name, $value := $.Values.jobs.env }}
            - {name: {{ $name }}, value: {{ $value | quote }}}
            {{- end }}
            {{- with $.Values.jobs.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources: {{- toYaml $.Values.jobs.resources | nindent 12 }}
{{- end }}
