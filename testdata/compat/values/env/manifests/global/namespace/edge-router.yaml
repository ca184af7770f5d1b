# Source: raw/templates/objects.yaml
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/instance: edge-router-artifacts
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: raw-0.3.0
    pod-security.kubernetes.io/enforce: baseline
  name: edge-router
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
