# Generated from config/base/namespaces.yaml by make generate. Do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: apl-webhook
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
---
# Where people hand in custom values, as ConfigMaps. Nothing runs here.
apiVersion: v1
kind: Namespace
metadata:
  name: apl-submissions
  labels:
    pod-security.kubernetes.io/enforce: restricted
