apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  labels:
    otomi.io/app: managed
  name: mail-spool
  namespace: argocd
spec:
  destination:
    name: in-cluster
    namespace: mail
  project: default
  sources:
  - helm:
      releaseName: spool
      valueFiles:
      - "$values/env/values/mail/spool/values.managed.yaml"
      - "$values/env/values/mail/spool/values.custom.yaml"
    path: chart
    repoURL: https://git.example.test/core.git
    targetRevision: v1
  - ref: values
    repoURL: https://git.example.test/values.git
    targetRevision: main
  syncPolicy:
    automated: {}
    syncOptions:
    - CreateNamespace=true
