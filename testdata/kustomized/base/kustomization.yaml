resources:
- deployment.yaml
- network.yaml
- rbac.yaml
- cleanup.yaml
labels:
- pairs:
    app.kubernetes.io/name: SERVICE
  includeSelectors: true
configMapGenerator:
- name: SERVICE
  literals:
  - LOG_LEVEL=info
  - HTTP_PORT=8080
  - DATABASE_HOST=postgres.databases.svc
  - CACHE_TTL=300s
