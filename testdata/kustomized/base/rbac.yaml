apiVersion: v1
kind: ServiceAccount
metadata:
  name: SERVICE
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: SERVICE
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: SERVICE
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: SERVICE
subjects:
- kind: ServiceAccount
  name: SERVICE
