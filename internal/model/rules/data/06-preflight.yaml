topic: Preflight
rules:
- id: operator-running
  severity: error, warning, info
  class: harm, notice
  meaning: apl-operator is running
  cause: >-
    The commit moves artifacts (the objects of `-artifacts` releases) to git, and the operator reapplies their old
    Applications about every five minutes. With `--push` this is an error, or a warning if you add `--accept-operator`.
    If you migrate only apps, the operator can keep running.
  fix: Pause the operator before you push artifacts, or pass `--accept-operator`.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: operator-paused
  severity: warning, info
  class: notice
  meaning: apl-operator is paused
  cause: >-
    The operator is scaled to zero. The finding is a warning if the root app does not exist yet, because nothing will
    create it or sync what you push. `reconcile` updates no values or charts, because `spec.source` may be older than
    git. Settings that you push while the operator is paused have no effect. `status` exits with code 1 if any app is
    migrated, except after a handover of artifacts.
  fix: >-
    Resume the operator, unless you are moving artifacts. To work without the operator, run `kubectl apl bootstrap`
    after the push to create a missing root app, and run `reconcile` with `--helmfile`.
  example: |-
    kubectl scale deployment apl-operator -n apl-operator --replicas=1

- id: operator-missing
  severity: warning
  class: notice
  meaning: apl-operator not found
  cause: >-
    The cluster has no Deployment `apl-operator` in namespace `apl-operator`, so nothing creates the root app or keeps
    `spec.source` up to date.
  fix: >-
    Check that `--context` is the platform's cluster. Otherwise create the root app yourself, and run `reconcile` with
    `--helmfile`.
  example: |-
    kubectl apl bootstrap

- id: operator-unknown
  severity: error, warning
  class: unchecked, notice
  meaning: cannot tell whether apl-operator is running
  cause: >-
    The operator's state could not be read, or the input came from `-f`. Artifacts can be moved only while the operator
    is paused, so the finding is an error if `--push` would push any artifacts.
  fix: >-
    Run against the cluster with permission to read the operator. Alternatively, have someone pause it, and pass
    `--accept-operator`.
  example: |-
    kubectl get deployment apl-operator -n apl-operator

- id: argocd-version
  severity: error, warning
  class: futile, notice
  meaning: the Argo CD version is too old or unknown
  cause: >-
    Reading values from git needs `spec.sources`, added in Argo CD 2.6. An older version is an error, and an
    unrecognized one is a warning.
  fix: Check the version, and upgrade Argo CD if it is older than 2.6.
  example: |-
    argocd version --short

- id: path-overlap
  severity: error
  class: harm
  meaning: another Application syncs the same files or resources
  cause: >-
    An existing Application already syncs files that the root app or a gitops app would sync. Two Applications that own
    the same resources compete for them, and can delete them.
  fix: >-
    Narrow the other Application's `path`, `directory.recurse` or `directory.exclude`, or make it the root app with
    `--root-app`. For an `-artifacts` Application, run `kubectl apl migrate --artifacts` first.
  example: |-
    kubectl apl migrate --root-app platform-apps

- id: values-overlap
  severity: warning
  class: notice
  meaning: an Application reads values files as manifests
  cause: >-
    The Application's path includes `env/values`. A values file that contains `apiVersion`, `kind` and `metadata` would
    be applied, or would stop the sync.
  fix: Exclude the values files in that Application, or narrow its path.
  example: |-
    source:
      path: env
      directory: {recurse: true, exclude: "values/**"}

- id: project-forbids
  severity: error, warning
  class: futile, notice
  meaning: the AppProject does not allow the values repo
  cause: >-
    The project's `sourceRepos` does not permit the values repo, so its apps could not sync. The finding is a warning if
    the project may inherit the permission from another project.
  fix: Add the URL to the AppProject, or leave its apps out.
  example: |-
    spec:
      sourceRepos:
      - https://git.example.com/values.git

- id: project-windows
  severity: warning, info
  class: notice
  meaning: the AppProject has sync windows
  cause: >-
    A push is not synced while a window blocks syncs, and some Argo CD versions do not retry afterwards. The finding is
    a warning with `--push`.
  fix: Push while syncs are allowed, then check `kubectl apl status`.
  example: |-
    argocd proj windows list default

- id: app-syncing
  severity: warning
  class: notice
  meaning: the app is in the middle of a sync
  cause: >-
    Argo CD is running a sync of the app, or keeps retrying one. `--wait` does not return until that sync ends. If the
    root app has the warning `root-app-stalls`, an app that is syncing can make the root app stall.
  fix: Let the sync end before you push. If it is stuck, fix its cause or terminate it.
  example: |-
    argocd app terminate-op shop-web

- id: root-app-stalls
  severity: warning
  class: harm
  meaning: the root app can stop syncing, or has stopped
  cause: >-
    The root app combines `RespectIgnoreDifferences` with `ServerSideDiff`. Before Argo CD 3.3.12 and 3.4.4, a sync of
    the root app writes back the old status of an Application. Later comparisons and syncs of the root app then fail
    because of that status. Argo CD still shows the root app as Synced between attempts. An unknown Argo CD version is
    treated as affected.
  fix: >-
    To end a stall, run the patch that `status` prints. To prevent a stall, upgrade Argo CD, or add
    `ignoreResourceStatusField: none` to `resource.compareoptions` of ConfigMap `argocd-cm`. `migrate --push
    --fix-root-app` adds this setting before the root app is created. After the migration, run the command shown in the
    finding. That command adds an override if the `argocd/argocd` app manages the key, and patches the ConfigMap
    otherwise.
  example: |-
    configs:
      cm:
        resource.compareoptions: |
          ignoreResourceStatusField: none

- id: values-repo-unknown
  severity: warning
  class: notice
  meaning: the values repo is not registered in Argo CD
  cause: >-
    Argo CD has no repository with this URL, and no Application reads from it. An app stops syncing if its values cannot
    be fetched.
  fix: Add the repository to Argo CD, unless it is public.
  example: |-
    argocd repo add https://git.example.com/values.git --username deploy

- id: application-writer
  severity: warning, info
  class: notice
  meaning: another tool may update the Application
  cause: >-
    Argo CD Image Updater (through an annotation or an ImageUpdater resource) or Kargo updates the Application. After
    migration, the root app reverts such changes. The finding is a note if ImageUpdaters could not be listed.
  fix: Configure the tool to write to `values.custom.yaml` in git, or turn it off for this app.
  example: |-
    annotations:
      argocd-image-updater.argoproj.io/image-list: web=example.com/web

- id: operator-moved
  severity: warning
  class: notice
  meaning: a migrated apl-operator cannot upgrade itself
  cause: The operator upgrades itself by patching `spec.source`, which Argo CD ignores after migration.
  fix: >-
    Do not pass `apl-operator/apl-operator` to `migrate`. If you do migrate the operator, upgrade it in git from then
    on.
  example: |-
    # only naming the operator migrates it
    kubectl apl migrate apl-operator/apl-operator

- id: git-host-moved
  severity: warning
  class: notice
  meaning: the app that serves the values repo depends on it
  cause: >-
    The values repo is hosted on the platform's own git server or on Gitea. Gitea also depends on its database and
    cache. If one of these apps is migrated and goes down, Argo CD cannot read the app's values, and therefore cannot
    restore the app.
  fix: Do not pass the app to `migrate`. If the app is already migrated, roll it back while the git server is up.
  example: |-
    kubectl apl rollback git-server/git-server --push

- id: source-owner
  severity: warning, info
  class: notice
  meaning: a field manager may write spec.source again
  cause: >-
    The tool that owns `spec.source` can restore it after migration. What runs does not change as long as `spec.sources`
    is set.
  fix: Follow the finding's advice for that manager. Usually, stop it from applying the old Application.
  example: |-
    kubectl get applications.argoproj.io shop-web -n argocd \
      -o yaml --show-managed-fields

- id: artifacts-two-owners
  severity: error, warning
  class: harm, notice
  meaning: resources would have two owners after the push
  cause: >-
    `--all` writes resources to files while their `-artifacts` Applications still auto-sync. After the push, the old and
    the new Applications compete, and resources can be deleted and recreated. The finding is an error with `--push`.
  fix: Before you push, pause apl-operator and turn off auto-sync on the old Applications.
  example: |-
    kubectl apl migrate --artifacts --hold

- id: push-makes-app
  severity: info
  class: notice
  meaning: the push will create a gitops Application
  cause: >-
    apl-operator creates an Application for each new manifest directory. That Application syncs recursively, with
    pruning and self-heal.
  fix: Check what else is in the directory, because all of it will be applied.
  example: |-
    git ls-files env/manifests/namespaces/argocd

- id: preflight-unknown
  severity: warning, info
  class: notice
  meaning: a preflight check was skipped
  cause: The check needs data from the cluster. Either the data could not be read, or the command ran without a cluster.
  fix: Run against the cluster with the missing permission, or check the listed items yourself.
  example: |-
    kubectl auth can-i list appprojects.argoproj.io -n argocd
