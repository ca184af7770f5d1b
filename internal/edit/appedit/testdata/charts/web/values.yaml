replicas: 1
image:
  tag: "1"
autoscaling:
  enabled: false
  minReplicas: 1
nodeSelector: {}
env: []
resources: {}
seed: ""
app.ini:
  mode: plain
limit: 10
metrics:
  enabled: false
  path: /metrics
index:
  enabled: false
  size: 1Gi
agent:
  enabled: false
  nodeSelector: {}
