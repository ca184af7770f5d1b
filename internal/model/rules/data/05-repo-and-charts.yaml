topic: Repo and charts
rules:
- id: custom-differs
  severity: error
  class: harm
  meaning: existing custom file differs from the live values
  cause: >-
    The repository already has a `values.custom.yaml` whose values differ from the live app's overrides. `migrate` does
    not overwrite it.
  fix: >-
    Add the live overrides shown in the finding to the file, or remove the file and commit, so that `migrate` writes it
    from the live values.
  example: |-
    git rm env/values/shop/web/values.custom.yaml
    git commit -m "Remove outdated overrides of shop/web"

- id: custom-restored
  severity: warning
  class: notice
  meaning: overrides that stayed in git apply again
  cause: >-
    The app was disabled and is enabled again. Its values files stayed in git, but the app has been running without
    them. Once its Application file is restored, the custom values file changes the keys listed in the finding.
  fix: >-
    If you want the overrides to apply again, no action is needed. Otherwise remove the custom values file and commit
    before you run `migrate`.
  example: |-
    git show HEAD:env/values/shop/web/values.custom.yaml

- id: application-differs
  severity: warning
  class: notice
  meaning: the Application file differs from the live one
  cause: >-
    `migrate` overwrites the file with one generated from the live Application.
  fix: >-
    To keep the file's version, sync it with Argo CD before you migrate again. The old content stays in git history.
  example: |-
    git log -p env/manifests/namespaces/argocd/applications/shop-web.yaml

- id: file-missing
  severity: warning
  class: notice
  meaning: a migrated app's file is missing from the repo
  cause: The live Application already reads its values from git, but this clone lacks one of its files.
  fix: Check that `--repo` is the right clone and is up to date.
  example: |-
    git pull --ff-only

- id: values-repo-differs
  severity: warning
  class: notice
  meaning: conflicting settings for the values repo
  cause: >-
    The gitops Applications, `env/settings/otomi.yaml` and the flags do not all specify the same repository and
    revision. The finding says which one is used. `reconcile` changes no Application file while the git Secret or the
    flags disagree with the root app. `reconcile` also reports any file that cannot be updated to match the root app.
  fix: >-
    If the wrong repository or revision is used, pass `--values-repo-url` and `--values-revision`. After a move of the
    repository, wait until apl-operator has updated the root app, and correct `inputs:` in `.apl.yaml`.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --values-revision main \
      --values-repo-url https://git.example.com/values.git

- id: values-repo-other
  severity: error, warning
  class: harm, notice
  meaning: the app reads another values repo or revision
  cause: >-
    The Application is already migrated, but it reads a different repository or revision than this command uses. The
    finding is only a warning if the values repo has moved, the root app already reads the new repository, and the app's
    file is there.
  fix: >-
    After a move of the values repo, run `kubectl apl reconcile --push`. Otherwise pass the Application's own repository
    with `--values-repo-url` and `--values-revision`.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core \
      --values-revision production

- id: values-repo-revision
  severity: error, warning
  class: futile, notice
  meaning: chart and values are in the same repo
  cause: >-
    Argo CD rejects two revisions of one repository in an Application, so different revisions are an error. Using the
    same revision causes a warning. Argo CD resolves the revision separately for each source, so the comparison fails if
    a commit is pushed in between. Some versions of Argo CD then sync an old commit.
  fix: Keep charts in their own repository, or align the revisions in the Application or with `--values-revision`.
  example: |-
    sources:
    - {repoURL: https://example.com/v.git, targetRevision: v1, path: web}
    - {repoURL: https://example.com/v.git, targetRevision: main, ref: values}

- id: chart-unreachable
  severity: error
  class: unchecked
  meaning: cannot download the chart
  cause: >-
    The repository or registry does not respond or requires a login, or `--offline` is set and the chart is not cached.
  fix: Check the connection, log in, run once without `--offline`, or pass a local checkout with `--charts`.
  example: |-
    helm registry login registry.example.com

- id: chart-unreadable
  severity: error
  class: unchecked
  meaning: cannot load the chart
  cause: Helm cannot load the chart, or the download is not a chart, is too large or has paths outside its directory.
  fix: Fix the chart, or point the Application at a working version.
  example: |-
    helm lint ../apl-core/charts/web

- id: chart-offline
  severity: warning
  class: notice
  meaning: cached chart may be out of date
  cause: With `--offline`, a branch or version range resolves to what it pointed at when it was last fetched.
  fix: Run once without `--offline` to refresh the cache.
  example: |-
    targetRevision: 1.2.*   # may match a newer version by now

- id: exclusion-unused
  severity: warning
  class: notice
  meaning: exclusion in .apl.yaml matches no app
  cause: An entry under `exclude:` does not match any of the platform apps in the input.
  fix: Correct or remove the entry. Apps are named `namespace/releaseName`.
  example: |-
    exclude:
    - app: gitea/gittea   # should be gitea/gitea
      reason: waits for an ExternalSecret
