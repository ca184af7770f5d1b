# Managed values, written by kubectl apl from platform version v6.2.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 1622eea8adc7d483, release 3cae8645182a6c72
# sha256 of the rest: 74dff33034afb0d2b258536159a6a7a5cc8aeadedbe018bf9f9b1c36f3d97ab6
autoscaling:
  enabled: true
  maxReplicas: 10
  minReplicas: 2
config:
  proxy-body-size: 32m
  server-tokens: "false"
  use-forwarded-headers: "true"
imagePullSecrets:
  - name: platform-pullsecret-global
metrics:
  enabled: true
resources:
  limits:
    cpu: "1"
    memory: 512Mi
  requests:
    cpu: 100m
    memory: 128Mi
service:
  annotations:
    loadbalancer.example.test/proxy-protocol: v2
    loadbalancer.example.test/throttle: "20"
  externalTrafficPolicy: Local
tcp:
  "2222": code/code-ssh:22
tolerations:
  - effect: NoSchedule
    key: dedicated
    operator: Equal
    value: edge
