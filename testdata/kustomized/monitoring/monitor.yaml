apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: SERVICE
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: SERVICE
  endpoints:
  - port: metrics
    interval: 30s
