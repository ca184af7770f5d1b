# Argo CD prunes an object despite helm.sh/resource-policy: keep, and the controller may not read a release's objects to
# find that annotation. So the API server refuses the deletion. Anyone but Argo CD can still delete the object.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apl-instances-keep
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: ["*"]
        apiVersions: ["*"]
        resources: ["*"]
        operations: [DELETE]
  matchConditions:
    - name: by-argo-cd
      expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:argocd:')
    - name: kept-by-helm
      expression: >-
        oldObject != null && oldObject.metadata.?annotations[?'helm.sh/resource-policy'].orValue('') == 'keep'
    - name: not-a-hook # Helm also deletes a hook to run it again
      expression: >-
        oldObject != null && !['helm.sh/hook', 'argocd.argoproj.io/hook'].exists(key, oldObject.metadata.?annotations[?key].hasValue())
    # Argo CD writes the Application's name into an annotation or one of two labels, depending on its settings.
    - name: of-an-instance
      expression: >-
        oldObject != null && [
        oldObject.metadata.?annotations[?'argocd.argoproj.io/tracking-id'],
        oldObject.metadata.?labels[?'argocd.argoproj.io/instance'],
        oldObject.metadata.?labels[?'app.kubernetes.io/instance']
        ].exists(owner, owner.orValue('').matches('^instance-[a-z0-9-]+-[0-9a-f]{16}(:|$)'))
  validations:
    - expression: "false"
      reason: Forbidden
      message: >-
        the chart no longer renders this object, but it has helm.sh/resource-policy: keep; to keep it, annotate it with
        argocd.argoproj.io/sync-options=Prune=false, or else delete it yourself
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apl-instances-keep
spec:
  policyName: apl-instances-keep
  validationActions: [Deny]
