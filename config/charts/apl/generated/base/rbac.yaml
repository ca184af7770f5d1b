# Generated from config/base/rbac.yaml by make generate. Do not edit.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: apl-webhook
  namespace: apl-webhook
---
# The catalog of charts that kubectl apl schema publish writes, and the serving certificate.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-webhook
  namespace: apl-webhook
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [apl-webhook-cert]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: apl-webhook
  namespace: apl-webhook
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: apl-webhook
subjects:
  - kind: ServiceAccount
    name: apl-webhook
    namespace: apl-webhook
---
# Which chart an app runs stands in its live Application.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-webhook
  namespace: argocd
rules:
  - apiGroups: [argoproj.io]
    resources: [applications]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: apl-webhook
  namespace: argocd
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: apl-webhook
subjects:
  - kind: ServiceAccount
    name: apl-webhook
    namespace: apl-webhook
---
# Whether who submits values of an app may patch its Application.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apl-webhook
rules:
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: apl-webhook
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: apl-webhook
subjects:
  - kind: ServiceAccount
    name: apl-webhook
    namespace: apl-webhook
