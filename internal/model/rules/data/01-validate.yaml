topic: Validate
rules:
- id: application-shape
  severity: error, warning
  class: futile, notice
  meaning: invalid Application for a platform app
  cause: >-
    The Application does not match the layout. Where its name, destination, release and value files disagree, the odd
    one out is reported.


    Errors in the resource: a wrong kind or apiVersion; no name, spec or project; a field of the wrong type, such as
    `targetRevision: 1.0`, for which the API server rejects the whole Application; a list or a second document;
    `+argocd:skip-file-rendering`, which makes Argo CD skip the file.


    Errors in identity: a name or file name other than `<namespace>-<releaseName>`; a namespace other than `argocd`; no
    release name; no `otomi.io/app: managed` label, by which the platform and this tool find the app; a destination with
    no cluster, or with both server and name.


    Errors in protection: no `Prune=false,Delete=false`, or options that contradict it; `Replace=true` or `Force=true`;
    a finalizer unknown to Argo CD. Without protection, a revert that removes the file deletes the app and its
    workloads.


    Errors in sources: not exactly one Helm chart; `spec.sourceHydrator`; not exactly one source with `ref: values`; a
    ref source with a path (Argo CD would deploy it), a chart, or another revision of the chart's repo.


    Warnings: `spec.source` next to `spec.sources`, which silently wins; a different values repo or revision than most
    apps; another cluster; `Replace=true` or `Force=true` in `spec.syncPolicy`; a duplicate key; an empty file;
    server-written fields (`status`, `metadata.uid`, the refresh annotation, hook finalizers);
    `argocd.argoproj.io/manifest-generate-paths` without the value files, so that Argo CD ignores edits to them.


    Not checked: team apps, `gitops-*` apps, apps under `exclude:` in `.apl.yaml`, and unlabelled Applications that
    share no name, file or value files with a platform app. Other kinds in the directory are checked as manifests.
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
    effect, and most apps are disabled by default. A repo without the file passes.


    Errors: invalid YAML, anything but a map of apps under `apps`, a duplicate, `_rawValues`, or an install flag that is
    not a boolean.


    Warnings: an app that no release reads (checked against `--releases`, if given), a key that looks like a misspelled
    flag, or a flag that `cluster.yaml` contradicts. An app that the platform has dropped is an info.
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
    `env/manifests/global/<kind>/<name>.yaml` if it is cluster-scoped. `kubectl apl artifacts` writes it there, so a
    copy elsewhere becomes a duplicate. The kind is lower-case, with `.<group>` added if two groups would collide.
    Characters outside `a-z0-9._-` are encoded.


    Errors: a resource at another resource's path, a platform Application outside the Applications directory, or
    anything else inside it. Warnings: several resources in one file, or a path outside the layout. Argo CD applies such
    paths, and `kubectl apl` never writes or removes them.


    Any file name is allowed for a resource with `generateName`, and in the platform's own directories:
    `namespaces/<namespace>/sealedsecrets/`, `namespaces/apl-addons/`, `global/crds/` and `global/clusterroles/`.


    A missing namespace defaults to the directory's. Scope is checked only for built-in kinds, the platform's kinds and
    kinds with a CRD in the repo.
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
    kind, including Applications. Anyone who can read the repo can read the secret, and it stays in git history.


    A well-known default is a warning. A placeholder such as `dummy`, or a finding listed in `.apl.yaml`, is an info. SealedSecrets,
    ExternalSecrets, references and public certificates pass.
  fix: >-
    Use a SealedSecret or an ExternalSecret, and rotate the secret if it was committed.


    To accept a finding, add its entry to `.apl.yaml`. `path` starts with kind, namespace (by default the directory's)
    and name. `app` is the release in the resource's labels, or any `namespace/name` if there is none. An entry with
    rule `artifact-secret` never allows a Secret in git: it makes `kubectl apl artifacts` skip that Secret.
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
    `helm dependency build` fails as Argo CD runs it: the lock file is out of sync, `.helmignore` hides the packages,
    or a lock file is used with `http://` or `requirements.yaml`. Or two subcharts fit one dependency's range, and
    Helm picks one at random. Or `charts/` holds another version than the chart asks for: Argo CD fetches nothing while
    `charts/` has a chart of each name, so Helm renders that copy, without the dependency's alias. Kustomize too renders the
    copy of a chart in git, whatever version its entry in `helmCharts` names.
  fix: >-
    Run `helm dependency update` and commit the lock file, and `charts/` if git has it. Give aliases of one chart ranges that do not overlap.
  example: |-
    kubectl apl validate --fetch
- id: chart-missing
  severity: error, warning
  class: unchecked, notice
  meaning: chart not found
  cause: >-
    The Application's chart is not in `--charts` or the cache, or its source has no such path, version, branch or tag.
    `validate` also reports a chart that Helm cannot load. The values are not checked, and Argo CD may not find the
    chart either. It is a warning if `validate` takes the chart for a range or a branch from the cache, since that may be out of date.


    In the webhook, the chart version is not published, or no Application names a chart. If another version is published, the
    webhook warns and uses the nearest one, unless it runs with `--unknown-chart=deny`. Otherwise it denies the values.
  fix: >-
    Check the Application's source, and pass the checkout that `source.path` is relative to as `--charts`. With
    `validate`, `--fetch` downloads charts and `--skip-charts` skips the checks that need them. For the webhook, run
    `kubectl apl schema publish`.
  example: |-
    kubectl apl validate --charts ../apl-core

- id: chart-refused
  severity: error, warning, info
  class: futile
  meaning: an object has a problem without any custom value
  cause: >-
    The API server would refuse an object that the app renders, or drop one of its fields. The chart and the managed
    values have this problem by themselves, so it is not the custom file's fault. The app may still sync: a mutating
    webhook can complete the object, and the cluster's CRD can differ from the repo's.


    In `validate`, this is a note. If an update of the platform brings the problem, `reconcile` and the controller hold an app that has
    overrides (error), and update any other (warning).
  fix: >-
    If the app syncs, nothing. Otherwise override the value in the custom file, and tell the chart's maintainers.
    To take a held update all the same, run `kubectl apl reconcile --accept-risks=APP`.
  example: |-
    resources:
      limits:
        memory: 1GB   # in values.managed.yaml

- id: custom-hides-update
  severity: warning, info
  class: notice
  meaning: an override hides a change of the platform
  cause: >-
    The managed value has changed since the override was written or kept. Helm replaces a list or a text whole, so none
    of that change applies. For any other value, this is a note. The run that changes a chart also reports a changed
    default.


    `migrate` copies an app's `_rawValues` to its custom file, which wins. `reconcile` removes such a copy when the raw value
    changes in the console. It warns if someone has edited or kept the copy, if the clone lacks the console's commit or the
    commit of the move, and when the platform changes another value that the custom file repeats.
  fix: >-
    Use `--follow` to get the platform's changes beside your edits, `--keep` if the whole value is meant, or `--unset`
    to remove the override.
  example: |-
    kubectl apl values shop/web --follow hosts --write

- id: custom-without-effect
  severity: warning
  class: futile
  meaning: the chart does not read an override
  cause: >-
    The chart does not define this key, and removing it changes no rendered object. It is a typo, or an upgrade has
    renamed it. With `--strict-keys`, `validate` reports it as `unknown-key`.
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


    The misplaced copy is reported, or else the second. A missing namespace defaults to the directory's. Resources with
    `generateName` never collide. Duplicate Applications are reported as `path-owned-twice`.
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


    Otherwise `validate` reports only entries for the apps it checked, for resources in git and for settings files.
    `kubectl apl artifacts` may need the others.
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
    Rename the file. Resources whose names differ only in case do not collide at the paths that `artifact-path`
    describes.
  example: |-
    env/settings/DNS.yaml
    env/settings/dns.yaml

- id: helm-differs
  severity: warning
  class: notice
  meaning: an object differs between Helm 3 and Helm 4
  cause: >-
    Reported by `validate --helm=both`. Argo CD renders with Helm 4 from version 3.5 on. Helm 4 drops the nulls of a
    chart's defaults, merges all YAML documents of a file, and adds a missing final newline to a block scalar.


    A key is reported only if its other value changes an object. A null that is written into a ConfigMap can restart pods, and one
    that removed a subchart's default brings that default back. Without the chart's templates, each key that differs is reported.
  fix: >-
    Run `kubectl apl render APP` with `--helm=3` and with `--helm=4` to see how the objects change. Set the key in the custom file, and
    merge the documents of a file into one.
  example: |-
    replicas: 2
    ---
    replicas: 3   # Helm 3 ignores this, Helm 4 uses it

- id: inline-values
  severity: error, warning
  class: futile, notice
  meaning: the Application has inline values
  cause: >-
    The active source sets `helm.values`, `helm.valuesObject`, `helm.parameters` or `helm.fileParameters`. These
    silently override both value files. `valuesObject: {}` counts, because it hides `values`; an empty string or list
    does not.


    An Application with only `spec.source` is not migrated, and gets no other findings about its sources. A leftover
    `spec.source` next to `spec.sources` is reported as `application-shape`. The webhook also denies a change from value
    files back to inline values.
  fix: >-
    Move the values to `values.custom.yaml` and remove the field, or run `kubectl apl migrate APP`. To go back on
    purpose, use `kubectl apl rollback`, or give a reason in the `apl.io/allow-inline` annotation.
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


    This is a warning if they differ and `env/apps` was edited since, or it is unknown which is newer. It is an info if
    they agree (on the flags, for a flags-only file), or only `apps.yaml` was edited.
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
    The digest in the header of `values.managed.yaml` is missing or does not match the content. Windows line endings do
    not count as an edit.


    `migrate` and `reconcile` warn and overwrite the file, so the edit is lost. `validate` and `schema publish` report
    an error. A managed file copied to another app, or over a custom file, is a warning.
  fix: >-
    Move the override to `values.custom.yaml`, which takes precedence. Then restore the managed file from git, or run
    `kubectl apl reconcile`.
  example: |-
    git restore env/values/shop/web/values.managed.yaml
    kubectl apl values shop/web --set replicas=3 --write

- id: manifest-invalid
  severity: error
  class: futile
  meaning: the API server would reject a resource
  cause: >-
    A resource under `env/manifests` fails the API server's validation: a misspelled kind, an `apiVersion` that is no
    longer served, an unknown or missing field, or an invalid value. A custom resource is checked against the CRD that
    the repo holds or renders. With server-side diff, one rejected resource stops its whole directory from syncing.
  fix: >-
    Fix the field. The known fields are those of Kubernetes 1.37. If your cluster has newer ones, lower the rule's
    severity in `.apl.yaml`. If the manifest has only some fields of an existing object, give it the sync option
    `Validate=false`: then only names and types are checked.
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


    Warnings: a duplicate key, a key that YAML converts (`y` to `true`), and the server-assigned `uid`,
    `resourceVersion` and `managedFields`. Jsonnet is reported as `stray-file`.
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
  meaning: a custom resource has a field that its CRD lacks
  cause: >-
    A custom resource under `env/manifests` has a field that is not in the CRD that the repo holds or renders. If the
    cluster has the same CRD, server-side apply refuses the resource.
  fix: Check the field's spelling and indentation. To enforce this, raise the rule under `rules:` in `.apl.yaml`.
  example: |-
    kind: Certificate
    spec:
      dnsName: [wiki.example.test]   # the field is dnsNames

- id: orphan-application
  severity: warning
  class: notice
  meaning: the platform does not install this app
  cause: >-
    The repo has an Application for an app that is disabled in `env/settings`, or is unknown or not installed in the
    release registry (`--releases`). Argo CD keeps running the app while apl-operator removes its Application. Platform
    defaults are not in the repo, so only explicit settings count. Some versions of App Platform ignore `enabled: false` for
    an app, as v6.4 does for Keycloak. `reconcile` keeps the file unless it knows that your version reads the flag.
  fix: >-
    Enable the app, or run `reconcile` to remove its file and then `remove` to delete the protected live Application.
    `reconcile` keeps the file of an unknown app: check that the registry is from this platform, then delete the file
    yourself.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core
    git push
    kubectl apl remove harbor/harbor

- id: orphan-values
  severity: warning
  class: notice
  meaning: no Application reads these values
  cause: >-
    The app has value files but no Application file, so edits have no effect. The directory name may be mistyped. The
    rule is reported once per app. It is skipped for disabled apps, which keep their values for later, and when the
    settings cannot be read.
  fix: >-
    If the app should run, write its Application with `kubectl apl reconcile` or `migrate`. Otherwise rename or remove
    the directory.
  example: |-
    git mv env/values/shop/wbe env/values/shop/web

- id: override-conflict
  severity: warning
  class: notice
  meaning: a followed edit no longer fits the managed value
  cause: >-
    The platform has changed what an edit of a followed list or text changes, or has stopped setting it. Or the override takes
    back a change of the platform, as after a squash, or a check has refused the merged value.
    The items or lines in question keep your value, and the platform's other changes arrive. After a refusal, the whole key
    keeps its last good value. `status` exits 1 until you answer.
  fix: >-
    Use `--follow` to prefer your edits and take the rest, set the value in question, or use `--keep` to stop following.
    `edit --path` opens both sides between git's conflict markers, which is the way for an item that both sides replace.
  example: |-
    kubectl apl values shop/web --follow env --write

- id: override-idle
  severity: warning, info
  class: notice
  meaning: an override reaches no object
  cause: >-
    The app renders the same objects without the key, because a switch is off or a global wins. The message names that other
    key if a trial render finds it. It is a warning in the edit that sets the key, and a note afterwards.
  fix: Set the switch or the global too, or remove the override.
  example: |-
    kubectl apl values shop/web --set ingress.enabled=true --set ingress.host=shop.example.com

- id: override-redundant
  severity: info
  class: notice
  meaning: an override repeats the chart's default
  cause: The app has the same value without the override, which would hide a later change of that default.
  fix: Remove it, or use `--keep` if it is meant to pin the value.
  example: |-
    kubectl apl values shop/web --unset replicas --write

- id: override-in-console
  severity: warning
  class: notice
  meaning: a raw value of the console still sets the key
  cause: >-
    The platform merges the console's raw values into the managed file, and the move copies them to the custom file.
    So the value stays when an edit unsets the copy.
  fix: Remove the raw value in the console. The app loses it once the controller or `reconcile` has updated the managed file.
  example: |-
    # env/apps/harbor.yaml
    spec:
      _rawValues: {}

- id: override-reverted
  severity: error, warning
  class: futile, notice
  meaning: apl-operator reverts an override in every round
  cause: >-
    apl-operator sets the resources of Argo CD's application controller itself. If the pod has others, it patches the
    StatefulSet and deletes the pod. Argo CD then applies the override again, so the controller restarts about every five minutes.
    `values`, `edit` and `collect` refuse a new or changed override of `controller.resources`, and the removal of a key there. The hook and the CI job stop a change that adds one. One that git has is a warning.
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
    The repo is a shallow clone, or no clone. So nothing tells whether the platform has changed a list or a text since it
    was overridden. It is a warning for a followed key that was edited by hand, which cannot follow until that is known.
    `reconcile` blocks the app if the platform changes such a key, or one that is in conflict.
  fix: Use a clone with the whole history. In GitHub Actions, that is `fetch-depth` 0.
  example: |-
    git fetch --unshallow

- id: overrides-parse
  severity: error
  class: futile
  meaning: overrides.yaml is invalid
  cause: >-
    The file that records what follows the platform is not valid YAML, does not match its schema, or is from a newer
    version. Argo CD does not read it. `reconcile` and the controller hold the app, and leave its custom file alone.
  fix: >-
    Correct the file, or restore it from git. If you delete it, the next `reconcile` brings back every removed key, and no
    override follows the platform or counts as kept.
  example: |-
    git log -p -- env/values/shop/web/overrides.yaml

- id: path-owned-twice
  severity: error
  class: harm
  meaning: two Applications manage the same resources
  cause: >-
    One Application is in two files, two deploy the same release, two apps share a name (`a-b/c` and `a/b-c`), or an
    Application covers a directory that `gitops-ns-<namespace>` or `gitops-global` already applies. Argo CD uses either
    of two files. Two owners overwrite each other on every sync, and with pruning they delete and recreate resources.


    All of `env/manifests` is searched, and the file named after the app counts as the original. Directories are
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
    validated. `validate` and `values --set` still check the objects that the chart renders; the webhook does not. This
    is an info in `validate` and a warning in the webhook. `values --set` notes each value that no schema describes, also
    in a chart that has one.
  fix: No action is needed. `--strict-keys` still finds keys that the chart does not define.
  example: |-
    kubectl apl validate --charts ../apl-core --strict-keys

- id: schema-unchecked
  severity: warning
  class: notice
  meaning: schema validation was partly or fully skipped
  cause: >-
    The schema refers to a URN, which Helm does not resolve, or the Application sets `helm.skipSchemaValidation`.
    Invalid values can pass both here and in Helm. It is also reported for a chart whose dependencies are neither in
    `charts/` nor could be fetched, and by commands that render a chart without a copy of its schema's remote `$ref`.
  fix: >-
    Pass copies with `--schema-dir`, or ask the chart's maintainers to inline the reference.
    Remove `skipSchemaValidation` unless the schema is wrong.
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
    to install with a schema that does not compile. `validate` never downloads references. From 3.6.5 on, Argo CD does not
    either, and the Application then needs `helm.skipSchemaValidation: true`.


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


    `settings migrate` also rejects duplicates, which would lose data, and an `apps.yaml` that has `_rawValues` or is
    not a map of apps by name.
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
    the repo is not encrypted. Anyone who can read the repo can read the secret, and it stays in git history. A
    well-known default is a warning. A placeholder or an accepted secret is an info.


    Files that the platform ignores are searched too. SOPS-encrypted values pass. Settings are not searched until
    something in the repo has been migrated.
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
  meaning: custom file sets a key that the platform sets
  cause: >-
    A key is in both value files. The custom value overrides the managed one, removes it (null), repeats it, or has no
    effect (an empty map). An override also hides the platform's future changes to that key.
  fix: Keep intended overrides. Remove values that only repeat the managed ones.
  example: |-
    kubectl apl values shop/web --path autoscaling.maxReplicas

- id: stray-file
  severity: error, warning, info
  class: futile, notice
  meaning: unexpected file in the values repo
  cause: >-
    A file under `env/values` or `env/manifests` is not part of the layout, so it has no effect or is not checked.


    Errors: a symlink or special file, also in `env/settings` and `env/apps` (Argo CD follows links, this tool only those
    in `env/values`); a file with a secret, or too large to scan (1 MiB); `.argocd-source.yaml` at the root of a synced directory,
    which can exclude its content.


    Warnings: a value file with the wrong name or directory; a file among manifests that is not a YAML or JSON manifest;
    a manifest outside `namespaces/<namespace>/` and `global/`; Jsonnet, which Argo CD evaluates and this tool does not.


    Hidden files and files with `+argocd:skip-file-rendering` are infos. Markdown, `.gitkeep`, `.gitignore` and
    `.gitattributes` pass unless they contain a private key or a recognizable token.
  fix: Rename the file or move it elsewhere. Replace a symlink with the file itself.
  example: |-
    git mv values.custom.yml values.custom.yaml

- id: values-type
  severity: info
  class: notice
  meaning: a custom value's type differs from the default's
  cause: >-
    No schema describes the key, so Helm accepts any type, and templates may misread it: the string `"false"` is true.


    Not reported: null, items of lists, keys whose default is null or empty, and quantities such as `1` for `500m` or `25%`.
  fix: >-
    Use the default's type, unless the chart accepts both. To enforce this, raise the rule under `rules:` in
    `.apl.yaml`. At `error`, the webhook denies such values too.
  example: |-
    metrics:
      enabled: "false"   # the default is a boolean

- id: unknown-key
  severity: warning
  class: futile
  meaning: the chart does not define this key
  cause: >-
    With `--strict-keys`: a key in `values.custom.yaml` is not in the defaults or schemas of the chart or its subcharts,
    enabled or not, and removing it changes no rendered object. Helm silently ignores such typos.


    Only the top key of an unknown map is reported. Any key is allowed below a default that is an empty map, null, list
    or scalar, and where a schema leaves keys open. A global is known if any chart has a default for it.
  fix: >-
    Correct or remove the key. With `--skip-render`, check first that no template reads it without a default.
  example: |-
    image:
      tga: "1.2"   # should be tag

- id: value-file-missing
  severity: error
  class: futile
  meaning: value file not found
  cause: >-
    One of the app's two value files is missing from the repo, or is a symlink that is broken, absolute or leaves the
    repo. Argo CD reports a ComparisonError: the app keeps running but gets no further changes.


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
  meaning: value files must be managed, then custom
  cause: >-
    `helm.valueFiles` must list the app's managed file and then its custom file, once each, because the later file wins.
    Missing, duplicate or extra entries, another app's file, other spellings of a path, globs, unknown refs and
    `ignoreMissingValueFiles: true` are errors. Each wrong entry is reported once.


    For a duplicate, Argo CD 3.2 uses the last position and 3.4 the first. A glob is a missing file in 3.2, and later
    versions sort custom before managed. With `ignoreMissingValueFiles`, a missing file deploys the chart's defaults.


    In `spec.sources`, a mistyped ref such as `$value/` makes rendering fail. In `spec.source`, it expands to nothing,
    and the path is resolved from the root of the chart's repo.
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
    A custom value, or the edit of a manifest, gives an object a field that its kind lacks. The API server drops the
    field, so it has no effect. With server-side apply or a server-side diff, as in the platform's apps, the sync fails
    instead. The finding is then an error.
  fix: >-
    Check the field's spelling and indentation; `kubectl explain` lists the fields. The known fields are those of
    Kubernetes 1.37 and of the repo's CRDs. If your cluster has newer ones, lower the rule's severity in `.apl.yaml`.
  example: |-
    resources:
      limit:   # the field is limits
        memory: 1Gi

- id: values-parse
  severity: error, warning
  class: futile, notice
  meaning: values cannot be read as written
  cause: >-
    Errors: invalid YAML or UTF-8, a list or scalar instead of a map, a null key, keys that differ only in type (`8080`
    and `"8080"`; Helm picks either), excessive alias expansion, more than 128 levels of nesting, or a Helm parameter
    that cannot be applied to the values. Argo CD cannot render an app with unreadable values, so it gets no further changes.


    An encrypted file (SOPS, git-crypt, Ansible Vault, age, PGP) is an error, because Argo CD passes the ciphertext to
    Helm. No command edits or replaces it.


    A duplicate key is an error if a value below the first is lost.


    Warnings: any other duplicate key, a second document, syntax that only Helm's
    parser accepts, a key that Helm converts (`on` to `true`, `1.10` to `1.1`), pasted non-breaking spaces or curly
    quotes in place of YAML syntax, and comments or quotes that cannot be preserved.


    Under Helm 4 a second document is merged without a warning. Managed values must be one document. The webhook denies
    the warnings too, and text that is too large for a ConfigMap.
  fix: >-
    Fix the reported line. Regenerate a managed file with `kubectl apl reconcile`. For an encrypted file, move the
    secrets to a SealedSecret or an ExternalSecret, and commit the rest in plain text.
  example: |-
    image: {repository: registry.example.com/web}
    replicas: 2
    image: {tag: "1.2"}   # replaces line 1, so repository is lost

- id: values-refused
  severity: error
  class: futile
  meaning: a custom value makes the API server refuse an object
  cause: >-
    The chart renders, but an object fails the API server's validation, so the sync fails. The app does not have this
    problem without the custom file. The finding points at the deepest key whose removal ends it. That can be a switch
    that turns on an object which is invalid for another reason.


    Commands that know the earlier values, such as `values --set`, also report a change to an immutable field.
  fix: >-
    Correct the value. To change an immutable field, add `--allow-immutable` to the edit, and replace the object. The report has
    the commands for the size of a StatefulSet's volume, and says what replacing costs for any other field. Deleting a claim or a database can
    lose its data, so back that up first.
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
    message has the template's line. If the app renders without one of the custom keys, the finding points at that key.
    Otherwise it points at the Application.


    In `schema diff` it is a warning that the upgrade was not rendered: the app fails on the old chart too, or the new
    chart lacks its subcharts.
  fix: >-
    Correct the value. `helm template` with both value files prints the whole message, which can quote values. If the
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


    The finding points at the lowest layer that fails: the Application if the chart's defaults fail alone, then the
    managed file, then the custom file. A missing key is reported at the null that removes it or the map that lacks it,
    a global at the value that wins, and an alias or merge key at its definition. For `oneOf` and `anyOf`, the closest
    branch is shown. At most 100 violations are reported per app.
  fix: >-
    Correct the value. Override a wrong managed value in `values.custom.yaml` until the platform fixes it. If the schema
    itself is wrong, set `helm.skipSchemaValidation` in the Application; `validate` then reports `schema-unchecked`.
  example: |-
    autoscaling:
      maxReplicas: many   # must be an integer

- id: values-secret
  severity: error, warning, info
  class: leak, notice
  meaning: secret in a value file
  cause: >-
    A value file has a plaintext secret in a value, a comment or text that Helm ignores. Anyone who can read the repo
    can read the secret, and it stays in git history. The finding names the `secret-*` rule that matched, and never
    shows the value.


    A well-known default is a warning. A placeholder or an accepted secret is an info. YAML tags, `%` directives and
    anchor names are not searched.
  fix: >-
    Use a reference such as `existingSecret` or `valueFrom.secretKeyRef`, and rotate the secret. If the value may be in
    git, accept it in `.apl.yaml`.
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
    apl-webhook would refuse the object (error), or accept it and ignore a field (warning). An Operation's target is checked
    where the repo has it; permissions and the chart's schema are checked only at admission.
  fix: Correct the field that the finding names.
  example: |-
    metadata:
      annotations:
        ops.vworkspace.io/runcommand: job   # on the target of a RunCommand
