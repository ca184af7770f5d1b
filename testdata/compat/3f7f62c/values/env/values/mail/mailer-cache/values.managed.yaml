# Managed values, written by kubectl apl from platform version v6.2.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 1622eea8adc7d483, release ef5e55a64d692922
# sha256 of the rest: fb36ac53e9212e02b01bd732453591b4d65936ba393758c1b07884d16ee8627f
architecture: standalone
auth:
  enabled: true
  existingSecret: mailer-cache
  existingSecretPasswordKey: cache-password
config:
  maxmemory-policy: allkeys-lru
maxMemory: 134217728
persistence:
  enabled: true
  size: 2Gi
podAnnotations:
  prometheus.io/port: "9121"
  prometheus.io/scrape: "true"
resources:
  limits:
    cpu: 250m
    memory: 256Mi
  requests:
    cpu: 25m
    memory: 64Mi
