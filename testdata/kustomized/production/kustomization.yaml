namespace: SERVICE-production
resources:
- ../base
components:
- ../monitoring
images:
- name: registry.example.test/SERVICE
  newTag: TAG
replicas:
- name: SERVICE
  count: 3
patches:
- path: resources.yaml
