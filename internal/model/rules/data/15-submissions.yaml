topic: Submissions
rules:
- id: submission
  severity: error, warning
  class: futile, notice
  meaning: the submission is invalid or cannot take effect
  cause: >-
    The ConfigMap must be in namespace `apl-submissions`, have the `apl.io/values` label and the `apl.io/app`
    annotation, and hold only the key `values.custom.yaml`. The app must have a matching Application, and be neither a
    team app nor excluded in `.apl.yaml`.


    The submitter must be allowed to patch that Application, and match `apl.io/submitted-by`. If the app is not migrated
    yet, the finding is a warning.
  fix: Use `kubectl apl submit`, which builds a valid ConfigMap. Check the app's name and your permissions.
  example: |-
    kubectl auth can-i patch applications.argoproj.io/shop-web -n argocd
    kubectl apl submit shop/web -f values.custom.yaml --dry-run=server

- id: submission-verdict
  severity: error, warning
  class: futile, notice
  meaning: message from the webhook
  cause: The webhook returned a denial or a warning without a rule ID, and `submit` shows that message unchanged.
  fix: Follow the message, then test the submission with a server-side dry run.
  example: |-
    kubectl apl submit shop/web -f values.custom.yaml --dry-run=server

- id: submission-conflict
  severity: error
  class: harm
  meaning: the submission could overwrite changes in git
  cause: >-
    The custom values file changed after the submitter saw it, or the submission does not record which version it is
    based on.
  fix: >-
    Read the current file with `submit --current`, redo the change in it, and submit that. If the submission does not
    record a version, a maintainer can review the difference and run `collect --accept-unseen=APP`.
  example: |-
    kubectl apl submit shop/web --current > current.yaml
    kubectl apl submit shop/web -f current.yaml --wait

- id: submission-unwritable
  severity: error
  class: futile
  meaning: cannot write the custom file
  cause: The file has uncommitted changes in the clone, or git would alter the text when storing it.
  fix: Commit or discard the changes, or check the file's git attributes. Then collect again.
  example: |-
    git status env/values/shop/web
    git check-attr -a env/values/shop/web/values.custom.yaml

- id: submission-twice
  severity: error
  class: harm
  meaning: conflicting submissions for one app
  cause: Several ConfigMaps submit different values for the app.
  fix: Keep one ConfigMap and delete the others.
  example: |-
    kubectl get configmaps -n apl-submissions

- id: submission-excluded
  severity: error
  class: futile
  meaning: the app is excluded in .apl.yaml
  cause: >-
    `collect` does not write files of an excluded app.
  fix: Remove the exclusion, or withdraw the submission by deleting its ConfigMap.
  example: |-
    exclude:
    - app: shop/web
      reason: managed by hand

- id: submission-not-moved
  severity: error
  class: futile
  meaning: the app has no custom file in git
  cause: The app is not migrated yet, or HEAD is older than its migration.
  fix: Update the clone, or migrate the app.
  example: |-
    git pull
    kubectl apl migrate shop/web --helmfile ../apl-core

- id: submission-no-app
  severity: error
  class: futile
  meaning: the app has no Application in the cluster
  cause: The values cannot be validated without the Application, because the Application specifies the chart.
  fix: Check `--context`. If the app was removed, delete the submission's ConfigMap.
  example: |-
    kubectl apl collect --context production

- id: submission-changed
  severity: error, warning
  class: harm, notice
  meaning: the submission changed during collection
  cause: >-
    The submission was updated or withdrawn after `collect` read it. The finding is an error if the submission changed
    while `submit --wait` was waiting.
  fix: >-
    Run `collect` again to pick up the newer version. If you submitted the values, check the file with `submit
    --current`.
  example: |-
    kubectl apl collect

- id: schema-broken
  severity: warning
  class: notice
  meaning: a published chart's schema does not compile
  cause: >-
    `schema publish` publishes the chart, but the webhook cannot validate values against this schema. The webhook's
    `--unevaluable` flag determines whether the values are denied.
  fix: Report the error to the chart's maintainers, and publish again once it is fixed.
  example: |-
    "replicas": {"type": "int"}   # must be "integer"

- id: chart-not-publishable
  severity: error
  class: futile
  meaning: cannot publish the chart to the webhook
  cause: >-
    `schema publish` cannot pack the chart's schemas and defaults into ConfigMaps, usually because they exceed a size or
    nesting limit. A copy published earlier is kept.
  fix: Make the chart smaller, or check this app with `validate` in CI instead.
  example: |-
    kubectl apl validate env/values/shop/web --charts ../apl-core
