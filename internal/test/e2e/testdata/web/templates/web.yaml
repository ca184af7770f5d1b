{{- if not .Values.empty }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  annotations:
    runs: {{ .Chart.Version }} {{ required "greeting is missing" .Values.greeting }}
spec:
  replicas: 0 # healthy without a kubelet
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers: [{name: web, image: web}]
{{- end }}
{{- if eq (toString .Values.reach) "cluster" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
{{- else if eq (toString .Values.reach) "neighbour" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: default}
{{- end }}
{{- if .Values.generate }}
{{- $old := lookup "v1" "Secret" .Release.Namespace "generated" }}
---
apiVersion: v1
kind: Secret
metadata: {name: generated}
data:
  password: {{ if $old }}{{ $old.data.password }}{{ else }}{{ randAlphaNum 12 | b64enc }}{{ end }}
{{- end }}
{{- range .Values.extra }}
---
{{ toYaml . }}
{{- end }}
