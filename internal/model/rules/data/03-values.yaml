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
    custom file.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --accept-introduced=shop/web

- id: introduced-inexpressible
  severity: error
  class: harm
  meaning: no override can undo an introduced key
  cause: >-
    `--exact` undoes each key that the managed values add by pinning the live value in the custom file. That is not
    possible here, usually because the chart has no default to pin.
  fix: Review the keys, and accept them for this app with `--accept-introduced=APP`.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --accept-introduced=shop/web

- id: introduced-effects
  severity: warning
  class: notice
  meaning: introduced keys can change other values
  cause: >-
    An accepted key is a subchart condition or tag, a global, or an imported value, so it changes more than its own
    path. The rule also applies when this could not be checked because the chart is unavailable under `--offline`.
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
    without values, so an empty file suggests a failed run. `schema publish` also reports a managed file in the repo
    that does not parse.
  fix: >-
    Check the file's permissions, or regenerate it: with `helmfile write-values` for `--managed`, with `reconcile` for a
    file in the repo.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: no-live-values
  severity: error
  class: unchecked
  meaning: cannot determine the live values
  cause: >-
    The Application has no inline values and is not Synced, and no deployed Helm release in its cluster can supply them.
  fix: Set the values on the Application. If it has none, say so with an empty map.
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
    The Application has no inline values, so those of its Helm release are used. They can be stale if the release has a
    different chart or version than Argo CD renders, or if a newer revision failed.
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
  fix: Fix what Helm's error names, in the chart or in the values.
  example: |-
    # redis is a subchart, so its values must be a map
    redis: false

- id: proof-differs
  severity: error, warning
  class: harm, notice
  meaning: rendered manifests would change
  cause: >-
    With `--verify=manifests`, the chart renders different resources from the new value files than from the live values.
    This is a warning if you accepted introduced keys for the app.
  fix: Review the differences, then fix the custom file in the repo or the chart.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core \
      --verify=manifests --dry-run -o wide

- id: proof-missing
  severity: error
  class: unchecked
  meaning: cannot verify that manifests stay the same
  cause: >-
    With `--verify=manifests`, the chart failed to render, or rendered nothing on one side of the comparison. An app with
    an integer in `helm.parameters` is also rendered with `--verify=values`.
  fix: Fix the render error. Otherwise compare only the values with `--verify=values`, or nothing with `--verify=none`.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core --verify=values

- id: crd-breaking
  severity: error, warning
  class: harm, notice
  meaning: breaking change to a CustomResourceDefinition
  cause: >-
    A CustomResourceDefinition would lose a served version, change its storage version or be removed. This is an error
    in `schema diff` and in `migrate --verify=manifests`, even if you accepted the keys that cause it. It is a warning
    in `diff --manifests`, and in `schema diff` for a disabled subchart.
  fix: Migrate the stored resources to a version that remains, or do not make the change.
  example: |-
    kubectl get crd widgets.example.com -o jsonpath='{.status.storedVersions}'

- id: helm-setting
  severity: warning, info
  class: notice
  meaning: the repo does not name the Helm that Argo CD runs
  cause: >-
    A command that reads no cluster takes the Helm version from `.apl.yaml`, or from the Argo CD that comes with the platform's
    charts, or else uses Helm 4. If that gives Helm 3 and the cluster has Helm 4, `migrate` adds `helm: 4` to its commit (note).
    It only warns if the file has another value or uncommitted changes, if nothing moves, or if only the cluster has Helm 3.
  fix: Write the version of Helm or of Argo CD in `.apl.yaml`, and commit it.
  example: |-
    helm: 4

- id: helm-nulls
  severity: warning
  class: notice
  meaning: the cluster's Helm version treats nulls differently
  cause: >-
    Argo CD and this tool use different Helm versions, which treat some nulls differently. An app can be affected if its
    values have a null, and it has introduced keys or was verified by rendering. If `--helm` names another major version than
    Argo CD's, nulls in chart defaults matter too.


    Without introduced keys, the migrated values equal the live ones, including nulls.
  fix: Render the listed apps with Argo CD's Helm version, and compare the result with what runs.
  example: |-
    helm template web charts/web -f values.managed.yaml -f values.custom.yaml

- id: values-write
  severity: error
  class: harm
  meaning: values would change when written to a file
  cause: Each generated value file is parsed again and compared with its input. This one did not match.
  fix: Simplify the YAML of the live values. For managed values, run `helmfile write-values` again.
  example: |-
    kubectl edit applications.argoproj.io shop-web -n argocd

- id: values-rewritten
  severity: warning
  class: notice
  meaning: comments and formatting of live values are lost
  cause: The custom file could not keep the original text of the live values. The values themselves are unchanged.
  fix: Copy any comments that you need into `values.custom.yaml`.
  example: |-
    kubectl get applications.argoproj.io shop-web -n argocd \
      -o jsonpath='{.spec.source.helm.values}'

- id: override-dotted-key
  severity: error
  class: futile
  meaning: a path spells a key with dots as several keys
  cause: A dot in a path begins a new map. The app has a key with those dots in its name, which would keep its value.
  fix: Write each dot of the key as `\.`, in single quotes, or put the key in brackets.
  example: |-
    kubectl apl values argocd --set 'configs.cm.timeout\.reconciliation=60s'

- id: override-go-map
  severity: warning
  class: futile
  meaning: a template prints a new map as text
  cause: The template expects a plain value, so the object gets Go's form of the map, such as `map[level:debug]`.
  fix: Set a plain value. If the key has dots, quote it in a value file, or write each dot as `\.` in `--set`.
  example: |-
    kubectl apl values shop/web --set 'config.log\.format=json'

- id: value-emptied
  severity: warning
  class: futile
  meaning: a template writes an empty value for a key that is gone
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
    Helm's null removes only a default of the chart. Over any other key, the templates see it, and the API server stores an
    empty label, or 0 as a limit. That is a warning. It is an error if a template writes an empty value for a key that `--remove` takes away.
  fix: Use `--remove` in place of the null. If the chart needs the key, give it another value.
  example: |-
    kubectl apl values shop/web --remove resources.limits.cpu --write

- id: override-copies
  severity: warning, info
  class: notice
  meaning: an edit copies a value that will not follow
  cause: >-
    A list or a text that you set as a whole replaces the platform's, so the platform's later changes of it do not arrive.
    A default of the chart is always copied. After `--rename`, it is a warning if the key followed.
  fix: Add `--follow`, or change a list with `--append`, `--remove` or a path by identity.
  example: |-
    kubectl apl values shop/web --set 'env[name=LEVEL].value=debug'

- id: apply-overwrites
  severity: warning
  class: harm
  meaning: a file is not from the app's current render
  cause: An object of `apply -f` has another digest than the app's object, has none, or comes from the render of another app. Applying it can revert a later change.
  fix: Render the app again, and make your change in that output. Keep its comments. If you mean to overwrite the object, confirm.
  example: |-
    kubectl apl render wiki > objects.yaml

- id: undo-overwrites
  severity: warning
  class: harm
  meaning: an undo would also take back a later change
  cause: A later commit has changed a value or a line that the undo takes back, so that change would be lost too. If a person has made that commit, `undo` writes nothing, also with `--yes`. It only asks if the commit is an update of App Platform.
  fix: Take the later commit back first. Or set the value that you mean, with `kubectl apl values APP --set` or `kubectl apl set`.
  example: |-
    kubectl apl history wiki
