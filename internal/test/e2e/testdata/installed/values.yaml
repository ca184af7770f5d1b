resources: {}
config: {}
logins: {}
worker:
  env: []
replicas: 0
podAnnotations: {}
guests: true
banner: true
