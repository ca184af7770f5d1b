apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: edge-router-edge-router
  namespace: argocd
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  sources:
    - repoURL: https://git.example.test/platform/apl-core.git
      path: charts/edge-router
      targetRevision: v6.2.0
      helm:
        releaseName: edge-router
        valueFiles:
          - $values/env/values/edge-router/edge-router/values.custom.yaml
          - $values/env/values/edge-router/edge-router/values.managed.yaml
    - repoURL: http://git.platform.svc.cluster.local/platform/values.git
      targetRevision: main
      ref: values
