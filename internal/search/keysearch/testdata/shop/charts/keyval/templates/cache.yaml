apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
spec:
  replicas: {{ .Values.replicas }}
  template:
    spec:
      nodeSelector: {{ toJson .Values.global.nodeSelector }}
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      containers:
        - name: cache
          image: {{ include "keyval.image" .Values.image }}
          env: {{- tpl .Values.extraEnv . | nindent 12 }}
