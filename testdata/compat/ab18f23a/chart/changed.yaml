# Another value than the default for each key of values.yaml, except that the webhook stays enabled, and that
# caCertificates takes only one of its keys.
image: {repository: registry.example.com/apl-webhook, tag: "1.10"}
mode: enforce
createNamespaces: false
webhook:
  enabled: true
  replicaCount: 3
  helmVersion: 4
  extraArgs: [--unknown-chart=deny]
  resources:
    requests: {cpu: 60m, memory: 200Mi}
    limits: {memory: 600Mi}
  extraEnv: [{name: TZ, value: UTC}]
  priorityClassName: high
  affinity: &affinity
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
  podLabels: {team: platform}
  podAnnotations: {note: webhook}
  validatingWebhookConfigurationAnnotations: {note: configuration}
controller:
  enabled: true
  replicaCount: 2
  gitSecret: apl-controller/git
  chartSecret: logins
  caCertificates:
    volume: {configMap: {name: ca}}
  gitNetworkPolicy: {enabled: true, server: gitea}
  moveNew: true
  resources:
    requests: {cpu: 70m, memory: 300Mi}
    limits: {memory: 2Gi}
  workSizeLimit: 3Gi
  extraEnv: [{name: TZ, value: UTC}]
  priorityClassName: low
  affinity: *affinity
  podLabels: {team: platform}
  podAnnotations: {note: controller}
instances: {enabled: true}
certManager: {enabled: true}
monitoring:
  serviceMonitor: {enabled: true, labels: {prometheus: scrapes}}
  alerts: {enabled: true, labels: {prometheus: alerts}}
  dashboard: {enabled: true, labels: {release: boards}}
imagePullSecrets: [{name: registry}]
nodeSelector: {pool: system}
tolerations: [{key: dedicated, operator: Exists}]
