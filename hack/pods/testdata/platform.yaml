# What the manifests and the controller expect of a platform. No operator and no Argo CD run.
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: otomi}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: apl-operator}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: apl-secrets}}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: otomi-status, namespace: otomi}
    data: {status: deployed}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: apl-operator, namespace: apl-operator}
    spec:
      replicas: 1
      selector: {matchLabels: {app: apl-operator}}
      template:
        metadata: {labels: {app: apl-operator}}
        spec:
          nodeSelector: {never: scheduled}
          containers: [{name: main, image: none}]
