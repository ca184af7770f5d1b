topic: Validate
rules:
- id: application-shape
  severity: error, warning
  class: futile, notice
  meaning: invalid Application for a platform app
  cause: >-
    The Application does not match the layout of the values repo. The name, destination, release name and values files
    must all refer to the same app. If one of them differs from the others, that field is reported.


    The file must contain exactly one Application, not a list or a second document. The Application must have the right
    kind and apiVersion, a name, a spec and a project. A field of the wrong type, such as `targetRevision: 1.0`, makes
    the API server reject the whole Application. The file must not contain `+argocd:skip-file-rendering`, which makes
    Argo CD skip the file.


    The Application and its file must be named `<namespace>-<releaseName>`. The Application must be in the `argocd`
    namespace and have a release name. The platform and this plugin find the app by the label `otomi.io/app: managed`,
    so that label is required. The destination must specify a cluster by either server or name, but not both.


    The Application must be protected with the sync options `Prune=false,Delete=false`. Options that contradict the
    protection are errors, as are `Replace=true`, `Force=true` and finalizers that Argo CD does not know. Without the
    protection, a revert that removes the file deletes the app and its workloads.


    The Application must have exactly one Helm chart, exactly one source with `ref: values`, and no
    `spec.sourceHydrator`. The `ref` source must not have a chart or a path, because Argo CD would deploy the path. If
    the `ref` source is in the chart's repository, both sources must use the same revision.


    The following are warnings: `spec.source` next to `spec.sources` (Argo CD silently ignores `spec.source`); a values
    repo or revision that differs from most other apps; a destination in another cluster; `Replace=true` or `Force=true`
    in `spec.syncPolicy`; a duplicate key; an empty file; server-written fields (`status`, `metadata.uid`, the refresh
    annotation, hook finalizers); `argocd.argoproj.io/manifest-generate-paths` that omits the values files (Argo CD then
    ignores edits to those files).


    Team apps, `gitops-*` apps and apps under `exclude:` in `.apl.yaml` are not checked. An Application without the
    label is checked only if it shares a name, a file or values files with a platform app. Other kinds in the directory
    are checked as manifests.
  fix: Edit the field as the finding says, or regenerate the file with `kubectl apl migrate APP`.
  example: |-
    metadata:
      name: shop-web
      namespace: argocd
      labels:
        otomi.io/app: managed
      annotations:
        argocd.argoproj.io/sync-options: Prune=false,Delete=false

- id: apps-yaml
  severity: error, warning, info
  class: futile, notice
  meaning: invalid or unused entry in apps.yaml
  cause: >-
    The platform cannot use part of `env/settings/apps.yaml`. A misspelled app or flag leaves the platform's default in
    effect, and most apps are disabled by default. The file is optional.


    The following are errors: invalid YAML, anything other than a map of apps under `apps`, a duplicate, `_rawValues`,
    or an install flag that is not a boolean.


    The following are warnings: an app that no release reads (checked against `--releases`, if given), a key that looks
    like a misspelled flag, or a flag that `cluster.yaml` contradicts. An app that the platform has dropped is a note.
  fix: Fix the reported line. Remove the settings of apps that no longer exist.
  example: |-
    apps:
      gitea:
        enabled: "yes"   # must be true or false

- id: artifact-path
  severity: error, warning
  class: futile, notice
  meaning: resource is in the wrong file
  cause: >-
    A resource belongs in `env/manifests/namespaces/<namespace>/<kind>/<name>.yaml`, or in
    `env/manifests/global/<kind>/<name>.yaml` if it is cluster-scoped. `kubectl apl artifacts` writes the resource to
    that path, so a copy elsewhere becomes a duplicate. The kind is lower-case, with `.<group>` added if two groups
    would collide. Characters outside `a-z0-9._-` are encoded.


    The finding is an error if a resource is stored at the path of another resource. It is also an error if a platform
    Application is outside the Applications directory, or if that directory contains anything else. Several resources in
    one file, or a path outside the layout, cause a warning. Argo CD applies files outside the layout, but `kubectl apl`
    never writes or removes them.


    Any file name is allowed for a resource with `generateName`, and in the platform's own directories:
    `namespaces/<namespace>/sealedsecrets/`, `namespaces/apl-addons/`, `global/crds/` and `global/clusterroles/`.


    A resource without a namespace gets the namespace of its directory. Scope is checked only for built-in kinds, the
    platform's kinds and kinds with a CRD in the repository.
  fix: Move the file to the reported path. Split a file of several resources with `kubectl apl artifacts -f FILE`.
  example: |-
    cd env/manifests/namespaces/shop/configmap
    git mv banner.yaml login-banner.yaml

- id: artifact-secret
  severity: error, warning, info
  class: leak, notice
  meaning: secret in a manifest
  cause: >-
    A Secret has `data` or `stringData`. `validate` also searches lists, JSON, comments, embedded YAML and every other
    kind, including Applications. Anyone who can read the repository can read the secret, and it stays in git history.


    A well-known default is a warning. A placeholder such as `dummy`, or a finding listed in `.apl.yaml`, is a note.
    SealedSecrets, ExternalSecrets, references and public certificates are allowed.
  fix: >-
    Use a SealedSecret or an ExternalSecret, and rotate the secret if it was committed.


    To accept a finding, add its entry to `.apl.yaml`. The entry's `path` starts with the kind, namespace and name of
    the resource. The namespace defaults to that of the directory. Set `app` to the release in the resource's labels. If
    the resource has no release label, use any `namespace/name`. An entry with the rule `artifact-secret` never allows a
    Secret in git. Instead, the entry makes `kubectl apl artifacts` skip that Secret.
  example: |-
    # .apl.yaml
    secrets:
    - app: gitea/gitea-artifacts
      path: ConfigMap/gitea/mail:data.password
      rule: secret-named-key
      reason: the relay accepts any password

- id: chart-dependencies
  severity: error, warning
  class: futile, notice
  meaning: dependencies may differ or fail in Argo CD
  cause: >-
    `helm dependency build` can fail when Argo CD runs it. This happens if the lock file is out of sync, if
    `.helmignore` excludes the packages, or if a lock file is used with `http://` or `requirements.yaml`.


    The rule also applies if two subcharts match the version range of one dependency, because Helm then picks one at
    random.


    The rule also applies if `charts/` contains a different version than the chart requires. Argo CD downloads nothing
    as long as `charts/` has a chart for each dependency name. Helm then renders the copy in `charts/`, without the
    dependency's alias. Kustomize also renders the copy of a chart that is in git, regardless of the version in
    `helmCharts`.
  fix: >-
    Run `helm dependency update` and commit the lock file. If `charts/` is tracked in git, commit that directory too. If
    one chart has several aliases, give them version ranges that do not overlap.
  example: |-
    kubectl apl validate --fetch
- id: chart-missing
  severity: error, warning
  class: unchecked, notice
  meaning: chart not found
  cause: >-
    The Application's chart is not in `--charts` or the cache, or its source has no such path, version, branch or tag.
    `validate` also reports a chart that Helm cannot load. The values are not checked, and Argo CD may not find the
    chart either. If `validate` uses a cached chart for a version range or a branch, it reports a warning, because the
    cached chart may be out of date.


    The webhook reports this rule if the chart version is not published, or if no Application specifies a chart. If
    other versions of the chart are published, the webhook warns and uses the nearest version. The webhook denies the
    values if no version is published, or if it runs with `--unknown-chart=deny`.
  fix: >-
    Check the Application's source. Set `--charts` to a checkout of the repository that contains `source.path`. With
    `validate`, `--fetch` downloads charts and `--skip-charts` skips the checks that need them. For the webhook, run
    `kubectl apl schema publish`.
  example: |-
    kubectl apl validate --charts ../apl-core

- id: chart-refused
  severity: error, warning, info
  class: futile
  meaning: the chart renders an invalid object without overrides
  cause: >-
    The API server would reject an object that the app renders, or drop one of its fields. The problem comes from the
    chart or the managed values, not from the custom values file. The app may still sync, because a mutating webhook can
    complete the object, and the CRD in the cluster can differ from the CRD in git.


    `validate` reports this problem as a note. If a platform update introduces the problem in an app that has overrides,
    `reconcile` and the controller report an error and do not update the app. An app without overrides is updated with a
    warning.
  fix: >-
    If the app syncs, no action is needed. Otherwise override the value in the custom values file, and report the
    problem to the chart's maintainers. To apply a held update anyway, run `kubectl apl reconcile --accept-risks=APP`.
  example: |-
    resources:
      limits:
        memory: 1GB   # in values.managed.yaml

- id: custom-hides-update
  severity: warning, info
  class: notice
  meaning: a value changed, but an override still replaces it
  cause: >-
    The value that you override has changed since you wrote the override or confirmed it with `--keep`. Helm replaces a
    list or a multi-line string as a whole, so no part of the change takes effect. For other types of values, the
    finding is a note. A command that changes the chart also reports changes to the chart's defaults.


    On App Platform, `migrate` copies an app's `_rawValues` to the custom values file, and the copy takes precedence.
    When the raw value changes in the web console, `reconcile` removes the copy. If someone has edited the copy or
    confirmed it with `--keep`, `reconcile` warns instead. `reconcile` also warns if your clone does not have the
    console's commit or the migration commit. Finally, `reconcile` warns when the platform changes any other value that
    the custom values file repeats.
  fix: >-
    Use `--follow` to merge the platform's changes with your edits. Use `--keep` to keep your whole value, or `--unset`
    to remove the override.
  example: |-
    kubectl apl values shop/web --follow hosts --write

- id: custom-without-effect
  severity: warning
  class: futile
  meaning: the chart does not read an override
  cause: >-
    The chart does not define this key, and removing it changes no rendered object. The key is misspelled, or an upgrade
    has renamed it. With `--strict-keys`, `validate` reports it as `unknown-key`.
  fix: Move the value to the key that replaces it, or remove it.
  example: |-
    kubectl apl values shop/web --rename replicaCount=replicas --write

- id: duplicate-object
  severity: error
  class: harm
  meaning: resource is defined twice
  cause: >-
    Two files or documents have the same group, kind, namespace and name, in any API version. Within one directory, Argo
    CD warns and one copy overrides the other. Across directories, two Applications compete for the resource, and one
    may prune it.


    If one copy is in the wrong file, that copy is reported. Otherwise the second copy is reported. A resource without a
    namespace gets the namespace of its directory. Resources with `generateName` never collide. Duplicate Applications
    are reported as `path-owned-twice`.
  fix: Remove one copy.
  example: |-
    git rm env/manifests/namespaces/gitea/role/role-copy.yaml

- id: exception-unused
  severity: warning
  class: notice
  meaning: unused entry in .apl.yaml
  cause: >-
    An entry under `secrets:` matches no finding, and would silently accept the next secret at that path. An entry under
    `secrets:` or `exclude:` is also reported if its app looks like a typo or is not in `--releases`.


    Apart from that, `validate` reports only entries for the apps that it checked, for resources in git and for settings
    files. Other entries are not reported, because `kubectl apl artifacts` may need them.
  fix: Remove the entry, or correct its app, path or rule.
  example: |-
    secrets:
    - app: shop/web
      path: auth.pasword   # should be auth.password
      rule: secret-named-key
      reason: test instance

- id: file-name-case
  severity: error, warning
  class: futile, notice
  meaning: file name is not portable
  cause: >-
    Two paths differ only in case or Unicode normalization. git keeps both, but a checkout on macOS or Windows has only
    one, and the next commit from there changes or removes the other. Colliding directories are reported once. A name
    that Windows rejects is a warning.
  fix: >-
    Rename the file. If two resources have names that differ only in case, store them at the paths described under
    `artifact-path`, which do not collide.
  example: |-
    env/settings/DNS.yaml
    env/settings/dns.yaml

- id: helm-differs
  severity: warning
  class: notice
  meaning: an object differs between Helm 3 and Helm 4
  cause: >-
    `validate --helm=both` reports this rule. Argo CD renders with Helm 4 from version 3.5 on. Helm 4 drops the nulls of
    a chart's defaults, merges all YAML documents of a file, and adds a missing final newline to a block scalar.


    A key is reported only if the difference changes a rendered object. For example, pods can restart if the null was
    written into a ConfigMap. If the null removed a subchart's default, Helm 4 restores that default. If the chart's
    templates are not available, every key that differs is reported.
  fix: >-
    Run `kubectl apl render APP` with `--helm=3` and with `--helm=4` to see how the objects change. Set the key in the
    custom values file, and merge the documents of a file into one.
  example: |-
    replicas: 2
    ---
    replicas: 3   # Helm 3 ignores this, Helm 4 uses it

- id: inline-values
  severity: error, warning
  class: futile, notice
  meaning: the Application has inline values
  cause: >-
    The active source sets `helm.values`, `helm.valuesObject`, `helm.parameters` or `helm.fileParameters`. These fields
    silently override both values files. An empty `valuesObject: {}` is reported, because it makes Argo CD ignore
    `values`. An empty string or list is not reported.


    An Application with only `spec.source` is not migrated, and gets no other findings about its sources. A leftover
    `spec.source` next to `spec.sources` is reported as `application-shape`. The webhook also denies a change from
    values files back to inline values.
  fix: >-
    Move the values to `values.custom.yaml` and remove the field, or run `kubectl apl migrate APP`. To return to inline
    values on purpose, use `kubectl apl rollback`, or give a reason in the `apl.io/allow-inline` annotation.
  example: |-
    helm:
      releaseName: web
      parameters: [{name: replicas, value: "3"}]   # overrides both files

- id: leftover-env-apps
  severity: warning, info
  class: notice
  meaning: both env/apps and apps.yaml exist
  cause: >-
    `env/settings/apps.yaml` replaces `env/apps`. The platform reads only one of them, depending on its version, so
    edits to the other have no effect. A digest in the header of `apps.yaml` records what it was generated from.


    The finding is a warning if the two differ and `env/apps` is newer or may be newer. The finding is a note if the two
    agree, or if only `apps.yaml` was edited. For a file written with `--flags-only`, only the flags are compared.
  fix: >-
    Run `kubectl apl settings migrate` to update `apps.yaml`. Remove `env/apps` only once your platform version reads
    `apps.yaml`.
  example: |-
    kubectl apl settings migrate --remove-env-apps --platform-reads-apps-yaml

- id: managed-edited
  severity: error, warning
  class: harm, notice
  meaning: managed file was edited or copied by hand
  cause: >-
    The digest in the header of `values.managed.yaml` is missing or does not match the content. Windows line endings are
    not treated as an edit.


    `migrate` and `reconcile` warn and overwrite the file, so the edit is lost. `validate` and `schema publish` report
    an error. A managed values file copied to another app, or over a custom values file, is a warning.
  fix: >-
    Move the override to `values.custom.yaml`, which takes precedence. Then restore the managed values file from git, or
    run `kubectl apl reconcile`.
  example: |-
    git restore env/values/shop/web/values.managed.yaml
    kubectl apl values shop/web --set replicas=3 --write

- id: manifest-invalid
  severity: error
  class: futile
  meaning: the API server would reject a resource
  cause: >-
    A resource under `env/manifests` fails the API server's validation: a misspelled kind, an `apiVersion` that is no
    longer served, an unknown or missing field, or an invalid value. A custom resource is checked against its CRD, if
    the repository contains or renders that CRD. With server-side diff, one rejected resource stops its whole directory
    from syncing.
  fix: >-
    Fix the field. The known fields are those of Kubernetes 1.37. If your cluster has newer ones, lower the rule's
    severity in `.apl.yaml`. If the manifest has only some fields of an existing object, give it the sync option
    `Validate=false`. Only field names and types are then checked.
  example: |-
    kind: ConfigMap
    data:
      port: 8080   # must be a string: "8080"

- id: manifest-parse
  severity: error, warning
  class: futile, notice
  meaning: manifest cannot be applied as written
  cause: >-
    A file under `env/manifests` is not valid YAML, JSON or UTF-8, is a template, lacks `apiVersion`, `kind` or
    `metadata.name`, or has a label or annotation that is not a string. Argo CD reports a ComparisonError and syncs
    nothing in that directory. If the file does not look like a manifest at all, Argo CD skips it and prunes its
    resource.


    Files that Argo CD silently reads only in part are errors too: two resources without `---` between them, text after
    `...` or after a map in braces, a line starting with `---` inside a quoted string, or several objects in a `.json`
    file.


    The following are warnings: a duplicate key, a key that YAML converts (`y` to `true`), and the server-assigned
    `uid`, `resourceVersion` and `managedFields`. Jsonnet is reported as `stray-file`.
  fix: >-
    Fix the reported line. Replace templates with their output. Move other files elsewhere, or mark them with `#
    +argocd:skip-file-rendering`.
  example: |-
    metadata:
      annotations:
        prometheus.io/scrape: true   # must be a string: "true"

- id: manifest-unknown-field
  severity: info
  class: notice
  meaning: a custom resource has a field that is not in its CRD
  cause: >-
    A custom resource under `env/manifests` has a field that is not defined in the CRD found in the repository. If the
    cluster has the same CRD, server-side apply rejects the resource.
  fix: >-
    Check the field's spelling and indentation. To enforce this, raise the rule's severity under `rules:` in
    `.apl.yaml`.
  example: |-
    kind: Certificate
    spec:
      dnsName: [wiki.example.test]   # the field is dnsNames

- id: orphan-application
  severity: warning
  class: notice
  meaning: the platform does not install this app
  cause: >-
    The repository has an Application file for an app that the platform does not install. Either the app is disabled in
    `env/settings`, or the release list (`--releases`) does not show it as installed. Argo CD keeps running the app
    while apl-operator removes its Application.


    The platform's defaults are not in the repository, so only explicit settings are checked. Some versions of App
    Platform ignore `enabled: false` for an app, as v6.4 does for Keycloak. `reconcile` removes the file only if your
    platform version is known to respect the setting.
  fix: >-
    Either enable the app or remove it. To remove the app, run `reconcile` to delete its file, and then `remove` to
    delete the protected live Application. `reconcile` does not delete the file of an app that is missing from the
    release list. In that case, check that the list is from this platform, and delete the file yourself.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core
    git push
    kubectl apl remove harbor/harbor

- id: orphan-values
  severity: warning
  class: notice
  meaning: no Application reads these values
  cause: >-
    The app has values files but no Application file, so edits have no effect. The directory name may be mistyped. The
    rule is reported once per app. Disabled apps are not reported, because they keep their values for later. The check
    is skipped if the settings cannot be read.
  fix: >-
    If the app should run, write its Application with `kubectl apl reconcile` or `migrate`. Otherwise rename or remove
    the directory.
  example: |-
    git mv env/values/shop/wbe env/values/shop/web

- id: override-conflict
  severity: warning
  class: notice
  meaning: your edit conflicts with a change by the platform
  cause: >-
    The override follows the platform, which means that your edits to a list or a multi-line string are reapplied to
    each new managed value. The platform has now changed or removed a part that you edited. A conflict also occurs if
    the override reverts a platform change, for example after a squash merge, or if a check rejects the merged value.


    The conflicting items or lines keep your value, and the platform's other changes are applied. If a check rejected
    the merged value, the whole key keeps its last valid value. `status` exits with code 1 until you resolve the
    conflict.
  fix: >-
    Use `--follow` to keep your edits and accept the platform's other changes. Alternatively, set the conflicting value
    yourself, or use `--keep` to stop following the platform. If you and the platform both replaced the same item, use
    `edit --path`, which shows both versions between git conflict markers.
  example: |-
    kubectl apl values shop/web --follow env --write

- id: override-idle
  severity: warning, info
  class: notice
  meaning: an override has no effect on any object
  cause: >-
    The app renders the same objects without the key, because a feature is disabled or a global value takes precedence.
    If a test render finds the key that is responsible, the message shows that key. The finding is a warning when you
    set the override, and a note afterwards.
  fix: Enable the feature or set the global value as well, or remove the override.
  example: |-
    kubectl apl values shop/web --set ingress.enabled=true --set ingress.host=shop.example.com

- id: override-redundant
  severity: info
  class: notice
  meaning: an override repeats the chart's default
  cause: >-
    The app has the same value without the override. If the chart's default changes later, the override prevents that
    change from taking effect.
  fix: Remove the override. If you want to pin the value, confirm it with `--keep`.
  example: |-
    kubectl apl values shop/web --unset replicas --write

- id: override-in-console
  severity: warning
  class: notice
  meaning: a raw value in the web console still sets the key
  cause: >-
    The platform merges the raw values from its web console into the managed values file. `migrate` also copies the raw
    values to the custom values file. If you unset only the copy, the value remains in effect.
  fix: >-
    Remove the raw value in the web console. The value is removed from the app once the controller or `reconcile` has
    updated the managed values file.
  example: |-
    # env/apps/harbor.yaml
    spec:
      _rawValues: {}

- id: override-reverted
  severity: error, warning
  class: futile, notice
  meaning: apl-operator keeps reverting an override
  cause: >-
    apl-operator sets the resource requests and limits of Argo CD's application controller. If the pod has different
    resources, apl-operator patches the StatefulSet and deletes the pod. Argo CD then applies the override again, so the
    application controller restarts about every five minutes.


    `values`, `edit` and `collect` reject any edit that adds, changes or removes a key of `controller.resources` through
    an override. The pre-commit hook and the CI check fail if a change adds such an override. An override that is
    already in git causes a warning.
  fix: >-
    Set `resources.controller` in `env/apps/argocd.yaml` or in the console, and remove the override.
    If your platform runs no apl-operator, turn the rule off in `.apl.yaml`.
  example: |-
    kubectl apl values argocd/argocd --unset controller.resources --write

- id: override-unknown
  severity: error, warning, info
  class: harm, notice
  meaning: the state of an override needs the git history
  cause: >-
    The repository is a shallow clone, or is not a git clone at all. Without the history, the plugin cannot determine
    whether the platform has changed a list or a multi-line string since you overrode it.


    The finding is a warning if an override that follows the platform was edited by hand. That override cannot follow
    the platform until the history is available. `reconcile` blocks the app if the platform changes the key of such an
    override, or a key that has a conflict.
  fix: >-
    Use a clone with the full history. In GitHub Actions, set `fetch-depth: 0`.
  example: |-
    git fetch --unshallow

- id: overrides-parse
  severity: error
  class: futile
  meaning: overrides.yaml is invalid
  cause: >-
    `overrides.yaml` records which overrides follow the platform. The file is not valid YAML, does not match its schema,
    or was written by a newer version of the plugin. Argo CD does not read this file. `reconcile` and the controller do
    not update the app or its custom values file.
  fix: >-
    Correct the file, or restore it from git. If you delete the file, the next `reconcile` restores every key that you
    removed. Your overrides also stop following the platform, and confirmations made with `--keep` are lost.
  example: |-
    git log -p -- env/values/shop/web/overrides.yaml

- id: path-owned-twice
  severity: error
  class: harm
  meaning: two Applications manage the same resources
  cause: >-
    One Application is defined in two files, two Applications deploy the same release, or two apps have the same
    Application name (`a-b/c` and `a/b-c`). The rule also applies if an Application syncs a directory that
    `gitops-ns-<namespace>` or `gitops-global` already syncs. If two files define one Application, Argo CD may use
    either file. Two Applications that own the same resources overwrite each other on every sync, and with pruning they
    delete and recreate resources.


    All of `env/manifests` is searched, and the file named after the app is treated as the original. Directories are
    compared by path and `directory` options, in the values repo that most Applications use, regardless of branch.
  fix: Keep one Application. Give your own Applications a directory outside `env/manifests`.
  example: |-
    source:
      path: env/manifests/namespaces/shop   # gitops-ns-shop applies this

- id: schema-missing
  severity: warning, info
  class: notice
  meaning: chart has no schema
  cause: >-
    Neither the chart nor an enabled subchart has a `values.schema.json`, so the types and keys of its values are not
    validated. `validate` and `values --set` still check the objects that the chart renders; the webhook does not. The
    finding is a note in `validate` and a warning in the webhook. `values --set` adds a note for each value that no
    schema describes, even if the chart has a schema.
  fix: No action is needed. `--strict-keys` still finds keys that the chart does not define.
  example: |-
    kubectl apl validate --charts ../apl-core --strict-keys

- id: schema-unchecked
  severity: warning
  class: notice
  meaning: schema validation was partly or fully skipped
  cause: >-
    The schema refers to a URN, which Helm does not resolve, or the Application sets `helm.skipSchemaValidation`.
    Invalid values can pass both here and in Helm. The rule is also reported if a chart's dependencies are not in
    `charts/` and could not be fetched. Commands that render a chart report the rule if the schema has a remote `$ref`
    and no local copy is available.
  fix: >-
    Pass local copies of the referenced schemas with `--schema-dir`, or ask the chart's maintainers to inline the
    reference. Remove `skipSchemaValidation` unless the schema is wrong.
  example: |-
    helm:
      skipSchemaValidation: true

- id: schema-unusable
  severity: error, warning
  class: unchecked, notice
  meaning: cannot use the chart's schema
  cause: >-
    `values.schema.json` is not valid JSON or JSON Schema, refers to an unavailable document, uses a regular expression
    that Go does not support, recurses endlessly or exceeds the work limit. The values are not validated. Helm refuses
    to install with a schema that does not compile. `validate` never downloads references. Argo CD 3.6.5 and later do
    not download references either, so the Application needs `helm.skipSchemaValidation: true`.


    Since 3.18.5, Helm treats a schema without `$schema` as draft 2020-12; the finding says if an older draft would
    compile. The webhook denies or warns according to `--unevaluable`.
  fix: >-
    Supply local copies of references with `--schema-dir`, or report the problem to the chart's maintainers. Until it is
    fixed, use `--skip-charts` or lower the rule's severity in `.apl.yaml`.
  example: |-
    kubectl apl validate --charts ../apl-core --schema-dir ./schemas

- id: settings-parse
  severity: error, warning
  class: futile, notice
  meaning: malformed settings file
  cause: >-
    A file in `env/settings` or `env/apps` is not valid YAML. The platform reads all settings before it does anything
    else. In `validate`, a duplicate key or a second document is a warning, and `apps.yaml` is covered by `apps-yaml`.


    `settings migrate` also rejects duplicates, which would lose data, and rejects an `apps.yaml` file that has
    `_rawValues` or is not a map of app names.
  fix: Fix the reported line.
  example: |-
    spec:
      domains: [example.com   # the closing bracket is missing

- id: settings-secret
  severity: error, warning, info
  class: leak, notice
  meaning: secret in a settings file
  cause: >-
    A file in `env/settings` has a plaintext secret in a value or comment, or a `secrets.*` or `*.dec` file anywhere in
    the repository is not encrypted. Anyone who can read the repository can read the secret, and it stays in git
    history. A well-known default is a warning. A placeholder or an accepted secret is a note.


    Files that the platform ignores are searched too. SOPS-encrypted values are allowed. Settings are not searched until
    something in the repository has been migrated.
  fix: Use a reference and rotate the secret, or accept the finding by file name in `.apl.yaml`.
  example: |-
    secrets:
    - file: env/settings/kms.yaml
      path: spec.sops.azure.clientSecret
      rule: secret-named-key
      reason: retired test environment

- id: shadowed-managed
  severity: info
  class: notice
  meaning: your override replaces a value that the platform sets
  cause: >-
    A key is in both values files. The custom value overrides the managed one, removes it (null), repeats it, or has no
    effect (an empty map). While the override exists, the platform's future changes to that key have no effect.
  fix: Keep intended overrides. Remove values that only repeat the managed ones.
  example: |-
    kubectl apl values shop/web --path autoscaling.maxReplicas

- id: stray-file
  severity: error, warning, info
  class: futile, notice
  meaning: unexpected file in the values repo
  cause: >-
    A file under `env/values` or `env/manifests` is not part of the layout, so it has no effect or is not checked.


    A symlink or special file is an error, including in `env/settings` and `env/apps`. Argo CD follows symlinks, but
    this plugin follows them only in `env/values`. A file that contains a secret or is too large to scan (1 MiB) is an
    error. An `.argocd-source.yaml` file at the root of a synced directory is an error, because it can exclude the
    directory's content.


    The following are warnings: a values file with the wrong name or directory; a file among manifests that is not a
    YAML or JSON manifest; a manifest outside `namespaces/<namespace>/` and `global/`; Jsonnet, which Argo CD evaluates
    and this plugin does not.


    Hidden files and files with `+argocd:skip-file-rendering` are notes. Markdown, `.gitkeep`, `.gitignore` and
    `.gitattributes` are allowed unless they contain a private key or a recognizable token.
  fix: Rename the file or move it elsewhere. Replace a symlink with the file itself.
  example: |-
    git mv values.custom.yml values.custom.yaml

- id: values-type
  severity: info
  class: notice
  meaning: a custom value's type differs from the default's
  cause: >-
    No schema describes the key, so Helm accepts any type, and templates may misread it: the string `"false"` is true.


    The rule does not report null values, list items, or keys whose default is null or empty. Quantities are not
    reported either, such as `1` where the default is `500m` or `25%`.
  fix: >-
    Use the default's type, unless the chart accepts both. To enforce this, raise the rule's severity under `rules:` in
    `.apl.yaml`. If the severity is `error`, the webhook also denies these values.
  example: |-
    metrics:
      enabled: "false"   # the default is a boolean

- id: unknown-key
  severity: warning
  class: futile
  meaning: the chart does not define this key
  cause: >-
    This rule is reported with `--strict-keys`. A key in `values.custom.yaml` is not in the defaults or schemas of the
    chart or any of its subcharts, including disabled ones. Removing the key changes no rendered object. Helm silently
    ignores such typos.


    Only the top key of an unknown map is reported. Any key is allowed below a default that is an empty map, null, list
    or scalar, and where a schema leaves keys open. A global is known if any chart has a default for it.
  fix: >-
    Correct or remove the key. If you used `--skip-render`, first check whether a template reads the key even though it
    has no default.
  example: |-
    image:
      tga: "1.2"   # should be tag

- id: value-file-missing
  severity: error
  class: futile
  meaning: values file not found
  cause: >-
    One of the app's two values files is missing from the repository, or is a symlink that is broken, absolute or leaves
    the repository. Argo CD reports a ComparisonError: the app keeps running but gets no further changes.


    A file with a similar name is suggested, and not reported again as `stray-file`. Other entries in `valueFiles` are
    covered by `value-files-order`.
  fix: >-
    Rename or create the file. `values.custom.yaml` may contain just a comment. `kubectl apl reconcile` writes
    `values.managed.yaml`.
  example: |-
    echo '# no overrides' >> env/values/shop/web/values.custom.yaml

- id: value-files-order
  severity: error
  class: futile
  meaning: values files must be managed, then custom
  cause: >-
    `helm.valueFiles` must list the app's managed values file and then its custom values file, once each, because the
    later file takes precedence. Missing, duplicate or extra entries, another app's file, other spellings of a path,
    globs, unknown refs and `ignoreMissingValueFiles: true` are errors. Each wrong entry is reported once.


    If a file is listed twice, Argo CD 3.2 uses the last position and Argo CD 3.4 uses the first. Argo CD 3.2 treats a
    glob as a missing file. Later versions expand the glob, and sort the custom values file before the managed values
    file. With `ignoreMissingValueFiles`, Argo CD deploys the chart's defaults if a file is missing.


    In `spec.sources`, a mistyped ref such as `$value/` makes rendering fail. In `spec.source`, it expands to nothing,
    and the path is resolved from the root of the chart's repository.
  fix: List exactly the two files. Move the content of any other file to `values.custom.yaml`.
  example: |-
    valueFiles:
    - $values/env/values/shop/web/values.managed.yaml
    - $values/env/values/shop/web/values.custom.yaml

- id: values-dropped
  severity: warning
  class: futile
  meaning: an object gets an unknown field
  cause: >-
    A custom value, or the edit of a manifest, gives an object a field that its kind does not have. The API server drops
    the field, so it has no effect. With server-side apply or a server-side diff, as in the platform's apps, the sync
    fails instead. In that case, the finding is an error.
  fix: >-
    Check the field's spelling and indentation; `kubectl explain` lists the fields. The known fields are those of
    Kubernetes 1.37 and of the repository's CRDs. If your cluster has newer ones, lower the rule's severity in
    `.apl.yaml`.
  example: |-
    resources:
      limit:   # the field is limits
        memory: 1Gi

- id: values-parse
  severity: error, warning
  class: futile, notice
  meaning: values cannot be read as written
  cause: >-
    The following are errors: invalid YAML or UTF-8, a list or scalar instead of a map, a null key, keys that differ
    only in type (`8080` and `"8080"`; Helm picks either), excessive alias expansion, more than 128 levels of nesting,
    or a Helm parameter that cannot be applied to the values. Argo CD cannot render an app with unreadable values, so it
    gets no further changes.


    An encrypted file (SOPS, git-crypt, Ansible Vault, age, PGP) is an error, because Argo CD passes the ciphertext to
    Helm. No command edits or replaces it.


    A duplicate key is an error if it causes a value under the first occurrence to be lost.


    The following are warnings: any other duplicate key, a second document, syntax that only Helm's parser accepts, a
    key that Helm converts (`on` to `true`, `1.10` to `1.1`), pasted non-breaking spaces or curly quotes in place of
    YAML syntax, and comments or quotes that cannot be preserved.


    Under Helm 4 a second document is merged without a warning. Managed values must be one document. The webhook denies
    values that have any of these warnings, and values that are too large for a ConfigMap.
  fix: >-
    Fix the reported line. Regenerate a managed values file with `kubectl apl reconcile`. For an encrypted file, move
    the secrets to a SealedSecret or an ExternalSecret, and commit the rest in plain text.
  example: |-
    image: {repository: registry.example.com/web}
    replicas: 2
    image: {tag: "1.2"}   # replaces line 1, so repository is lost

- id: values-refused
  severity: error
  class: futile
  meaning: the API server would refuse an object with your value
  cause: >-
    The chart renders, but an object fails the API server's validation, so the sync fails. The app does not have this
    problem without the custom values file. The finding points to the most specific key that you can remove to fix the
    problem. The reported key might not be wrong itself: it can be a switch that enables an invalid object.


    Commands that know the earlier values, such as `values --set`, also report a change to an immutable field.
  fix: >-
    Correct the value. To change an immutable field, add `--allow-immutable` to the edit, and replace the object. If you
    resize a StatefulSet's volume, the report lists the commands to run. For other fields, the report describes the
    consequences of replacing the object. Deleting a PVC or a database can destroy its data, so make a backup first.
  example: |-
    resources:
      limits:
        memory: 1GB   # Kubernetes knows 1G and 1Gi

- id: values-render
  severity: error, warning
  class: futile
  meaning: the chart does not render with the values
  cause: >-
    A template fails, or prints invalid YAML, so Argo CD reports a ComparisonError and does not sync the app. The
    message has the template's line. If the app renders without one of the custom keys, the finding points to that key.
    Otherwise it points to the Application.


    In `schema diff`, this rule is a warning that the upgrade could not be rendered. Either the app also fails with the
    old chart, or the subcharts of the new chart are missing.
  fix: >-
    Correct the value. `helm template` with both values files prints the whole message, which can quote values. If the
    chart depends on the cluster, pass `--kube-version` and `--api-versions`. `--skip-render` turns the check off.
  example: |-
    hosts: [a.example.test]   # the template reads .name of each item

- id: values-schema
  severity: error
  class: futile
  meaning: values do not match the chart's schema
  cause: >-
    The schema of the chart or a subchart rejects the merged defaults, managed and custom values, or a subchart's values
    are not a map. Helm validates before it renders, so Argo CD reports a ComparisonError and does not sync the app.


    The finding points to the first layer that fails, in this order: the chart's defaults, the managed values file, the
    custom values file. Invalid defaults are reported at the Application. A missing key is reported at the null that
    removes it, or at the map where it is missing. A global is reported at the value that takes precedence. A YAML alias
    or merge key is reported at its definition. For `oneOf` and `anyOf`, the closest branch is shown. At most 100
    violations are reported per app.
  fix: >-
    Correct the value. Override a wrong managed value in `values.custom.yaml` until the platform fixes it. If the schema
    itself is wrong, set `helm.skipSchemaValidation` in the Application; `validate` then reports `schema-unchecked`.
  example: |-
    autoscaling:
      maxReplicas: many   # must be an integer

- id: values-secret
  severity: error, warning, info
  class: leak, notice
  meaning: a values file contains a secret
  cause: >-
    A values file has a plaintext secret in a value, a comment or text that Helm ignores. Anyone who can read the
    repository can read the secret, and it stays in git history. The finding names the `secret-*` rule that matched, and
    never shows the value.


    A well-known default is a warning. A placeholder or an accepted secret is a note. YAML tags, `%` directives and
    anchor names are not searched.
  fix: >-
    Use a reference such as `existingSecret` or `valueFrom.secretKeyRef`, and rotate the secret. If the value is safe to
    store in git, accept it in `.apl.yaml`.
  example: |-
    secrets:
    - app: shop/web
      path: db.password
      rule: secret-named-key
      reason: throwaway test database

- id: instance-invalid
  severity: error, warning
  class: futile, notice
  meaning: invalid ApplicationInstance or Operation
  cause: >-
    apl-webhook would reject the object (error), or accept it and ignore a field (warning). An Operation's target is
    checked if the target is in the repository. Permissions and the chart's schema are checked only at admission.
  fix: Correct the field shown in the finding.
  example: |-
    metadata:
      annotations:
        ops.vworkspace.io/runcommand: job   # on the target of a RunCommand
