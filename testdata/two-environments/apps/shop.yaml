apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: shop
  namespace: argocd
spec:
  generators:
    - list:
        elements:
          - environment: staging
          - environment: prod
  template:
    metadata:
      name: "shop-{{environment}}"
    spec:
      project: default
      destination:
        name: in-cluster
        namespace: "shop-{{environment}}"
      syncPolicy:
        automated:
          prune: true
        syncOptions:
          - CreateNamespace=true
      source:
        repoURL: https://git.example.test/shop/deploy.git
        path: charts/shop
        helm:
          releaseName: shop
          valueFiles:
            - /values/common.yaml
            - "/values/{{environment}}.yaml"
