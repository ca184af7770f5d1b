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
{{- range .Values.extra }}
---
{{ toYaml . }}
{{- end }}
