# Source: raw/templates/objects.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  labels:
    app.kubernetes.io/instance: gatehouse-artifacts
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: raw-0.3.0
  name: gatehouse-report
  namespace: policy
spec:
  data:
  - remoteRef:
      key: report-secrets
      property: token
    secretKey: reportToken
  refreshInterval: 5m
  secretStoreRef:
    kind: ClusterSecretStore
    name: platform-secrets
  target:
    name: gatehouse-report
    template:
      data:
        token: '{{ .reportToken | toString }}'
