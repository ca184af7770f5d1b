topic: Applications
rules:
- id: not-movable
  severity: error
  class: futile
  meaning: this app is not eligible for migration
  cause: You named a team app, a gitops app, an `-artifacts` release or an app that `.apl.yaml` excludes.
  fix: >-
    Remove the app from the command line, or remove its exclusion. An `-artifacts` release needs `--with-artifacts`, and
    stays inline if it contains a Secret with data.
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
  cause: The Applications have the same destination namespace and release name, so they would share values files.
  fix: >-
    Keep one Application, and check that the input of `-f` does not include it twice. If the Applications target
    different clusters, remove the `otomi.io/app` label from the ones that target other clusters.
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
  cause: The Application has a `metadata.deletionTimestamp`, so it cannot be migrated.
  fix: Wait for the deletion to finish. Restore the Application if you still need it.
  example: |-
    kubectl wait --for=delete applications.argoproj.io/shop-web -n argocd

- id: application-without-release
  severity: error
  class: futile
  meaning: release not found in the registry
  cause: The Application's release is not in `--releases`. apl-operator removes such Applications.
  fix: Check that the release list is current and from this platform.
  example: |-
    helmfile list --output json > releases.json

- id: release-not-installed
  severity: error
  class: futile
  meaning: the platform does not install this release
  cause: The release list (`--releases`) shows the release as not installed, so apl-operator removes its Application.
  fix: Check that `--releases` was generated from this platform's current settings.
  example: |-
    helmfile list --output json > releases.json

- id: release-without-application
  severity: warning
  class: notice
  meaning: installed release has no Application
  cause: The release list (`--releases`) shows the release as installed, but no Application in the input deploys it.
  fix: Check that the input includes all Applications.
  example: |-
    kubectl get applications.argoproj.io -A -o yaml > live.yaml

- id: application-source
  severity: error
  class: futile
  meaning: unsupported Application source
  cause: >-
    Migration needs exactly one Helm source. Migration does not support a source hydrator, a Helm version that Argo CD
    has dropped, or an `.argocd-source*.yaml` file next to the chart. A kustomization or plugin that renders the chart's
    directory instead of Helm is not supported either.
  fix: >-
    Remove the setting shown in the finding, and move the content of `.argocd-source*.yaml` into the Application. If the
    app is not a Helm chart, exclude it in `.apl.yaml`.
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
  fix: After the migration, copy what you need from `helm.values` to the custom values file.
  example: |-
    helm:
      values: "replicas: 3"   # ignored
      valuesObject: {image: {tag: "1.2"}}

- id: application-value-files
  severity: error, warning, info
  class: futile, notice
  meaning: the Application has its own values file settings
  cause: >-
    The finding is an error if a values file is missing, remote, outside its repository, a glob, listed twice or uses an
    unknown ref. It is also an error if the source has `fileParameters`, or if the managed and custom values files are
    out of order or combined with other values.


    You get a warning if the migration merges a file's content into the app's values, because later edits to that file
    have no effect. You also get a warning if a missing file is skipped, or if `ignoreMissingValueFiles` is dropped. The
    migration drops that setting because a missing file would then deploy the chart's defaults. Listing the chart's own
    `values.yaml` is a note, because that file always applies.
  fix: >-
    For an error, correct the entry or move the file's content to `helm.values`. If the app is already migrated, move it
    to the custom values file. Warnings need no action.
  example: |-
    helm:
      valueFiles:
      - https://example.com/values.yaml   # remote files cannot be migrated

- id: application-parameter
  severity: error, warning
  class: harm, notice
  meaning: a Helm parameter may behave differently in a file
  cause: >-
    The finding is an error if the parameter is not a single assignment, or if its result depends on the random order in
    which Argo CD applies parameters. It is also an error if an integer renders differently when it comes from a file.
    Templates get an int64 from a parameter, but a float64 from a file. A float64 of a million or more prints with an
    exponent. `printf "%d"` cannot print a float64, and `gt` cannot compare a float64 with an integer.


    The finding is a warning if the app has an integer parameter, and the chart is not available to verify it.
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
    Argo CD expands `$` variables in parameters and values file names, but not inside values files. A variable for the
    synced revision is an error, because the revision cannot be stored in a file. Other variables cause a warning, and
    are replaced with their current value. Unknown variables are replaced with an empty string.
  fix: Remove revision variables from the values. If you meant a literal `$`, correct the custom values file.
  example: |-
    parameters:
    - {name: image.tag, value: $ARGOCD_APP_REVISION}

- id: application-sync-option
  severity: warning
  class: notice
  meaning: an unsafe sync option is dropped
  cause: >-
    The option would let Argo CD delete the Application when its file is removed, wipe its status or recreate its
    workloads.
  fix: No action is needed.
  example: |-
    annotations:
      argocd.argoproj.io/sync-options: Replace=true

- id: application-url-credentials
  severity: error
  class: leak
  meaning: credentials in a repository URL
  cause: A URL in the Application has a user name or password, which would be written to git.
  fix: Store the credentials in an Argo CD repository Secret, and remove them from the URL.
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
