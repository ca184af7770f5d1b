topic: Rollback
rules:
- id: rollback-gone
  severity: error
  class: futile
  meaning: the Application no longer exists
  cause: >-
    `rollback` restores Applications in place, to keep their UID and history. `rollback` does not create Applications.
  fix: Find out who deleted it. To recreate it, apply its document from the backup.
  example: |-
    kubectl apply -f shop-web-from-backup.yaml

- id: rollback-deleting
  severity: error
  class: futile
  meaning: the Application is being deleted
  cause: The Application has a `metadata.deletionTimestamp`, so a rollback would not last.
  fix: Find out who deleted it. Wait until it is gone, or remove its finalizers to keep its resources.
  example: |-
    kubectl patch applications.argoproj.io shop-web -n argocd \
      --type=merge -p '{"metadata":{"finalizers":null}}'

- id: rollback-form
  severity: error
  class: futile
  meaning: the backup has no pre-migration Application
  cause: The Application in the backup already has `spec.sources`, or has no `spec.source`.
  fix: Use the backup from the run that migrated the app.
  example: |-
    kubectl apl rollback --list

- id: rollback-owner-unknown
  severity: error
  class: unchecked
  meaning: the original owner of spec.source is unknown
  cause: >-
    `rollback` restores the field under its original field manager, but neither the backup nor the cluster records one.
  fix: Pass `--field-manager`. Use `apl-operator` for Applications that the platform created.
  example: |-
    kubectl apl rollback -f backup.yaml --field-manager=apl-operator

- id: rollback-tracked
  severity: error
  class: futile
  meaning: an Application other than the root app syncs this app
  cause: The other Application could undo the rollback.
  fix: If the other Application is your root app, pass its name with `--root-app`.
  example: |-
    kubectl apl rollback -f backup.yaml --root-app platform-apps

- id: rollback-changed
  severity: error, warning
  class: harm, notice
  meaning: the live Application changed after migration
  cause: >-
    The live Application matches neither the backup nor the migrated version, so a rollback would lose the changes. In a
    rollback without a backup, the rule applies if `spec.sources` and `spec.source` differ in chart repository, path or
    Helm options. With `--force`, the finding is a warning.
  fix: Copy the changes you need into the backup, then pass `--force`.
  example: |-
    kubectl apl rollback shop/web -f backup.yaml --force --dry-run=server

- id: rollback-files-changed
  severity: error, warning
  class: harm, notice
  meaning: rollback could lose changes made in git
  cause: >-
    The app's files changed after migration, or the backup cannot show whether they did. With `--force`, the finding is
    a warning.
  fix: Review their history, copy what you need into the backup's inline values, then pass `--force`.
  example: |-
    git log -p env/values/shop/web

- id: rollback-root-app
  severity: error
  class: futile
  meaning: the root app could undo the rollback
  cause: >-
    Without `--push`, the rule applies if the root app auto-syncs and still has this app's file. It also applies while
    the root app is being synced or deleted.


    With `--push`, the rule applies if the root app would prune an Application that does not have
    `Prune=false,Delete=false`. It also applies if the root app still finds the Application after the push.
  fix: >-
    Pass `--push`, which removes the files from git first. If `Prune=false,Delete=false` is missing, add it to the
    Application's file.
  example: |-
    kubectl apl rollback --push

- id: rollback-operator
  severity: error, warning
  class: futile, notice
  meaning: apl-operator could undo the rollback
  cause: >-
    The operator is running, or its state is unknown. The operator turns the root app's auto-sync back on about every
    five minutes. With `--accept-operator`, the finding is a warning.
  fix: Either pass `--push`, which works while the operator is running, or pause the operator.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: rollback-recreated
  severity: error, warning
  class: harm, notice
  meaning: the Application's uid differs from the backup
  cause: >-
    The backup is from another cluster, or the Application was deleted and recreated. With `--force`, the finding is a
    warning.
  fix: Check `--context`. If the Application was recreated, pass `--force`.
  example: |-
    kubectl apl rollback -f backup.yaml --context production

- id: rollback-chart
  severity: error, warning
  class: harm, notice
  meaning: the rollback would change the chart's revision
  cause: >-
    The chart revision in the backup or in `spec.source` differs from the revision that is running. An older revision is
    an error, because an older chart may be unable to read the data of a newer one. A branch or commit that cannot be
    compared is also an error. A newer revision is a warning.
  fix: >-
    Leave out `-f` to keep the version that apl-operator wrote last. To downgrade on purpose, pass
    `--allow-downgrade=APP`. `--force` does not allow a downgrade.
  example: |-
    kubectl apl rollback shop/web -f backup.yaml --push --force --allow-downgrade=shop/web

- id: rollback-values
  severity: warning
  class: notice
  meaning: the rollback changes or deletes values of an app
  cause: >-
    The inline values do not include your overrides, or differ from the managed values file. The finding names the keys,
    or says why they cannot be compared. For an app that is inline or disabled, it names every key of the custom values
    file.
  fix: >-
    Set the overrides that you need as raw values in the web console, and wait for apl-operator's next reconciliation.
    Raw values do not apply to databases or `-artifacts` releases. For those apps, use the platform's own settings, such
    as `size` in `env/databases`, or keep the app in git. A raw value cannot remove a key, so a key that you removed
    returns after the rollback.
  example: |-
    git show HEAD:env/values/shop/web/values.custom.yaml

- id: rollback-source
  severity: error, warning
  class: harm, notice
  meaning: spec.source is missing, or may be out of date
  cause: >-
    Without a backup, `rollback` returns an app to the `spec.source` that apl-operator maintains. The finding is an
    error if `spec.source` was removed. The finding is also an error if the operator does not appear to be running and
    the managed values in git differ. `--force` turns the second error into a warning.
  fix: Resume the operator and wait for its next reconciliation, or pass a backup with `-f`.
  example: |-
    kubectl scale deployment apl-operator -n apl-operator --replicas=1
