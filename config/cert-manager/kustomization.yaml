# The webhook with a certificate of cert-manager, which writes the caBundle too:
#   kubectl apply -k config/cert-manager
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - certificate.yaml
patches:
  - target:
      kind: Deployment
      name: apl-webhook
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --certificates=provided
  - target:
      kind: ValidatingWebhookConfiguration
      name: apl-webhook
    patch: |-
      - op: add
        path: /metadata/annotations/cert-manager.io~1inject-ca-from
        value: apl-webhook/apl-webhook
