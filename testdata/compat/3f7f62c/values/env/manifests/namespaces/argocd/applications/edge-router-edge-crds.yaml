apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/sync-wave: "-5"
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
  name: edge-router-edge-crds
  namespace: argocd
spec:
  destination:
    namespace: edge-router
    server: https://kubernetes.default.svc
  project: default
  revisionHistoryLimit: 2
  sources:
  - helm:
      releaseName: edge-crds
      valueFiles:
      - "$values/env/values/edge-router/edge-crds/values.managed.yaml"
      - "$values/env/values/edge-router/edge-crds/values.custom.yaml"
    path: charts/edge-crds
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  - ref: values
    repoURL: http://git.platform.svc.cluster.local/platform/values.git
    targetRevision: main
  syncPolicy:
    automated:
      allowEmpty: false
      prune: false
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
