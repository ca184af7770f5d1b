{{- define "deployment" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  labels: {app.kubernetes.io/instance: web}
spec:
  selector:
    matchLabels: {app: {{ .name }}}
  template:
    metadata:
      labels: {app: {{ .name }}}
    spec:
      containers:
        - name: main
          image: registry.example.test/web:1.0
          {{- toYaml .container | nindent 10 }}
{{- end }}
{{ include "deployment" (dict "name" "web" "container" (dict "resources" .Values.resources)) }}
---
{{ include "deployment" (dict "name" "worker" "container" (dict "env" .Values.worker.env)) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
  labels: {app.kubernetes.io/instance: web}
data: {{ toJson .Values.config }}
---
apiVersion: v1
kind: Secret
metadata:
  name: web
  labels: {app.kubernetes.io/instance: web}
data:
  generated: {{ randAlphaNum 16 | b64enc }}
  {{- range $name, $host := .Values.logins }}
  {{ $name }}: {{ b64enc $host }}
  {{- end }}
