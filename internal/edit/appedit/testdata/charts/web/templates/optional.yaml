{{- if .Values.index.enabled }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}-index
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: {{ .Values.index.class | default "plain" }}
  resources:
    requests:
      storage: {{ .Values.index.size }}
{{- end }}
{{- if .Values.agent.enabled }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels: {app: agent}
  template:
    metadata:
      labels: {app: agent}
    spec:
      nodeSelector: {{ toJson .Values.agent.nodeSelector }}
      containers:
        - {name: agent, image: "agent:1"}
{{- end }}
