topic: Reconcile
rules:
- id: app-not-in-git
  severity: warning
  class: notice
  meaning: enabled app has no files in the repo
  cause: The app is either new or not migrated yet. Treating an unmigrated app as new would lose its overrides.
  fix: >-
    Run `kubectl apl migrate APP` for an existing app, or pass `--accept-new=APP` for a new one. With the live
    Applications in `-f`, `reconcile` can tell which it is.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core --accept-new=harbor/harbor

- id: app-awaits-operator
  severity: warning, info
  class: notice
  meaning: an app is enabled again, and does not sync yet
  cause: >-
    Its Application file is back before apl-operator creates the app, so that the first sync has the overrides. The file
    has `argocd.argoproj.io/skip-reconcile`, because the managed values are as old as the day the app was disabled.
  fix: Run `reconcile --push` again after the operator's round, which replaces the file. apl-controller does that by itself.
  example: |-
    kubectl apl reconcile --push --wait

- id: app-dropped
  severity: warning
  class: notice
  meaning: the platform has dropped the app
  cause: >-
    apl-operator has left the app at an older version than the other apps, and the settings do not enable it. The operator does not delete
    a dropped app, and no longer updates it. For a version or an app that the plugin does not know, a write may also have failed. The
    message then says so, and the operator's next round tells.
  fix: >-
    To keep the app as it is, exclude it in `.apl.yaml`, or roll it back. To delete it with its data, take its Application file out of git,
    push, and run `remove`. Then delete its value files.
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
    The operator's write of this Application is missing, although the settings enable the app, or the platform's version always installs it.
    The operator only logs a write that fails, and tries again in its next round, within five minutes.
  fix: >-
    Wait for that round, and run `reconcile --push`. If the warning stays, look for the error in the operator's log. If you know that the
    platform has dropped the app, disable it in the settings.
  example: |-
    kubectl logs deployment/apl-operator -n apl-operator

- id: app-not-written
  severity: warning
  class: notice
  meaning: apl-operator does not write the app
  cause: >-
    The Application was deleted, and the root app has created it again. If a person had deleted it, the operator writes it in its next
    round. If that round ends without a write, the operator or one of its hooks had deleted it. `reconcile` and the controller then take
    its Application file out of git, unless a person has made the last change of that file. Its value files stay, and the file returns
    if the operator writes the app again.
  fix: Wait for the operator's next round, and run `reconcile --push`. If the Application is still there, run `remove`.
  example: |-
    kubectl apl remove otomi-operator/otomi-operator

- id: password-removed
  severity: warning
  class: notice
  meaning: the platform's update removes a generated password
  cause: >-
    The platform no longer renders an ExternalSecret with a generator, usually because its app is disabled or dropped. The sync deletes the
    Secret too, as it would without the move to git. If an override has a part in the removal, the app is held for `data-loss` instead.
  fix: Nothing needs to be done. If you need the password later, save its Secret before you disable the app or upgrade.
  example: |-
    kubectl get secret keycloak -n apl-secrets -o yaml > ~/keycloak-secret.yaml

- id: guard-missing
  severity: info
  class: notice
  meaning: nothing ties git's values to this cluster
  cause: >-
    The values repo lacks `env/manifests/namespaces/argocd/cluster-guard.yaml`. After a reinstall, the root app would replace the operator's
    new values with git's old ones. The file needs the uid of the Namespace `kube-public`, from the cluster or from a recording.
  fix: Run `reconcile` as a user who may get that Namespace. The controller adds the file by itself.
  example: |-
    kubectl apl reconcile --push

- id: other-cluster
  severity: error, warning
  class: harm, notice
  meaning: git's values belong to another cluster
  cause: >-
    The guard has another uid than this cluster's Namespace `kube-public`, so the root app applies nothing, and the apps run without their
    overrides. `reconcile` writes the new uid once every moved app has this cluster's values. It refuses a cluster whose apps read git
    already, because that is no reinstall.
  fix: >-
    After a reinstall, run `reconcile --push`, and answer its errors. Otherwise check `--context`. If the cluster was restored with its
    Applications, as from a backup of all objects, delete the guard and commit; the next `reconcile` writes a new one.
  example: |-
    kubectl apl reconcile --push --wait

- id: restore-stale
  severity: error, warning
  class: harm, notice
  meaning: a new cluster would get something old from git
  cause: >-
    For a new cluster, `reconcile` cannot update an app that has an Application file, for example because `.apl.yaml` excludes it
    and the platform computes other values than git has (error). Or an override is in conflict, or keeps a value that the platform has changed (error). Or another file still
    has the old URL of the values repo (warning).
  fix: >-
    Remove the cause, or delete the app's Application file so that the operator installs it inline. For an override, run the
    printed command, or `kubectl apl values APP --keep KEY --write` if its value is meant. Edit other files by hand.
  example: |-
    git grep -l git.old.example.com

- id: restore-fixed
  severity: warning
  class: notice
  meaning: an override comes too late on a new cluster
  cause: >-
    In a restore, the operator creates each app with the managed values alone, and the root app brings the overrides a
    minute later. By then the API server refuses a change of an immutable field, and with it the app's whole sync. A volume
    can grow later, but a database needs its size for the recovery. The warning also says if the chart is not available.
    Edits and `validate` warn of the size of a database while the cluster still runs.
  fix: >-
    Put the value into the platform's settings too, before the installation. The warning ends once `reconcile` has committed that value. Otherwise `kubectl apl status` names the object to
    create again. Deleting a claim or a database can lose its data.
  example: |-
    # env/databases/harbor.yaml
    spec:
      size: 20Gi

- id: secret-changed
  severity: error, info
  class: leak
  meaning: another value is at a place that .apl.yaml excepts
  cause: >-
    An exception covers the value that git has. The update or submission has another secret there, such as a real
    password in place of a chart's default. Or the accepted value has left git, and a new one has come since.
  fix: >-
    Use the chart's option for an existing Secret. If the new value may be in git too, name the app in
    `reconcile --accept-secrets`. For a submission, a maintainer commits the custom file.
  example: |-
    kubectl apl reconcile --accept-secrets=gitea/gitea-valkey --push

- id: file-unreadable
  severity: error, warning
  class: unchecked, notice
  meaning: a file of the app cannot be read
  cause: >-
    A value file, the Application file or the app's file in `env/apps` is a folder, is too large, or is a symbolic link
    without a target. The managed file, the Application file and their folders cannot be links at all, because
    `reconcile` writes them. Only this app is blocked.
  fix: Replace it with a regular file, and commit it.
  example: |-
    ls -l env/values/shop/web

- id: managed-foreign
  severity: error, warning
  class: harm, notice
  meaning: the inline values were not written by apl-operator
  cause: >-
    Another field manager wrote `spec.source.helm.values` last, so they may hold an edit. Taken for managed values, that
    edit would be lost at the next `reconcile`. This is a warning in `schema publish`.
  fix: >-
    To discard the edit, wait for the operator's next round. To keep it as an override, migrate with `--helmfile`, or
    set it in the app's raw values.
  example: |-
    kubectl apl migrate shop/web --helmfile ../apl-core

- id: override-uncommitted
  severity: error
  class: harm
  meaning: a file that has to follow has uncommitted changes
  cause: >-
    The platform has changed a followed list or text, so `reconcile` has to write the custom file or `overrides.yaml`.
    That would commit or lose your changes of the file.
  fix: Commit the changes, or stash them.
  example: |-
    git stash

- id: objects-unchecked
  severity: error, warning, info
  class: unchecked
  meaning: the app's objects could not be checked
  cause: >-
    Before a command changes an app, it renders the app as it was and as it will be. A chart was not available at the
    revision that the app needs, or the controller ran out of time. So nothing tells whether the sync fails, or deletes data.
    An app that renders neither before nor after the change is unchecked too, unless other apps render each changed file that it reads.


    `reconcile`, `collect` and the controller hold such an app if it has overrides, and report an error. The controller tries again.
    The finding is a note for an app without overrides, and for an object of a kind whose CRD is not known.
  fix: >-
    Make the chart available with `--charts DIR` or `--fetch`. If an old chart is gone for good, compare the objects yourself, and
    pass `--accept-risks=APP` to `reconcile` or `collect`. For an assumed app, pass its Application with `-f`, or add its folder to
    `preview.ignore` if nothing deploys it.
  example: |-
    kubectl apl reconcile --repo values --charts apl-core

- id: chart-repo-differs
  severity: warning
  class: notice
  meaning: spec.source names another chart repository than git
  cause: >-
    `reconcile` never changes a chart's repository, because whoever may patch an Application could then replace the
    chart for good. The app's values stay too: they were computed for the other chart.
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
    `reconcile` never changes an Application's destination, because Argo CD would deploy the app a second time and
    leave the first behind. The app's values, chart and other fields are still updated.
  fix: If the app is to move, set `spec.destination` in its Application file.
  example: |-
    destination:
      server: https://kubernetes.default.svc
      namespace: shop

- id: gate-differs
  severity: error, warning
  class: harm, notice
  meaning: settings and release registry disagree
  cause: >-
    One says that the release is installed, and the other that it is not. This is an error if files would be added or
    removed as a result.
  fix: Regenerate the registry from these settings, or correct the reported flag.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core

- id: application-removed
  severity: error, info
  class: harm
  meaning: the app is disabled and its Application file must go
  cause: >-
    Argo CD keeps a protected Application after its file is removed, and its value files stay in git; this is an info.
    A running apl-operator deletes it all the same, with its data. An unprotected one is an error, because Argo CD
    would delete it and its workloads.
  fix: >-
    If the Application is still there once the commit is synced, run `kubectl apl remove APP`. For the error, first add
    this annotation to the Application file and let it sync.
  example: |-
    annotations:
      argocd.argoproj.io/sync-options: Prune=false,Delete=false

- id: application-file
  severity: error, warning
  class: harm, notice
  meaning: cannot update the Application file cleanly
  cause: >-
    The file is unreadable, belongs to something else, or holds other resources that would be lost; or the Application
    is in a different file. It is a warning if a rewrite only loses comments, or if another file in the directory is
    unreadable. `migrate` also warns of a second definition elsewhere in the repo, such as in an app-of-apps folder:
    whatever applies that file can put the inline values back.
  fix: Correct or move the file, so that each Application is alone in `<namespace>-<releaseName>.yaml`.
  example: |-
    cd env/manifests/namespaces/argocd/applications
    git mv web.yaml shop-web.yaml

- id: artifacts-not-rendered
  severity: error
  class: unchecked
  meaning: no input to update the artifacts from
  cause: >-
    The repo has resources of `-artifacts` releases, but this run has neither their charts nor their rendered output.
  fix: Pass `--charts` or `--rendered`, or leave them unchanged with `--skip-artifacts`.
  example: |-
    kubectl apl reconcile --releases releases.json --managed managed \
      --charts ../apl-core

- id: charts-repo-unknown
  severity: error
  class: unchecked
  meaning: cannot determine the Application's sources
  cause: >-
    An app was enabled, and there is no Application file to copy the repos from. Or the registry names a chart that is
    not a directory in the charts repo.
  fix: Pass both repos and their revisions. For a wrong chart path, regenerate the registry.
  example: |-
    kubectl apl reconcile --helmfile ../apl-core \
      --charts-repo-url https://git.example.com/apl-core.git --revision v1 \
      --values-repo-url https://git.example.com/values.git --values-revision main
