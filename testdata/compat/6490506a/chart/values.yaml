# One image holds the webhook and the controller.
image:
  # Without a tag, such as registry.example.com/apl-webhook.
  repository: ""
  # The default is the chart's appVersion. Quote a tag that looks like a number, or use --set-string.
  tag: ""

# What the webhook does with a violation: audit records it, warn also shows it to the client, enforce denies it.
mode: audit

webhook:
  enabled: true
  # The Helm that Argo CD runs: 3, 4, or auto for the one that was found when the schemas were published.
  helmVersion: auto
  # More flags of apl-webhook, such as --unknown-chart=deny.
  extraArgs: []
  # GOMEMLIMIT follows the memory limit, which is in Mi or Gi.
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}

# Commits what apl-operator computes. Beside the webhook, it also publishes schemas and collects submissions.
controller:
  enabled: false
  # The Secret with the URL and credentials of the values repo, as NAMESPACE/NAME.
  gitSecret: apl-secrets/apl-git-config
  # Also move platform apps that are still inline.
  moveNew: false
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 1Gi}

# ApplicationInstance and Operation. They are enforced in every mode. Their CRDs are never deleted.
instances:
  enabled: false

# Have cert-manager issue the webhook's certificate. Otherwise the webhook issues its own.
certManager:
  enabled: false

# The labels are those that the platform's Prometheus and Grafana select. Set one to null to remove it.
monitoring:
  serviceMonitor:
    enabled: false
    labels: {prometheus: system}
  # A PrometheusRule. A program that nothing scrapes counts as down.
  alerts:
    enabled: false
    labels: {prometheus: system}
  # A ConfigMap for Grafana's sidecar.
  dashboard:
    enabled: false
    labels: {release: grafana-dashboards}

# These apply to all pods. A pull Secret, as {name: NAME}, must be in the namespaces apl-webhook and apl-controller.
imagePullSecrets: []
nodeSelector: {}
tolerations: []
