# Generated from config/instances/rbac.yaml by make generate. Do not edit.
# The controller. It reads no Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apl-instances
rules:
  - {apiGroups: [apps.vworkspace.io], resources: [applicationinstances], verbs: [get, list, watch, update, patch]}
  - {apiGroups: [apps.vworkspace.io], resources: [applicationinstances/status], verbs: [patch]}
  - {apiGroups: [ops.vworkspace.io], resources: [operations], verbs: [get, list, watch, patch]}
  - {apiGroups: [ops.vworkspace.io], resources: [operations/status], verbs: [patch]}
  - {apiGroups: [batch], resources: [jobs], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [list, watch, create, patch]} # it creates them only as dry runs
  - {apiGroups: [argoproj.io], resources: [workflows], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [velero.io], resources: [backups, restores], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotclasses], verbs: [get]}
  - {apiGroups: [helm.toolkit.fluxcd.io], resources: [helmreleases], verbs: [get, list, watch, create, update, delete]}
  - {apiGroups: [source.toolkit.fluxcd.io], resources: [helmrepositories, ocirepositories], verbs: [get, list, watch, create, update, delete]}
  - {apiGroups: [argoproj.io], resources: [applications, appprojects], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: apl-instances
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: apl-instances}
subjects:
  - {kind: ServiceAccount, name: apl-webhook, namespace: apl-webhook}
---
# Releases with Argo CD.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-instances
  namespace: argocd
rules:
  - {apiGroups: [argoproj.io], resources: [applications, appprojects], verbs: [create, update, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: apl-instances
  namespace: argocd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: apl-instances}
subjects:
  - {kind: ServiceAccount, name: apl-webhook, namespace: apl-webhook}
---
# Leader election.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-instances
  namespace: apl-webhook
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: apl-instances
  namespace: apl-webhook
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: apl-instances}
subjects:
  - {kind: ServiceAccount, name: apl-webhook, namespace: apl-webhook}
---
# What kubectl apl run needs. Bind it in a namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apl-operation-user
rules:
  - {apiGroups: [apps.vworkspace.io], resources: [applicationinstances], verbs: [get, list, watch]}
  - {apiGroups: [ops.vworkspace.io], resources: [operations], verbs: [get, list, watch, create, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
---
# Bind it in a namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apl-operation-approver
rules:
  - {apiGroups: [ops.vworkspace.io], resources: [operations], verbs: [get, list, watch, patch, update, approve]}
