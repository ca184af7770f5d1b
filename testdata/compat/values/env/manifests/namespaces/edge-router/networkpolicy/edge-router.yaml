# Source: raw/templates/objects.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: edge-router-artifacts
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: raw-0.3.0
  name: edge-router
  namespace: edge-router
spec:
  ingress:
  - ports:
    - port: 8080
    - port: 8443
  podSelector:
    matchLabels:
      app.kubernetes.io/name: edge-router
