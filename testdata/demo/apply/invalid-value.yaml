apiVersion: v1
kind: ConfigMap
metadata:
  name: values.edge-router.edge-router
  namespace: apl-submissions
  labels:
    apl.io/values: custom
  annotations:
    apl.io/app: edge-router/edge-router
data:
  values.custom.yaml: |
    autoscaling:
      maxReplicas: many
