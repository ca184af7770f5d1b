image: {name: cache}
replicas: 1
extraEnv: |
  - name: HOST
    value: cache.example.test
