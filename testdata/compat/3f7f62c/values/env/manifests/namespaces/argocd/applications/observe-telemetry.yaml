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
    platform.example.test/tier: gold
  name: observe-telemetry
  namespace: argocd
spec:
  destination:
    namespace: observe
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jqPathExpressions:
    - ".spec.volumeClaimTemplates[].apiVersion"
    - ".spec.volumeClaimTemplates[].kind"
    kind: StatefulSet
  project: default
  revisionHistoryLimit: 5
  sources:
  - helm:
      apiVersions:
      - monitoring.example.test/v1
      namespace: observe
      releaseName: telemetry
      valueFiles:
      - "$values/env/values/observe/telemetry/values.managed.yaml"
      - "$values/env/values/observe/telemetry/values.custom.yaml"
    path: charts/telemetry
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
    managedNamespaceMetadata:
      labels:
        pod-security.kubernetes.io/enforce: privileged
    syncOptions:
    - ServerSideApply=true
    - CreateNamespace=true
