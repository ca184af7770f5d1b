# Managed values, written by kubectl apl from platform version v6.2.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 1622eea8adc7d483, release 537bbbf9a00b625f
# sha256 of the rest: 324b3d325f6964ac3f0d3ca388e384075981a97916fa548853a83ecc447e48f6
agent:
  enabled: true
  kernelTracing: "on"
  resources:
    limits:
      cpu: 500m
      memory: 256Mi
    requests:
      cpu: 50m
      memory: 64Mi
alerting:
  receivers:
    - default
  repeatInterval: 3h
  templates:
    summary: "{{ $labels.namespace }}/{{ $labels.pod }}"
collector:
  args:
    - --web.listen=:9090
    - --log.level=info
  env:
    - name: COLLECTOR_JSON_LOGS
      value: "yes"
  externalLabels:
    cluster: apl-demo
    region: eu-central
  replicas: 1
  resources:
    limits:
      cpu: "1"
      memory: 1Gi
    requests:
      cpu: 200m
      memory: 512Mi
  retention:
    days: 15
  tenant:
    id: 9007199254740992
global:
  domain: apl.example.test
  imageRegistry: images.example.test
  labels:
    platform.example.test/part-of: observability
ingress:
  annotations:
    router.example.test/auth-url: http://auth.access.svc.cluster.local/verify
  className: platform
  enabled: true
  hosts:
    - metrics.apl.example.test
  tls:
    - hosts:
        - metrics.apl.example.test
      secretName: wildcard-tls
store:
  enabled: true
  persistence:
    size: 50Gi
  retentionSize: 40GB
