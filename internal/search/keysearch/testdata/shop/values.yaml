_defaults: {revisions: 3}
global:
  nodeSelector: {os: linux}
  podLabels: {}
image: {registry: images.example.test, repository: shop/web, tag: ""}
jobs:
  resources:
    limits: {cpu: 1, memory: 1Gi}
  env: {MODE: slow}
  extraEnv: {} # The template takes a list.
web:
  replicaCount: 2
  autoscaling: {enabled: true, minReplicas: 2, maxReplicas: 4}
  extraEnvVars: []
  nodeSelector: {}
  podLabels: {}
  tolerations: []
  logLevel: info
  hostNetwork: false
  priority: {className: ""}
  livenessProbe: |
    httpGet: {path: /, port: 80}
    timeoutSeconds: 5
  resources:
    limits: {memory: 256Mi}
audit:
  resources: {} # A template fails on any content.
settings: {timeout: 30, cache.size: 10Mi}
config: |
  name = {{ .Release.Name }}
  retries = 3
