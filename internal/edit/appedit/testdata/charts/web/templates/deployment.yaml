apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      nodeSelector: {{ toJson .Values.nodeSelector }}
      containers:
        - name: web
          image: web:{{ required "the tag is needed" .Values.image.tag }}
          args: ["--seed={{ .Values.seed }}"]
          env: {{ toJson .Values.env }}
          resources: {{ toJson .Values.resources }}
