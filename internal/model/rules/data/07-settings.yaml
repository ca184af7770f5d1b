topic: Settings
rules:
- id: settings-envelope
  severity: error, warning
  class: futile, notice
  meaning: unexpected structure in an env/apps file
  cause: >-
    The file must have kind `AplApp`, a valid name, a map as `spec` and no unknown top-level keys. Metadata other than
    the name is a warning, because it is not copied to `apps.yaml`.
  fix: Correct the file, or move it out of `env/apps`.
  example: |-
    kind: AplApp
    metadata: {name: harbor}
    spec: {enabled: true}

- id: settings-name
  severity: error
  class: futile
  meaning: app name does not match its file name
  cause: In `env/apps`, `metadata.name` must equal the file name without its extension.
  fix: Rename the file or the app.
  example: |-
    # env/apps/harbor.yaml
    metadata:
      name: registry   # should be harbor

- id: settings-twice
  severity: error
  class: futile
  meaning: two settings files define the same app
  cause: >-
    `apps.yaml` has one entry per app, so one file's settings would be lost.
  fix: Merge the files and keep one.
  example: |-
    git rm env/apps/harbor-copy.yaml

- id: settings-file
  severity: error, warning
  class: futile, notice
  meaning: the platform ignores this settings file
  cause: >-
    The platform reads only `.yaml` files directly in `env/apps`. A `.yml` file is an error, and a file in a
    subdirectory is a warning.
  fix: Rename or move the file if its settings should take effect. Otherwise remove it.
  example: |-
    git mv env/apps/harbor.yml env/apps/harbor.yaml

- id: settings-secret-file
  severity: error
  class: leak
  meaning: secrets file in env/apps
  cause: Files named `secrets.*` or `*.dec` cannot be merged into `apps.yaml`, which holds no secrets.
  fix: Move the secrets to SealedSecrets or ExternalSecrets, then remove the file.
  example: |-
    env/apps/secrets.harbor.yaml

- id: settings-flag
  severity: error
  class: futile
  meaning: install flag is not a boolean
  cause: A flag that decides what the platform installs is neither `true` nor `false`.
  fix: Write `true` or `false` without quotes.
  example: |-
    spec:
      enabled: "false"   # a string: remove the quotes

- id: settings-unknown-app
  severity: warning
  class: notice
  meaning: no release uses this app's settings
  cause: The app may be misspelled or no longer part of the platform. Its settings are still copied to `apps.yaml`.
  fix: Remove the file if the app no longer exists.
  example: |-
    git rm env/apps/old-app.yaml

- id: settings-raw
  severity: error, warning, info
  class: harm, notice
  meaning: override from _rawValues is not in the custom file
  cause: >-
    `apps.yaml` has no `_rawValues`; overrides belong in the custom values file. The finding is an error if the override
    is only in the managed values file, where an update would drop it. The finding is a warning if the release is
    unknown or not migrated, and a note if the values files set a different value.
  fix: Migrate the release, or copy the override to its `values.custom.yaml`.
  example: |-
    # env/apps/harbor.yaml
    spec:
      _rawValues:
        core: {replicas: 2}   # copy this to values.custom.yaml

- id: settings-comments
  severity: info
  class: notice
  meaning: some comments are not copied to apps.yaml
  cause: The comments belong to parts of the file that `apps.yaml` omits.
  fix: Add any that you need to `apps.yaml` by hand.
  example: |-
    spec:
      _rawValues:
        replicas: 2   # this comment is dropped with _rawValues

- id: settings-conflict
  severity: error
  class: harm
  meaning: apps.yaml conflicts with env/apps
  cause: >-
    `apps.yaml` and `env/apps` differ, and either both were edited or it is unknown which is newer. The rule also
    applies if an app in `apps.yaml` no longer has a file in `env/apps`.
  fix: >-
    Make them agree, or choose one: `--prefer=apps-yaml` keeps `apps.yaml`, and `--prefer=env-apps` regenerates it.
  example: |-
    kubectl apl settings migrate --prefer=env-apps --dry-run

- id: settings-remove
  severity: error
  class: harm
  meaning: the platform may still need env/apps
  cause: >-
    A platform version that reads only `env/apps` falls back to its defaults if that directory is removed. The defaults
    disable most apps, and apl-operator deletes them.
  fix: >-
    Drop `--remove-env-apps`. Add `--platform-reads-apps-yaml` only if the release notes confirm that your version reads
    `apps.yaml`.
  example: |-
    kubectl apl settings migrate

- id: settings-left
  severity: warning
  class: notice
  meaning: a file remains in env/apps
  cause: >-
    `--remove-env-apps` removes only app settings, and this file is something else.
  fix: Move or remove it by hand.
  example: |-
    git ls-files env/apps
