# No Application is refused, not even while the webhook is down: the step before the next mode. Submissions are enforced
# in every mode. Add it to config/default, config/cert-manager or config/policy as a component.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: Deployment
      name: apl-webhook
    patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: apl-webhook
      spec:
        template:
          spec:
            containers:
              - name: webhook
                env:
                  - name: MODE
                    value: warn
  - target:
      kind: ValidatingWebhookConfiguration
      name: apl-webhook
    patch: |-
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata:
        name: apl-webhook
      webhooks:
        - name: values.apl.io # named only to keep the order of the list
        - name: applications.apl.io
          failurePolicy: Ignore
  - target:
      kind: ValidatingAdmissionPolicyBinding
      name: apl-value-files-order
    patch: |-
      - op: replace
        path: /spec/validationActions
        value: [Warn]
