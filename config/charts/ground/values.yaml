# From the app's cicd.yaml, the first value file.
deploy: {}
# From tenants/<app>/identity.yaml, the second, or from cicd.yaml.
platformIdentity: {}

# From cluster-defaults.yaml, the last. Set every key there that an app must not choose.
defaultChart: {}
clusterName: ""
# Pass appName, envName and cluster to each environment's chart.
identityValues: false
applications:
  # The AppProject. {app} stands for the app's name.
  project: "{app}"
  prune: false
deployRBAC:
  enabled: true
  # Where Argo CD finds the chart deploy-rbac: {repoURL, path, targetRevision}.
  source: {}
  # In the namespace app-<app>-cicd.
  serviceAccount: pipeline-runner
