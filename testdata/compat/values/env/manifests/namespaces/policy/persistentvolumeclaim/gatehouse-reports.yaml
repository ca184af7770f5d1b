# Source: raw/templates/objects.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  labels:
    app.kubernetes.io/instance: gatehouse-artifacts
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: raw-0.3.0
  name: gatehouse-reports
  namespace: policy
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
