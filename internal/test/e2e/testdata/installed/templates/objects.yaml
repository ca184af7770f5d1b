{{- define "deployment" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  labels: {app.kubernetes.io/instance: web}
spec:
  {{- with .values.replicas }}
  replicas: {{ . }}
  {{- end }}
  selector:
    matchLabels: {app: {{ .name }}}
  template:
    metadata:
      labels: {app: {{ .name }}}
      annotations: {{ toJson (merge (dict "checksum/config" (toJson .config | sha256sum)) .values.podAnnotations) }}
    spec:
      containers:
        - name: main
          image: registry.example.test/web:1.0
          {{- toYaml .container | nindent 10 }}
{{- end }}
{{ include "deployment" (dict "name" "web" "values" .Values "config" .Values.config "container" (dict "resources" .Values.resources)) }}
---
{{ include "deployment" (dict "name" "worker" "values" .Values "container" (dict "env" .Values.worker.env)) }}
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
{{- if .Values.guests }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: guests}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: guests}]
{{- end }}
{{- if .Values.banner }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: banner}
{{- end }}
