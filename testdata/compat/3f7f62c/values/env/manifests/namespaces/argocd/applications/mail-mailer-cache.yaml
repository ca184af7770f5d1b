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
  name: mail-mailer-cache
  namespace: argocd
spec:
  destination:
    namespace: mail
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jqPathExpressions:
    - ".spec.volumeClaimTemplates[].apiVersion"
    - ".spec.volumeClaimTemplates[].kind"
    kind: StatefulSet
  project: default
  revisionHistoryLimit: 2
  sources:
  - helm:
      releaseName: mailer-cache
      skipSchemaValidation: true
      valueFiles:
      - "$values/env/values/mail/mailer-cache/values.managed.yaml"
      - "$values/env/values/mail/mailer-cache/values.custom.yaml"
    path: charts/keyval
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  - ref: values
    repoURL: http://git.platform.svc.cluster.local/platform/values.git
    targetRevision: main
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
