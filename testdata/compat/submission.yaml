apiVersion: v1
data:
  values.custom.yaml: |
    autoscaling: {maxReplicas: 9}
kind: ConfigMap
metadata:
  annotations:
    apl.io/app: edge-router/edge-router
    apl.io/base: 1ac9fc328a7106aa95a2afab343377246ad4e90be54f32018af6d9eec49d8580
  labels:
    apl.io/values: custom
  name: values.edge-router.edge-router
  namespace: apl-submissions
