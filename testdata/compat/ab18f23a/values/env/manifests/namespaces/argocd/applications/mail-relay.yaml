apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  labels:
    otomi.io/app: managed
  name: mail-relay
  namespace: argocd
spec:
  destination:
    name: in-cluster
    namespace: mail
  project: default
  sources:
  - helm:
      releaseName: relay
      valueFiles:
      - "$values/env/values/mail/relay/values.managed.yaml"
      - "$values/env/values/mail/relay/values.custom.yaml"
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
