# Managed values, written by kubectl apl from platform version v6.2.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 1622eea8adc7d483, release 94e74318a2f25ade
# sha256 of the rest: 428273361ba08ed7a07919618beced232f2582d3f216a561dec2a3e242c6cbe8
ingress:
  annotations:
    router.example.test/auth-url: http://auth.access.svc.cluster.local/verify
  enabled: true
  hosts:
    - host: docs.apl.example.test
      path: /
labels:
  app.kubernetes.io/part-of: docs
replicas: 1
resources:
  limits:
    cpu: 500m
    memory: 512Mi
  requests:
    cpu: 50m
    memory: 128Mi
storage:
  class: block-retain
  size: 10Gi
