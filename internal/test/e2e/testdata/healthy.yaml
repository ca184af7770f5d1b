# Nothing here starts a pod or binds a claim, so a sync with a hook would wait for them for ever.
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}
data:
  application.resourceTrackingMethod: annotation
  resource.customizations.health.PersistentVolumeClaim: 'return {status = "Healthy"}'
  resource.customizations.health.apps_StatefulSet: 'return {status = "Healthy"}'
