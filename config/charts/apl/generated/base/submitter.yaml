# Generated from config/base/submitter.yaml by make generate. Do not edit.
# For those who submit values: bind them to it in this namespace. It lets nobody change an app: for that, the webhook asks whether they may patch the
# app's Application.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-submitter
  namespace: apl-submissions
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, update, patch, delete]
