apiVersion: v1
kind: ConfigMap
metadata:
  name: dashboard-list
  namespace: observe
data:
  dashboards: |
    nodes
    ingress
