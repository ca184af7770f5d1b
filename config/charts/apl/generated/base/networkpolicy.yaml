# Generated from config/base/networkpolicy.yaml by make generate. Do not edit.
# The API server and the kubelet are no pods, and have no address that is the same everywhere: their ports are open to all. Metrics are for pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: apl-webhook
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: webhook
          protocol: TCP
        - port: health
          protocol: TCP
    - from:
        - namespaceSelector: {}
      ports:
        - port: metrics
          protocol: TCP
  egress: # the API server, at the port of its Service and that of its own
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
