image: registry.example.test/shop:1.0.0
replicas: 1
resources:
  limits:
    memory: 256Mi
service:
  port: 80
