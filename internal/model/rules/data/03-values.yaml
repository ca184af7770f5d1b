topic: Values
rules:
- id: introduced-keys
  severity: error
  class: harm
  meaning: managed values add keys that are not live
  cause: >-
    The values that helmfile computes have keys that the live Application does not set. Migrating the app would change
    what runs.
  fix: >-
    Review the keys. Accept them with `--accept-introduced=APP,...`, or use `--exact` to pin today's values in the
    custom values file.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --accept-introduced=shop/web

- id: introduced-inexpressible
  severity: error
  class: harm
  meaning: no override can undo an introduced key
  cause: >-
    `--exact` undoes each key that the managed values add by pinning the live value in the custom values file. Pinning
    is not possible for this key, usually because the chart has no default to pin.
  fix: Review the keys, and accept them for this app with `--accept-introduced=APP`.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --accept-introduced=shop/web

- id: introduced-effects
  severity: warning
  class: notice
  meaning: introduced keys can change other values
  cause: >-
    An accepted key is a subchart condition or tag, a global, or an imported value, so it changes more than its own
    path. The rule also applies if the chart is not available with `--offline`, so that the effect could not be checked.
  fix: Review the listed paths. If the chart was unavailable, pass `--charts DIR`.
  example: |-
    # values.managed.yaml: this key enables a whole subchart
    redis:
      enabled: true

- id: managed-missing
  severity: error
  class: unchecked
  meaning: managed values not found
  cause: The `--managed` directory has no values file for the release.
  fix: >-
    Check that `--managed` is the output of `helmfile write-values` for this platform, or let `--helmfile DIR` compute
    the values.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --dry-run

- id: managed-unreadable
  severity: error
  class: unchecked
  meaning: cannot read the managed values
  cause: >-
    The file exists, but is empty, too large, not a regular file or cannot be opened. helmfile writes `{}` for a release
    without values, so an empty file suggests a failed run. `schema publish` also reports a managed values file in the
    repository that does not parse.
  fix: >-
    Check the file's permissions, or regenerate it: with `helmfile write-values` for `--managed`, with `reconcile` for a
    file in the repository.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: no-live-values
  severity: error
  class: unchecked
  meaning: cannot determine the live values
  cause: >-
    The Application has no inline values and is not Synced. Its cluster also has no deployed Helm release to read the
    values from.
  fix: Set the values on the Application. If the app has no values, set an empty map.
  example: |-
    helm:
      values: "{}"

- id: recording-masked
  severity: error
  class: unchecked
  meaning: the recording masks a secret of the app
  cause: >-
    `kubectl apl record` replaced a secret with a mask. The app is blocked so that the mask never replaces the real
    value.
  fix: >-
    Read from the cluster, or record again with `--with-secrets`. For a rollback, use the backup that `migrate` wrote.
  example: |-
    kubectl apl record ./recording --with-secrets

- id: helm-release
  severity: warning
  class: notice
  meaning: live values were taken from a Helm release
  cause: >-
    The Application has no inline values, so the values of its Helm release are used. These values can be stale if the
    release uses a different chart or version than Argo CD, or if a newer revision failed.
  fix: Check that the release's values match what runs.
  example: |-
    helm history web -n shop
    helm get values web -n shop

- id: values-unproven
  severity: error
  class: unchecked
  meaning: cannot compute the values that templates receive
  cause: >-
    Helm failed to coalesce the values with the chart's defaults, or a subchart could not be fetched, so the effect of
    the introduced keys cannot be verified.
  fix: Fix the problem that Helm reports, in the chart or in the values.
  example: |-
    # redis is a subchart, so its values must be a map
    redis: false

- id: proof-differs
  severity: error, warning
  class: harm, notice
  meaning: rendered manifests would change
  cause: >-
    With `--verify=manifests`, the chart renders different resources from the new values files than from the live
    values. The finding is a warning if you accepted introduced keys for the app.
  fix: Review the differences, then fix the custom values file in the repository or the chart.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core \
      --verify=manifests --dry-run -o wide

- id: proof-missing
  severity: error
  class: unchecked
  meaning: cannot verify that manifests stay the same
  cause: >-
    With `--verify=manifests`, the chart failed to render, or rendered nothing on one side of the comparison. An app
    with an integer in `helm.parameters` is always rendered, even with `--verify=values`.
  fix: >-
    Fix the render error. Alternatively, use `--verify=values` to compare only the values, or `--verify=none` to skip
    the comparison.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core --verify=values

- id: crd-breaking
  severity: error, warning
  class: harm, notice
  meaning: breaking change to a CustomResourceDefinition
  cause: >-
    A CustomResourceDefinition would lose a served version, change its storage version or be removed. The finding is an
    error in `schema diff` and in `migrate --verify=manifests`, even if you accepted the keys that cause it. The finding
    is a warning in `diff --manifests`, and in `schema diff` for a disabled subchart.
  fix: Migrate the stored resources to a version that remains, or do not make the change.
  example: |-
    kubectl get crd widgets.example.com -o jsonpath='{.status.storedVersions}'

- id: helm-setting
  severity: warning, info
  class: notice
  meaning: the Helm version of Argo CD is not set in .apl.yaml
  cause: >-
    Commands that run without a cluster read the Helm version from `.apl.yaml`. If the file does not set a version, they
    use the Helm version of the Argo CD in the platform's charts. If that version is unknown too, they use Helm 4.


    If these commands would use Helm 3 but the cluster uses Helm 4, `migrate` adds `helm: 4` to `.apl.yaml` in its
    commit and reports a note. `migrate` warns instead if `.apl.yaml` has another value or uncommitted changes, or if no
    app is migrated. `migrate` also warns if the commands would use Helm 4 but the cluster uses Helm 3.
  fix: Write the version of Helm or of Argo CD in `.apl.yaml`, and commit it.
  example: |-
    helm: 4

- id: helm-nulls
  severity: warning
  class: notice
  meaning: the cluster's Helm version treats nulls differently
  cause: >-
    Argo CD and this plugin use different Helm versions, which treat some nulls differently. Only apps with a null in
    their values are affected, and only if they have introduced keys or were verified by rendering. If `--helm` differs
    from the major version that Argo CD uses, nulls in the chart's defaults also matter.


    Without introduced keys, the migrated values equal the live ones, including nulls.
  fix: Render the listed apps with Argo CD's Helm version, and compare the result with what runs.
  example: |-
    helm template web charts/web -f values.managed.yaml -f values.custom.yaml

- id: values-write
  severity: error
  class: harm
  meaning: values would change when written to a file
  cause: >-
    Each generated values file is parsed again and compared with its input. The reported file did not match its input.
  fix: Simplify the YAML of the live values. For managed values, run `helmfile write-values` again.
  example: |-
    kubectl edit applications.argoproj.io shop-web -n argocd

- id: values-rewritten
  severity: warning
  class: notice
  meaning: comments and formatting of live values are lost
  cause: >-
    The custom values file could not keep the original text of the live values. The values themselves are unchanged.
  fix: Copy any comments that you need into `values.custom.yaml`.
  example: |-
    kubectl get applications.argoproj.io shop-web -n argocd \
      -o jsonpath='{.spec.source.helm.values}'

- id: override-dotted-key
  severity: error
  class: futile
  meaning: the dots in a key name are not escaped
  cause: >-
    In a path, a dot separates nested keys. The app has a key with dots in its name, and the path as written would not
    change that key.
  fix: Escape each dot in the key as `\.` and put the argument in single quotes, or put the key in brackets.
  example: |-
    kubectl apl values argocd --set 'configs.cm.timeout\.reconciliation=60s'

- id: override-go-map
  severity: warning
  class: futile
  meaning: a template prints a new map as text
  cause: The template expects a plain value, so the object gets the map in Go's text format, such as `map[level:debug]`.
  fix: Set a plain value. If the key has dots, quote it in a values file, or write each dot as `\.` in `--set`.
  example: |-
    kubectl apl values shop/web --set 'config.log\.format=json'

- id: value-emptied
  severity: warning
  class: futile
  meaning: a template writes an empty value for a removed key
  cause: >-
    The change deletes a key or sets it to null, and the template still prints it. A field of an object becomes empty, or an argument
    or a line of a configuration file loses its value, as in `--workers=`.
  fix: Give the key another value. If you want the empty value, set the key to `""`.
  example: |-
    workers: null   # the template prints --workers={{ .Values.workers }}

- id: override-null
  severity: error, warning
  class: futile, notice
  meaning: an edit puts a null into an object
  cause: >-
    In Helm, a null removes a key only if the key is one of the chart's defaults. For any other key, the templates
    receive the null. The API server then stores, for example, an empty label or a limit of 0, and the finding is a
    warning. The finding is an error if a template writes an empty value for a key that you removed with `--remove`.
  fix: Use `--remove` instead of a null. If the chart needs the key, give it another value.
  example: |-
    kubectl apl values shop/web --remove resources.limits.cpu --write

- id: override-copies
  severity: warning, info
  class: notice
  meaning: an edit copies a value, which gets no more updates
  cause: >-
    If you set a whole list or multi-line string, your value replaces the platform's value. Later changes by the
    platform then have no effect. An edit of one of the chart's defaults always copies the whole value. After
    `--rename`, the finding is a warning if the old key followed the platform.
  fix: >-
    Add `--follow`. To change a list, you can also use `--append`, `--remove`, or a path that selects an item, such as
    `env[name=LEVEL]`.
  example: |-
    kubectl apl values shop/web --set 'env[name=LEVEL].value=debug'

- id: apply-overwrites
  severity: warning
  class: harm
  meaning: your file may be older than what is in git
  cause: >-
    The file passed to `apply -f` does not match what the app currently renders. The digest of an object is different or
    missing, or the object was rendered from another app. Applying the file can revert a later change.
  fix: >-
    Render the app again, and make your change in the new output without removing its comments. To overwrite the object
    anyway, confirm the prompt.
  example: |-
    kubectl apl render wiki > objects.yaml

- id: undo-overwrites
  severity: warning
  class: harm
  meaning: this undo also reverts a later change
  cause: >-
    A later commit changed a value or a line that `undo` would revert, so the later change would be lost too. If a
    person made the later commit, `undo` writes nothing, even with `--yes`. If the later commit is an App Platform
    update, `undo` prompts for confirmation.
  fix: >-
    Revert the later commit first. Alternatively, set the value that you want with `kubectl apl values APP --set` or
    `kubectl apl set`.
  example: |-
    kubectl apl history wiki
