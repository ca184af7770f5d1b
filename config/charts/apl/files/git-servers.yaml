# The platform's git servers, by namespace, and the clients that its own policies admit to them
# (linode/apl-core: charts/git-server, charts/gitea and charts/apl-network-policies).
git-server:
  selector: {app: git-server}
  podLabels: {app: git-server}
  port: 80
  clients: []

gitea:
  selector: {app.kubernetes.io/name: gitea, app.kubernetes.io/instance: gitea}
  podLabels: {app.kubernetes.io/name: gitea, app.kubernetes.io/instance: gitea, app: gitea}
  port: 3000
  clients:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: apl-gitea-operator}}
    - namespaceSelector: {matchLabels: {type: team}}
      podSelector: {matchLabels: {tekton.dev/task: git-clone}}
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
      podSelector: {matchLabels: {app.kubernetes.io/instance: po-prometheus}}
    - podSelector: {matchLabels: {app: gitea}}

# These reach either server.
clients:
  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: apl-operator}}
  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: argocd}}
    podSelector: {matchLabels: {app.kubernetes.io/name: argocd-repo-server}}
  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: otomi}}
    podSelector: {matchLabels: {app.kubernetes.io/name: otomi-api}}
  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: istio-system}}
    podSelector: {matchLabels: {gateway.networking.k8s.io/gateway-name: platform}}
