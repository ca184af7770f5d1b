apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    argocd.argoproj.io/sync-options: SkipDryRunOnMissingResource=true,Prune=false,Delete=false
    link.argocd.argoproj.io/external-link: https://docs.apl.example.test
    notifications.argoproj.io/subscribe.on-sync-failed.chat: docs-team
  finalizers:
  - resources-finalizer.argocd.argoproj.io/background
  labels:
    otomi.io/app: managed
    owner: docs
  name: docs-wiki
  namespace: argocd
spec:
  destination:
    name: in-cluster
    namespace: docs
  info:
  - name: Handbook
    value: https://docs.apl.example.test/handbook
  - name: On call
    value: docs@example.test
  project: default
  sources:
  - helm:
      kubeVersion: 1.31.0
      passCredentials: true
      releaseName: wiki
      skipTests: true
      valueFiles:
      - "$values/env/values/docs/wiki/values.managed.yaml"
      - "$values/env/values/docs/wiki/values.custom.yaml"
      version: v3
    path: charts/wiki
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  - ref: values
    repoURL: http://git.platform.svc.cluster.local/platform/values.git
    targetRevision: main
  syncPolicy:
    retry:
      backoff:
        duration: 10s
        factor: 2
        maxDuration: 3m0s
      limit: 4
    syncOptions:
    - CreateNamespace=true
    - ApplyOutOfSyncOnly=true
