apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: cache-cache
  namespace: argocd
  labels: {otomi.io/app: managed}
  annotations: {argocd.argoproj.io/compare-options: "ServerSideDiff=true,IncludeMutationWebhook=true"}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: cache}
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true]}
  source: {repoURL: SCRATCH/platform, path: chart, targetRevision: v6.6.0, helm: {releaseName: cache, values: "size: 1Gi"}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: queue-queue, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: queue}
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    syncOptions: [ServerSideApply=true]
    retry: {limit: 3} # The default of 5 takes minutes.
  source: {repoURL: SCRATCH/platform, path: chart, targetRevision: v6.6.0, helm: {releaseName: queue, values: "size: 1Gi"}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: gitops-ns-argocd, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true]}
  sources: [{repoURL: SCRATCH/values.git, path: env/manifests/namespaces/argocd, targetRevision: main, directory: {recurse: true}}]
