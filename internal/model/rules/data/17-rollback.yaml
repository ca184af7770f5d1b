topic: Rollback
rules:
- id: rollback-gone
  severity: error
  class: futile
  meaning: the Application no longer exists
  cause: >-
    `rollback` restores Applications in place, to keep their uid and history. It does not create them.
  fix: Find out who deleted it. To recreate it, apply its document from the backup.
  example: |-
    kubectl apply -f shop-web-from-backup.yaml

- id: rollback-deleting
  severity: error
  class: futile
  meaning: the Application is being deleted
  cause: It has a `metadata.deletionTimestamp`, so a rollback would not last.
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
  cause: That Application could undo the rollback.
  fix: If it is your root app, name it with `--root-app`.
  example: |-
    kubectl apl rollback -f backup.yaml --root-app platform-apps

- id: rollback-changed
  severity: error, warning
  class: harm, notice
  meaning: the live Application changed after migration
  cause: >-
    It matches neither the backup nor the migrated version, so a rollback would lose the changes. Without a backup,
    `spec.sources` has another chart repository, path or Helm option than `spec.source`. With `--force` this is a warning.
  fix: Copy the changes you need into the backup, then pass `--force`.
  example: |-
    kubectl apl rollback shop/web -f backup.yaml --force --dry-run=server

- id: rollback-files-changed
  severity: error, warning
  class: harm, notice
  meaning: rollback could lose changes made in git
  cause: >-
    The app's files changed after migration, or the backup cannot show whether they did. With `--force` this is a
    warning.
  fix: Review their history, copy what you need into the backup's inline values, then pass `--force`.
  example: |-
    git log -p env/values/shop/web

- id: rollback-root-app
  severity: error
  class: futile
  meaning: the root app could undo the rollback
  cause: >-
    Without `--push`: it auto-syncs and still has this app's file, or it is being synced or deleted. With `--push`: it
    would prune an Application that lacks `Prune=false,Delete=false`, or it still finds the Application after the push.
  fix: >-
    Pass `--push`, which removes the files from git first. Restore a missing protection in the Application's file.
  example: |-
    kubectl apl rollback --push

- id: rollback-operator
  severity: error, warning
  class: futile, notice
  meaning: apl-operator could undo the rollback
  cause: >-
    The operator is running, or its state is unknown. It turns the root app's auto-sync back on about every five
    minutes. With `--accept-operator` this is a warning.
  fix: Pass `--push`, which needs no pause, or pause the operator.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: rollback-recreated
  severity: error, warning
  class: harm, notice
  meaning: the Application's uid differs from the backup
  cause: >-
    The backup is from another cluster, or the Application was deleted and recreated. With `--force` this is a warning.
  fix: Check `--context`. If the Application was recreated, pass `--force`.
  example: |-
    kubectl apl rollback -f backup.yaml --context production

- id: rollback-chart
  severity: error, warning
  class: harm, notice
  meaning: the rollback would change the chart's revision
  cause: >-
    The backup or `spec.source` names another revision than the one that runs. An older chart may not read the data of a
    newer one, so that is an error, as is a branch or commit that cannot be compared. A newer revision is a warning.
  fix: >-
    Leave out `-f` to keep the version that apl-operator wrote last. To downgrade on purpose, name the app in
    `--allow-downgrade`; `--force` does not apply.
  example: |-
    kubectl apl rollback shop/web -f backup.yaml --push --force --allow-downgrade=shop/web

- id: rollback-values
  severity: warning
  class: notice
  meaning: the rollback changes or deletes values of an app
  cause: >-
    The inline values lack what the custom file sets, or differ from the managed file. The finding names the keys, or
    says why they cannot be compared. For an app that is inline or disabled, it names every key of the custom file.
  fix: >-
    Set the custom values that you need as raw values in the console, and wait for the operator's round. A database or an
    `-artifacts` release gets no raw values. Use the platform's own settings, such as `size` in `env/databases`, or leave it in git.
    A raw value cannot remove a key, so only an app in git keeps a removed key away.
  example: |-
    git show HEAD:env/values/shop/web/values.custom.yaml

- id: rollback-source
  severity: error, warning
  class: harm, notice
  meaning: spec.source is missing, or may be out of date
  cause: >-
    Without a backup, an app goes back to the `spec.source` that apl-operator keeps writing. It was removed, or the
    operator is not seen running and git has other managed values. With `--force` the second is a warning.
  fix: Resume the operator and wait for a round, or pass a backup as `-f`.
  example: |-
    kubectl scale deployment apl-operator -n apl-operator --replicas=1
