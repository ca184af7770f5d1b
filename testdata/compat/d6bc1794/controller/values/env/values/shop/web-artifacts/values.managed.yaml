# Managed values, written by kubectl apl from platform version v1.1.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 824f2f3271ed7579
# sha256 of the rest: 4f9eaafeeb41f46c9e935742f6d20f7ca2e89e8eadc0c174e4158396245cb37e
resources:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: mail
  data:
    host: relay
