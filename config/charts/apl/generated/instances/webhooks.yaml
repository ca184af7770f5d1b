# Generated from config/instances/webhooks.yaml by make generate. Do not edit.
# These fail closed in every mode and namespace: they keep people from using the controller's rights.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: apl-webhook
webhooks:
  - name: applicationinstances.apl.io
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 10
    failurePolicy: Fail
    clientConfig:
      service: {name: apl-webhook, namespace: apl-webhook, path: /applicationinstances, port: 443}
    rules:
      - {apiGroups: [apps.vworkspace.io], apiVersions: [v1alpha1], resources: [applicationinstances], operations: [CREATE, UPDATE]}
    matchConditions:
      - name: spec-changes # a finalizer can be removed while the webhook is down
        expression: >-
          oldObject == null || object.spec != oldObject.spec ||
          object.metadata.?annotations[?'kubectl-apl/template-account'].orValue('') != oldObject.metadata.?annotations[?'kubectl-apl/template-account'].orValue('')
  - name: operations.apl.io
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 10
    failurePolicy: Fail
    clientConfig:
      service: {name: apl-webhook, namespace: apl-webhook, path: /operations, port: 443}
    rules:
      - {apiGroups: [ops.vworkspace.io], apiVersions: [v1alpha1], resources: [operations], operations: [CREATE, UPDATE]}
    matchConditions:
      - name: spec-changes
        expression: oldObject == null || object.spec != oldObject.spec
