apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
  name: edge-router-edge-router
  namespace: argocd
spec:
  destination:
    namespace: edge-router
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jsonPointers:
    - /spec/replicas
    kind: Deployment
    name: edge-router
    namespace: edge-router
  - group: autoscaling
    kind: HorizontalPodAutoscaler
    managedFieldsManagers:
    - kube-controller-manager
  project: default
  revisionHistoryLimit: 2
  sources:
  - helm:
      releaseName: edge-router
      skipCrds: true
      valueFiles:
      - "$values/env/values/edge-router/edge-router/values.managed.yaml"
      - "$values/env/values/edge-router/edge-router/values.custom.yaml"
    path: charts/edge-router
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  - ref: values
    repoURL: http://git.platform.svc.cluster.local/platform/values.git
    targetRevision: main
  syncPolicy:
    automated:
      allowEmpty: false
      prune: true
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
    - RespectIgnoreDifferences=true
