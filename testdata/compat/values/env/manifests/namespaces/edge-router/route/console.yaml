# Source: raw/templates/objects.yaml
apiVersion: edge.example.test/v1
kind: Route
metadata:
  labels:
    app.kubernetes.io/instance: edge-router-artifacts
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: raw-0.3.0
  name: console
  namespace: edge-router
spec:
  host: console.apl.example.test
  service: platform/console:80
