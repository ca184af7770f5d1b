# One image holds the webhook and the controller.
image:
  # Without a tag, such as registry.example.com/apl-webhook.
  repository: ""
  # The default is the chart's appVersion. Quote a tag that looks like a number, or use --set-string.
  tag: ""

# What the webhook does with an Application that violates a rule: enforce denies it, warn shows it to the client,
# and audit only records it. Submissions are enforced in every mode.
mode: enforce

# Turn this off to install into namespaces that exist: apl-webhook, apl-submissions and apl-controller. Namespaces that
# the release already has then stay, and are never deleted. Argo CD cannot tell, so there all three are applied and kept.
createNamespaces: true

webhook:
  enabled: true
  # With one replica there is no PodDisruptionBudget, and the writes that it enforces fail while its node is drained.
  replicaCount: 2
  # The Helm that Argo CD runs: 3, 4, or auto for the one that was found when the schemas were published.
  helmVersion: auto
  # More flags of apl-webhook, such as --unknown-chart=deny.
  extraArgs: []
  # GOMEMLIMIT follows the memory limit, which is in Mi or Gi.
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}
  # More environment variables, each with a value or a valueFrom.
  extraEnv: []
  # What the webhook guards cannot be changed while it is down. "" sets no class.
  priorityClassName: system-cluster-critical
  # The replicas prefer different nodes, unless you set podAntiAffinity.
  affinity: {}
  # Labels and annotations are text: quote numbers and booleans. The labels that select the pods cannot be set.
  podLabels: {}
  podAnnotations: {}
  # These are added to admissions.enforcer/disabled: "true", which keeps AKS from changing the configuration.
  validatingWebhookConfigurationAnnotations: {}

# Commits what apl-operator computes. Beside the webhook, it also publishes schemas and collects submissions.
controller:
  enabled: false
  # One replica works, and the others wait for its Lease.
  replicaCount: 1
  # The Secret with the URL and credentials of the values repo, as NAMESPACE/NAME.
  gitSecret: apl-secrets/apl-git-config
  # The name of a Secret in apl-controller with logins for private charts. Each of its keys is optional: .git-credentials
  # for git, repositories.yaml for Helm repositories, and config.json or .dockerconfigjson for registries.
  chartSecret: ""
  # Certificates that git and chart fetches trust, besides the public roots. Set one of the two.
  caCertificates:
    # The certificates as PEM. A change restarts the controller.
    data: ""
    # A configMap, secret or projected volume of PEM files, such as {configMap: {name: ca}}. It is read at the start.
    volume: {}
  # Adds a NetworkPolicy that admits the controller to the platform's git server. Helm refuses this unless another policy
  # guards that server. So that it can never cut off the platform, it also admits the clients in files/git-servers.yaml.
  gitNetworkPolicy:
    enabled: false
    # git-server or gitea.
    server: git-server
  # Also move platform apps that are still inline.
  moveNew: false
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 1Gi}
  # The kubelet evicts the pod if the clone and the fetched charts grow beyond this size.
  workSizeLimit: 2Gi
  # More environment variables, each with a value or a valueFrom. With HTTP_PROXY or HTTPS_PROXY, the chart adds the API
  # server and the cluster's Services to your NO_PROXY.
  extraEnv: []
  priorityClassName: ""
  affinity: {}
  podLabels: {}
  podAnnotations: {}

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
