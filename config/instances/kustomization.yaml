# ApplicationInstance and Operation. Add it to config/default or config/cert-manager as a component.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - apps.vworkspace.io_applicationinstances.yaml
  - ops.vworkspace.io_operations.yaml
  - keep.yaml
  - rbac.yaml
patches:
  - target: {kind: Deployment, name: apl-webhook}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --instances}
  - path: webhooks.yaml
