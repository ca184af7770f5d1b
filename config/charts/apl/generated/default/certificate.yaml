# Generated from config/default/certificate.yaml by make generate. Do not edit.
# The webhook makes the Secret of its certificate, and renews it. The Secret is not a part of this, so that applying it again changes no certificate.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: apl-webhook-certificate
  namespace: apl-webhook
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [apl-webhook-cert]
    verbs: [update]
  - apiGroups: [""]
    resources: [secrets] # no name can be said for what is not there yet
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: apl-webhook-certificate
  namespace: apl-webhook
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: apl-webhook-certificate
subjects:
  - kind: ServiceAccount
    name: apl-webhook
    namespace: apl-webhook
---
# The caBundle, in its own configuration only.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apl-webhook-certificate
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [apl-webhook]
    verbs: [list, watch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: apl-webhook-certificate
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: apl-webhook-certificate
subjects:
  - kind: ServiceAccount
    name: apl-webhook
    namespace: apl-webhook
