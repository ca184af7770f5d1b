image: registry.example.test/shop:1.4.2
# The test sets it, and looks for it in messages.
password: ""
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {cpu: "1", memory: 256Mi}
