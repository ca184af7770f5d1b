# Custom values: they win over values.managed.yaml. Yours to edit; kubectl apl leaves them alone.
architecture: replication
config:
  save: null
maxMemory: 268435456
persistence:
  storageClass: fast-ssd
replica:
  count: 3
resources:
  limits:
    memory: 512Mi
