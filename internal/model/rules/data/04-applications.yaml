topic: Applications
rules:
- id: not-movable
  severity: error
  class: futile
  meaning: this app is not eligible for migration
  cause: You named a team app, a gitops app, an `-artifacts` release or an app that `.apl.yaml` excludes.
  fix: >-
    Remove it from the command line, or remove its exclusion. An `-artifacts` release needs `--with-artifacts`, and
    stays inline if it holds a Secret with data.
  example: |-
    kubectl apl migrate harbor/harbor-artifacts --with-artifacts --dry-run

- id: application-identity
  severity: error
  class: futile
  meaning: invalid destination namespace or release name
  cause: An app is identified by `namespace/releaseName`. One of the two is missing or invalid in the Application.
  fix: Set both in the live Application.
  example: |-
    spec:
      destination: {namespace: shop, server: https://kubernetes.default.svc}
      source:
        helm: {releaseName: web}

- id: application-name
  severity: error
  class: futile
  meaning: the Application's name does not match its release
  cause: >-
    The layout requires the name `<namespace>-<releaseName>`. An Application cannot be renamed without recreating it.
  fix: Exclude the app in `.apl.yaml`.
  example: |-
    exclude:
    - app: shop/web
      reason: its Application is named storefront

- id: identity-twice
  severity: error
  class: harm
  meaning: several Applications deploy the same release
  cause: They have the same destination namespace and release name, so they would share value files.
  fix: >-
    Keep one, and check that `-f` does not include it twice. If they target different clusters, remove the
    `otomi.io/app` label from those for other clusters.
  example: |-
    kubectl label applications.argoproj.io web-staging -n argocd otomi.io/app-

- id: app-name-twice
  severity: error
  class: harm
  meaning: two apps would share an Application file
  cause: Joining namespace and release name with a hyphen gives the same name for both apps.
  fix: Rename one of the releases.
  example: |-
    shop-eu/web   # shop-eu-web.yaml
    shop/eu-web   # shop-eu-web.yaml

- id: application-owned
  severity: error
  class: futile
  meaning: an ApplicationSet owns the Application
  cause: The ApplicationSet would revert the migrated Application to its template.
  fix: Exclude the app in `.apl.yaml`. Its values stay in the ApplicationSet's template; change them there.
  example: |-
    exclude:
      - {app: shop/web, reason: owned by an ApplicationSet}

- id: application-deleting
  severity: error
  class: futile
  meaning: the Application is being deleted
  cause: It has a `metadata.deletionTimestamp`, so it cannot be migrated.
  fix: Wait for the deletion to finish. Restore the Application if you still need it.
  example: |-
    kubectl wait --for=delete applications.argoproj.io/shop-web -n argocd

- id: application-without-release
  severity: error
  class: futile
  meaning: release not found in the registry
  cause: The Application's release is not in `--releases`. apl-operator removes such Applications.
  fix: Check that the registry is current and from this platform.
  example: |-
    helmfile list --output json > releases.json

- id: release-not-installed
  severity: error
  class: futile
  meaning: the platform does not install this release
  cause: The registry lists the release as not installed, so apl-operator removes its Application.
  fix: Check that `--releases` was generated from this platform's current settings.
  example: |-
    helmfile list --output json > releases.json

- id: release-without-application
  severity: warning
  class: notice
  meaning: installed release has no Application
  cause: The registry lists the release as installed, but no Application in the input deploys it.
  fix: Check that the input includes all Applications.
  example: |-
    kubectl get applications.argoproj.io -A -o yaml > live.yaml

- id: application-source
  severity: error
  class: futile
  meaning: unsupported Application source
  cause: >-
    Migration needs exactly one Helm source. It does not support a source hydrator, a kustomization or plugin that takes
    over the chart's directory, a Helm version that Argo CD has dropped, or an `.argocd-source*.yaml` file next to the
    chart.
  fix: >-
    Remove the setting that the finding names, and move the content of `.argocd-source*.yaml` into the Application. If
    the app is not a Helm chart, exclude it in `.apl.yaml`.
  example: |-
    helm:
      version: v2   # remove this line

- id: application-dead-source
  severity: warning
  class: notice
  meaning: spec.source is ignored because spec.sources is set
  cause: The live Application has both fields, and Argo CD reads only `spec.sources`.
  fix: >-
    Run the command in the finding. Its JSON patch tests both fields, then removes `spec.source` and the copy that
    `kubectl apply` recorded.
  example: |-
    spec:
      source: {path: charts/web}   # ignored
      sources:
      - path: charts/web

- id: application-inline-values
  severity: error
  class: futile
  meaning: inline values have the wrong type
  cause: >-
    `helm.values` must be a string, and `helm.valuesObject` must be a map.
  fix: Correct the field in the Application.
  example: |-
    helm:
      values: |
        replicas: 2

- id: application-dead-values
  severity: warning
  class: notice
  meaning: helm.values is ignored because valuesObject is set
  cause: Argo CD does not merge the two fields, so only `helm.valuesObject` is live and gets migrated.
  fix: After the migration, copy what you need from `helm.values` to the custom file.
  example: |-
    helm:
      values: "replicas: 3"   # ignored
      valuesObject: {image: {tag: "1.2"}}

- id: application-value-files
  severity: error, warning, info
  class: futile, notice
  meaning: the Application has its own value file settings
  cause: >-
    Errors: a value file is missing, remote, outside its repo, a glob, listed twice or behind an unknown ref; the source
    has `fileParameters`; or the managed and custom files are out of order or combined with other values.


    Warnings: a file's content is merged in, so later edits to it have no effect; a missing file is tolerated; or
    `ignoreMissingValueFiles` is dropped, because a missing file would deploy chart defaults. Listing the chart's own
    `values.yaml` is an info, as it always applies.
  fix: >-
    For an error, correct the entry or move the file's content to `helm.values`. If the app is already migrated, move it
    to the custom file. Warnings need no action.
  example: |-
    helm:
      valueFiles:
      - https://example.com/values.yaml   # remote files cannot be migrated

- id: application-parameter
  severity: error, warning
  class: harm, notice
  meaning: a Helm parameter may behave differently in a file
  cause: >-
    Errors: the parameter is not a single assignment, its result depends on the random order in which Argo CD applies
    parameters, or it is an integer that renders differently from a file. Templates get an int64 from a parameter, but a
    float64 from a file. A float64 of a million or more prints with an exponent. `printf "%d"` prints no float64, and
    `gt` cannot compare a float64 with an integer.


    Warning: the app has an integer parameter, and the chart that is needed to verify it is missing.
  fix: >-
    Move the parameter to `helm.values`, and check the app. For an integer, first have the chart's templates convert it
    with `int`. For the warning, pass `--charts DIR`.
  example: |-
    parameters:
    - {name: maxBytes, value: "10000000"}   # prints as 1e+07 from a file

- id: application-substitution
  severity: error, warning
  class: harm, notice
  meaning: a parameter or file name uses $ substitution
  cause: >-
    Argo CD expands `$` variables in parameters and value file names, but not inside value files. The synced revision
    cannot be stored in a file, so it is an error. Other variables are a warning: their current value is used, which is
    empty for unknown ones.
  fix: Remove revision variables from the values. If you meant a literal `$`, correct the custom file.
  example: |-
    parameters:
    - {name: image.tag, value: $ARGOCD_APP_REVISION}

- id: application-sync-option
  severity: warning
  class: notice
  meaning: an unsafe sync option is dropped
  cause: The option would let Argo CD delete the Application with its file, wipe its status or recreate its workloads.
  fix: No action is needed.
  example: |-
    annotations:
      argocd.argoproj.io/sync-options: Replace=true

- id: application-url-credentials
  severity: error
  class: leak
  meaning: credentials in a repository URL
  cause: A URL in the Application has a user name or password, which would be written to git.
  fix: Store them in an Argo CD repository Secret, and remove them from the URL.
  example: |-
    repoURL: https://deploy:warm-kettle-19@git.example.com/charts.git

- id: application-write
  severity: error
  class: futile
  meaning: cannot write the Application to a file
  cause: The generated YAML does not parse back to the same Application.
  fix: Simplify the reported field in the live Application.
  example: |-
    kubectl edit applications.argoproj.io shop-web -n argocd
