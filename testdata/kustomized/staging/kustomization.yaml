namespace: SERVICE-staging
resources:
- ../base
images:
- name: registry.example.test/SERVICE
  newTag: TAG
configMapGenerator:
- name: SERVICE
  behavior: merge
  literals:
  - LOG_LEVEL=debug
patches:
- target:
    kind: Ingress
  patch: |
    - {op: replace, path: /spec/rules/0/host, value: SERVICE.staging.example.test}
replacements:
- source:
    kind: Ingress
    fieldPath: spec.rules.0.host
  targets:
  - select:
      kind: Ingress
    fieldPaths: [spec.tls.0.hosts.0]
