topic: Chart upgrades
rules:
- id: chart-key-gone
  severity: error, warning
  class: futile
  meaning: the new chart no longer has this key
  cause: The key is in the old chart only. The finding is an error if the new schema rejects it.
  fix: Find the files that set it, and remove or rename it there.
  example: |-
    kubectl apl schema diff old/charts/web new/charts/web --repo .

- id: chart-key-narrowed
  severity: error
  class: futile
  meaning: the new schema may accept fewer values
  cause: The key's constraints are stricter, or changed in a way that cannot be compared.
  fix: Pass `--repo` to check the files that set it.
  example: |-
    "replicas": {"type": "integer"}                 # old
    "replicas": {"type": "integer", "minimum": 2}   # new

- id: chart-refuses-itself
  severity: error
  class: futile
  meaning: the new chart's defaults fail its own schema
  cause: The chart cannot be installed unless your values replace the invalid or missing default.
  fix: Set the value in the custom values file, or report it to the chart's maintainers.
  example: |-
    helm lint new/charts/web

- id: chart-kube-version
  severity: error, warning
  class: futile, notice
  meaning: the new chart drops Kubernetes versions
  cause: >-
    The new chart's `kubeVersion` excludes versions that the old chart allowed. The finding is an error if it excludes
    `--kube-version`.
  fix: Upgrade Kubernetes first if your version is affected.
  example: |-
    kubeVersion: ">=1.29.0"   # old Chart.yaml
    kubeVersion: ">=1.33.0"   # new Chart.yaml

- id: chart-crd-unread
  severity: error
  class: unchecked
  meaning: cannot compare the chart's CRDs
  cause: A file in `crds/` cannot be read or compared, so the effect on its resources is unknown.
  fix: Fix the file in the chart, or compare the definitions by hand.
  example: |-
    diff -ru old/charts/web/crds new/charts/web/crds

- id: subchart-off
  severity: error
  class: harm
  meaning: a subchart is removed or disabled
  cause: >-
    The subchart was enabled, and the new chart drops it or disables it by default. A sync with pruning deletes all of
    its resources.
  fix: Enable it in the custom values file, or back up its data before the upgrade.
  example: |-
    postgresql:
      enabled: true

- id: chart-nothing-compared
  severity: error
  class: unchecked
  meaning: the charts have nothing to compare
  cause: Neither chart has a schema, default values or CRDs, so an empty diff proves nothing.
  fix: Check that both arguments are the right charts, with all their files.
  example: |-
    helm show values new/charts/web

- id: custom-breaks
  severity: error
  class: futile
  meaning: the new chart rejects the app's values
  cause: A custom value that was valid fails in the new chart's schema or templates, or a newly required value is missing.
  fix: Update the custom values file before you upgrade the chart.
  example: |-
    replicas: 1   # the new schema requires at least 2

- id: managed-breaks
  severity: error, warning
  class: futile, notice
  meaning: the new chart rejects a managed value
  cause: >-
    The managed values file was computed for the old chart. The finding is an error if a template fails on the value.
  fix: Run `reconcile` with the new platform version to regenerate it.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: upgrade-loses-data
  severity: error
  class: harm
  meaning: an upgrade ignores an override, and would delete data
  cause: >-
    The new chart does not read a key of the custom values file, and therefore no longer renders an object that holds
    data, such as a PVC. The app prunes automatically, so `reconcile` and the controller keep it on its old chart and
    values.
  fix: >-
    Add the new key that replaces the old one. Keep the old key until the upgrade is deployed, because the old chart
    needs it. If you do not need the data, remove the override.
  example: |-
    persistence: {enabled: true}   # only the old chart reads this
    storage: {enabled: true}       # add this for the new chart

- id: custom-retyped
  severity: warning
  class: notice
  meaning: the default for an override changes type
  cause: >-
    Your value has the type of the old default. The new default has another type, and no schema says which is valid.
  fix: Check how the new chart uses the value, and convert it if needed.
  example: |-
    image: web:1.2   # the new chart expects {repository: web, tag: "1.2"}

- id: null-without-effect
  severity: warning
  class: notice
  meaning: a null no longer removes a default
  cause: The new chart has no default for this key, so its templates receive the null itself.
  fix: Remove the key.
  example: |-
    securityContext:
      runAsUser: null   # the new chart has no runAsUser

- id: custom-takes-effect
  severity: info
  class: notice
  meaning: an unused override starts to take effect
  cause: The new chart defines this key, and the old one neither defines nor reads it.
  fix: Check that you still want the value.
  example: |-
    networkPolicy:
      enabled: true   # only the new chart has this key

- id: custom-unknown
  severity: info
  class: notice
  meaning: neither chart defines this key
  cause: Neither chart has the key in its defaults or schema, and removing it changes no rendered object.
  fix: Correct or remove it. It may be a typo or a leftover.
  example: |-
    replcas: 3   # should be replicas

- id: custom-droppable
  severity: info
  class: notice
  meaning: an override equals the new default
  cause: The new chart has the same value as its default.
  fix: Remove the override, unless you want to pin the value.
  example: |-
    replicas: 2   # the default changes from 1 to 2

- id: application-unread
  severity: error
  class: unchecked
  meaning: cannot read an Application file
  cause: It is unknown whether this app uses the chart, so its values were not checked.
  fix: Fix the file. `validate` shows what is wrong.
  example: |-
    kubectl apl validate --skip-charts
