# Another value than the default for each key of values.yaml, except that the webhook stays enabled.
image: {repository: registry.example.com/apl-webhook, tag: "1.10"}
mode: enforce
webhook:
  enabled: true
  helmVersion: 4
  extraArgs: [--unknown-chart=deny]
  resources:
    requests: {cpu: 60m, memory: 200Mi}
    limits: {memory: 600Mi}
controller:
  enabled: true
  gitSecret: apl-controller/git
  moveNew: true
  resources:
    requests: {cpu: 70m, memory: 300Mi}
    limits: {memory: 2Gi}
instances: {enabled: true}
certManager: {enabled: true}
monitoring:
  serviceMonitor: {enabled: true, labels: {prometheus: scrapes}}
  alerts: {enabled: true, labels: {prometheus: alerts}}
  dashboard: {enabled: true, labels: {release: boards}}
imagePullSecrets: [{name: registry}]
nodeSelector: {pool: system}
tolerations: [{key: dedicated, operator: Exists}]
