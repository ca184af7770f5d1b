topic: Repo and charts
rules:
- id: custom-differs
  severity: error
  class: harm
  meaning: existing custom file differs from the live values
  cause: >-
    The repo already has a `values.custom.yaml` with other values than the live app needs. `migrate` does not overwrite
    it.
  fix: >-
    Add the live overrides that the finding names to the file, or remove the file and commit, so that `migrate` writes
    it from the live values.
  example: |-
    git rm env/values/shop/web/values.custom.yaml
    git commit -m "Remove outdated overrides of shop/web"

- id: custom-restored
  severity: warning
  class: notice
  meaning: overrides that stayed in git apply again
  cause: >-
    The app was disabled and is enabled again. Its value files stayed in git, and it has run without them since. With
    its Application file back, the custom file changes the keys that the finding names.
  fix: Nothing, if you want them back. Otherwise remove the custom file and commit before you run `migrate`.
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
    The gitops Applications, `env/settings/otomi.yaml` and the flags do not all name the same repo and revision. The
    finding says which one is used. `reconcile` changes no Application file while the git Secret or the flags disagree
    with the root app, and names a file that cannot follow the root app.
  fix: >-
    If that is the wrong one, pass `--values-repo-url` and `--values-revision`. After a move of the repo, wait until
    apl-operator has updated the root app, and correct `inputs:` in `.apl.yaml`.
  example: |-
    kubectl apl migrate --helmfile ../apl-core --values-revision main \
      --values-repo-url https://git.example.com/values.git

- id: values-repo-other
  severity: error, warning
  class: harm, notice
  meaning: the app reads another values repo or revision
  cause: >-
    The Application is already migrated, but to a different repo or revision than this run uses. It is a warning if the
    values repo has moved: the root app reads the repo of this run, and the app's file is there.
  fix: >-
    After a move of the values repo, run `kubectl apl reconcile --push`. Otherwise pass the Application's own repo with
    `--values-repo-url` and `--values-revision`.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core \
      --values-revision production

- id: values-repo-revision
  severity: error, warning
  class: futile, notice
  meaning: chart and values are in the same repo
  cause: >-
    Argo CD rejects two revisions of one repo in an Application, so different revisions are an error. The same revision
    is a warning: Argo CD resolves it once per source, and a commit in between fails the comparison. Some versions then
    sync an old commit.
  fix: Keep charts in their own repo, or align the revisions in the Application or with `--values-revision`.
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
  cause: An entry under `exclude:` names none of the platform apps in the input.
  fix: Correct or remove the entry. Apps are named `namespace/releaseName`.
  example: |-
    exclude:
    - app: gitea/gittea   # should be gitea/gitea
      reason: waits for an ExternalSecret
