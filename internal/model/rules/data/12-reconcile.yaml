topic: Reconcile
rules:
- id: app-not-in-git
  severity: warning
  class: notice
  meaning: enabled app has no files in the repo
  cause: The app is either new or not migrated yet. Treating an unmigrated app as new would lose its overrides.
  fix: >-
    Run `kubectl apl migrate APP` for an existing app, or pass `--accept-new=APP` for a new one. If you pass the live
    Applications with `-f`, `reconcile` can determine whether the app is new.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core --accept-new=harbor/harbor

- id: app-awaits-operator
  severity: warning, info
  class: notice
  meaning: an app is enabled again, and does not sync yet
  cause: >-
    The app's Application file is restored before apl-operator creates the app, so that the first sync includes your
    overrides. The file has the annotation `argocd.argoproj.io/skip-reconcile`, because the managed values have not been
    updated since the app was disabled.
  fix: >-
    After apl-operator's next reconciliation, run `reconcile --push` again to replace the file. apl-controller does this
    automatically.
  example: |-
    kubectl apl reconcile --push --wait

- id: app-dropped
  severity: warning
  class: notice
  meaning: the platform has dropped the app
  cause: >-
    apl-operator has left the app at an older version than the other apps, and the settings do not enable the app. When
    the platform drops an app, the operator stops updating the app but does not delete it.


    If the plugin does not know the platform version or the app, the cause may instead be a failed update. In that case
    the message says so, and the operator's next reconciliation shows whether the app was dropped.
  fix: >-
    To keep the app as it is, exclude it in `.apl.yaml`, or roll it back. To delete it with its data, remove its
    Application file from git, push, and run `remove`. Then delete its values files.
  example: |-
    git rm env/manifests/namespaces/argocd/applications/keycloak-keycloak.yaml
    git commit -m 'Remove Keycloak' && git push
    kubectl apl remove keycloak/keycloak
    git rm -r env/values/keycloak/keycloak

- id: app-not-updated
  severity: warning
  class: notice
  meaning: apl-operator has not updated an enabled app
  cause: >-
    apl-operator has not updated this Application, although the app is enabled in the settings or is always installed in
    this platform version. If an update fails, the operator only logs the error, and retries within five minutes.
  fix: >-
    Wait for the operator's next reconciliation, and run `reconcile --push`. If the warning stays, look for the error in
    the operator's log. If you know that the platform has dropped the app, disable it in the settings.
  example: |-
    kubectl logs deployment/apl-operator -n apl-operator

- id: app-not-written
  severity: warning
  class: notice
  meaning: apl-operator does not write the app
  cause: >-
    The Application was deleted, and the root app has created it again. If a person deleted the Application,
    apl-operator updates it in the next reconciliation. If the operator does not update the Application, then the
    operator or one of its hooks deleted it.


    In that case, `reconcile` and the controller remove the Application file from git, unless a person made the last
    change to that file. The app's values files stay in git. The Application file is restored if the operator writes the
    app again.
  fix: >-
    Wait for the operator's next reconciliation, and run `reconcile --push`. If the Application is still there, run
    `remove`.
  example: |-
    kubectl apl remove otomi-operator/otomi-operator

- id: password-removed
  severity: warning
  class: notice
  meaning: the platform's update removes a generated password
  cause: >-
    The platform no longer renders an ExternalSecret with a generator, usually because its app is disabled or dropped.
    The sync deletes the Secret too, as it would without the move to git. If an override contributes to the removal, the
    update is held and reported as `data-loss` instead.
  fix: No action is needed. If you need the password later, save its Secret before you disable the app or upgrade.
  example: |-
    kubectl get secret keycloak -n apl-secrets -o yaml > ~/keycloak-secret.yaml

- id: guard-missing
  severity: info
  class: notice
  meaning: the values in git are not tied to this cluster
  cause: >-
    The values repo does not have the guard file `env/manifests/namespaces/argocd/cluster-guard.yaml`. After a
    reinstall, the root app would replace the operator's new values with the old values from git. To write the file, the
    plugin needs the UID of the `kube-public` Namespace, from the cluster or from a recording.
  fix: >-
    Run `reconcile` as a user who is allowed to get the `kube-public` Namespace. The controller adds the file
    automatically.
  example: |-
    kubectl apl reconcile --push

- id: other-cluster
  severity: error, warning
  class: harm, notice
  meaning: git's values belong to another cluster
  cause: >-
    The UID in `cluster-guard.yaml` differs from the UID of this cluster's `kube-public` Namespace. The root app
    therefore applies nothing, and the apps run without their overrides. `reconcile` writes the new UID once every
    migrated app has this cluster's values. If the cluster's apps already read their values from git, the cluster is not
    a fresh installation, and `reconcile` rejects it.
  fix: >-
    After a reinstall, run `reconcile --push` and fix the errors that it reports. Otherwise check `--context`. If the
    cluster was restored together with its Applications, for example from a full backup, delete `cluster-guard.yaml` and
    commit. The next `reconcile` writes a new guard file.
  example: |-
    kubectl apl reconcile --push --wait

- id: restore-stale
  severity: error, warning
  class: harm, notice
  meaning: a new cluster would get outdated values from git
  cause: >-
    The finding is an error if `reconcile` cannot update an app for the new cluster, although the app has an Application
    file. For example, `.apl.yaml` excludes the app, and the platform now computes different values. The finding is also
    an error if an override has a conflict, or keeps a value that the platform has changed. The finding is a warning if
    another file still contains the old URL of the values repo.
  fix: >-
    Remove the cause, or delete the app's Application file so that the operator installs it inline. For an override, run
    the printed command. To keep the override's value instead, run `kubectl apl values APP --keep KEY --write`. Edit
    other files by hand.
  example: |-
    git grep -l git.old.example.com

- id: restore-fixed
  severity: warning
  class: notice
  meaning: an override is applied too late on a new cluster
  cause: >-
    During a restore, apl-operator creates each app with only the managed values. The root app applies your overrides
    about a minute later. If an override changes an immutable field, the API server rejects the change, and the app's
    whole sync fails. A volume can be expanded later, but a database needs its full size for the recovery.


    The warning also tells you if the chart is not available. Edits and `validate` warn about an overridden database
    size in advance, while the cluster is still running.
  fix: >-
    Before the installation, add the value to the platform's settings as well. The warning disappears once `reconcile`
    has committed that value. If the cluster is already installed, `kubectl apl status` shows which object you need to
    recreate. Deleting a PVC or a database can destroy its data.
  example: |-
    # env/databases/harbor.yaml
    spec:
      size: 20Gi

- id: secret-changed
  severity: error, info
  class: leak
  meaning: a secret that .apl.yaml accepts has a new value
  cause: >-
    An exception in `.apl.yaml` covers only the value that is already in git. The update or submission has a different
    secret at that path, such as a real password instead of a chart's default. The rule also applies if the accepted
    value was removed from git, and a new value appeared later.
  fix: >-
    Use the chart's option for an existing Secret. If the new value is safe to store in git, run `reconcile
    --accept-secrets=APP`. For a submission, ask a maintainer to commit the custom values file.
  example: |-
    kubectl apl reconcile --accept-secrets=gitea/gitea-valkey --push

- id: file-unreadable
  severity: error, warning
  class: unchecked, notice
  meaning: a file of the app cannot be read
  cause: >-
    A values file, the Application file or the app's file in `env/apps` is a folder, is too large, or is a symbolic link
    without a target. The managed values file, the Application file and their folders cannot be links at all, because
    `reconcile` writes them. Only this app is blocked.
  fix: Replace it with a regular file, and commit it.
  example: |-
    ls -l env/values/shop/web

- id: managed-foreign
  severity: error, warning
  class: harm, notice
  meaning: the inline values were not written by apl-operator
  cause: >-
    Another field manager wrote `spec.source.helm.values` last, so the inline values may contain a manual edit. If that
    edit were stored as a managed value, it would be lost at the next `reconcile`. The finding is a warning in `schema
    publish`.
  fix: >-
    To discard the edit, wait for the operator's next reconciliation. To keep it as an override, migrate with
    `--helmfile`, or set it in the app's raw values.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core

- id: override-uncommitted
  severity: error
  class: harm
  meaning: a file that needs an update has uncommitted changes
  cause: >-
    The platform has changed a list or a multi-line string that your override follows, so `reconcile` has to update the
    custom values file or `overrides.yaml`. Writing the file would either commit or discard your uncommitted changes.
  fix: Commit the changes, or stash them.
  example: |-
    git stash

- id: objects-unchecked
  severity: error, warning, info
  class: unchecked
  meaning: not all objects of the app could be checked
  cause: >-
    Before a command changes an app, the command renders the app with and without the change. The chart was not
    available at the required revision, or the controller ran out of time. It is therefore unknown whether the sync will
    fail or delete data. An app that fails to render both before and after the change is also unchecked. Such an app is
    not reported if other apps that do render use all of its changed files.


    If the app has overrides, `reconcile`, `collect` and the controller report an error and do not update the app. The
    controller retries later. The finding is only a note for an app without overrides, and for a custom resource whose
    CRD is not known.
  fix: >-
    Make the chart available with `--charts DIR` or `--fetch`. If an old chart no longer exists, compare the objects
    yourself, and pass `--accept-risks=APP` to `reconcile` or `collect`. For an assumed app (a chart or overlay that has
    no Application in git), pass its Application with `-f`. If nothing deploys the folder, add it to `preview.ignore`.
  example: |-
    kubectl apl reconcile --repo values --charts apl-core

- id: chart-repo-differs
  severity: warning
  class: notice
  meaning: spec.source and git use different chart repositories
  cause: >-
    `reconcile` never changes a chart's repository, because anyone who can patch an Application could then replace the
    chart permanently. The app's values are not updated either, because they were computed for the other chart.
  fix: >-
    If the platform has moved its charts, set `repoURL` in the Application file. For a chart of your own, reconcile with
    `--helmfile`.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: destination-differs
  severity: warning
  class: notice
  meaning: apl-operator sets another destination than git
  cause: >-
    `reconcile` never changes an Application's destination, because Argo CD would deploy the app a second time and leave
    the first deployment behind. The app's values, chart and other fields are still updated.
  fix: To move the app, set `spec.destination` in its Application file.
  example: |-
    destination:
      server: https://kubernetes.default.svc
      namespace: shop

- id: gate-differs
  severity: error, warning
  class: harm, notice
  meaning: settings and release list disagree
  cause: >-
    The settings and the release list (`--releases`) disagree about whether the release is installed. The finding is an
    error if files would be added or removed as a result.
  fix: Regenerate the release list from these settings, or correct the reported flag.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: application-removed
  severity: error, info
  class: harm
  meaning: a disabled app's Application file must be removed
  cause: >-
    If the Application is protected with `Prune=false,Delete=false`, Argo CD keeps it after its file is removed, and the
    finding is a note. The app's values files stay in git. A running apl-operator still deletes the Application,
    together with its data. If the Application is not protected, the finding is an error, because Argo CD would delete
    the Application and its workloads.
  fix: >-
    If the Application is still there once the commit is synced, run `kubectl apl remove APP`. For the error, first add
    the annotation from the example to the Application file and let it sync.
  example: |-
    annotations:
      argocd.argoproj.io/sync-options: Prune=false,Delete=false

- id: application-file
  severity: error, warning
  class: harm, notice
  meaning: cannot update the Application file cleanly
  cause: >-
    The Application file is unreadable, defines something else, or contains other resources that would be lost. The rule
    also applies if the Application is in a different file. The finding is a warning if a rewrite only loses comments,
    or if another file in the directory is unreadable. `migrate` also warns of a second definition elsewhere in the
    repository, such as in an app-of-apps folder. Applying that second file can restore the inline values.
  fix: Correct or move the file, so that each Application is alone in `<namespace>-<releaseName>.yaml`.
  example: |-
    cd env/manifests/namespaces/argocd/applications
    git mv web.yaml shop-web.yaml

- id: artifacts-not-rendered
  severity: error
  class: unchecked
  meaning: no input to update the artifacts from
  cause: >-
    The repository has resources of `-artifacts` releases, but this run has neither their charts nor their rendered
    output.
  fix: Pass `--charts` or `--rendered`, or leave them unchanged with `--skip-artifacts`.
  example: |-
    kubectl apl reconcile --releases releases.json --managed managed \
      --charts ../apl-core

- id: charts-repo-unknown
  severity: error
  class: unchecked
  meaning: cannot determine the Application's sources
  cause: >-
    An app was enabled, and there is no Application file to copy the repositories from. The rule also applies if the
    release list (`--releases`) refers to a chart that is not a directory in the charts repository.
  fix: Pass both repositories and their revisions. For a wrong chart path, regenerate the release list.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core \
      --charts-repo-url https://git.example.com/apl-core.git --revision v1 \
      --values-repo-url https://git.example.com/values.git --values-revision main
