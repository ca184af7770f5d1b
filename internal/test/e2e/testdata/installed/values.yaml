resources: {}
config: {}
logins: {}
worker:
  env: []
