apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  labels:
    otomi.io/app: managed
  name: shop-web
  namespace: argocd
spec:
  destination:
    namespace: shop
    server: https://kubernetes.default.svc
  project: default
  sources:
  - helm:
      releaseName: web
      valueFiles:
      - "$values/env/values/shop/web/values.managed.yaml"
      - "$values/env/values/shop/web/values.custom.yaml"
    path: chart
    repoURL: http://127.0.0.1:24044/values.git
    targetRevision: v1.1.0
  - ref: values
    repoURL: http://127.0.0.1:25265/values.git
    targetRevision: main
