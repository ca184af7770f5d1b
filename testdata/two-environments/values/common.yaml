# Both environments read this file first.
image: registry.example.test/shop:1.4.2
resources:
  limits:
    memory: 512Mi
