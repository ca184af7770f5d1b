# Custom values: they win over values.managed.yaml. Yours to edit; kubectl apl leaves them alone.
ingress:
    annotations:
        router.example.test/body-size: 64m
    hosts:
    - host: wiki.apl.example.test
      path: /
labels:
    application: docs-wiki
replicas: 3
image:
  tag: "2.50"
