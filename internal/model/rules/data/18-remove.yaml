topic: Remove
rules:
- id: remove-not-platform
  severity: error
  class: harm
  meaning: not a platform app
  cause: >-
    `remove` does not delete team apps, gitops apps or other Applications outside the platform.
  fix: Ask the app's owner to remove it. `status` lists the platform apps.
  example: |-
    kubectl apl status

- id: remove-other-app
  severity: error
  class: harm
  meaning: the Application deploys a different app
  cause: The Application's name matches, but its namespace and release name are not the ones you gave.
  fix: Check the `namespace/releaseName` argument.
  example: |-
    shop-eu/web   # Application shop-eu-web
    shop/eu-web   # a different app with the same Application name

- id: remove-owner
  severity: error
  class: futile
  meaning: an ApplicationSet owns the Application
  cause: The ApplicationSet would recreate the Application.
  fix: Remove the app from the ApplicationSet instead.
  example: |-
    kubectl edit applicationset shop -n argocd

- id: remove-in-git
  severity: error, warning
  class: futile, notice
  meaning: the Application file is still in git
  cause: >-
    The file is in the working tree, in HEAD or on the remote branch as last fetched, so the root app would recreate the
    Application. The finding is a warning if the Application is already deleted.
  fix: Remove the file, commit and push.
  example: |-
    git rm env/manifests/namespaces/argocd/applications/shop-web.yaml
    git commit -m "Remove shop/web"
    git push

- id: remove-gate-on
  severity: error, warning
  class: futile, notice
  meaning: the app is still enabled
  cause: The platform has the app enabled and would install it again.
  fix: Disable it in the settings, run `kubectl apl reconcile`, and push.
  example: |-
    # env/settings/apps.yaml
    apps:
      harbor: {enabled: false}

- id: remove-root-app
  severity: error, warning
  class: futile, notice
  meaning: the root app could recreate the Application
  cause: >-
    The Application that syncs this app still saw its file in the last comparison, or is syncing now. The rule also
    applies if `--root-app` does not exist.
  fix: >-
    Push the file's removal. `remove` waits a minute for the next comparison, and you can trigger that comparison with a
    refresh. Check `--root-app`.
  example: |-
    kubectl annotate applications.argoproj.io gitops-ns-argocd -n argocd \
      argocd.argoproj.io/refresh=normal

- id: remove-operator
  severity: error, warning
  class: futile, notice
  meaning: apl-operator could recreate the Application
  cause: >-
    The operator creates an Application for every release enabled in its checkout. The finding is an error if neither
    the settings nor `--releases` show that this one is disabled.
  fix: Push the change that disables the app, or pause the operator.
  example: |-
    kubectl apl remove harbor/harbor

- id: remove-writer
  severity: warning
  class: notice
  meaning: another tool could recreate the Application
  cause: A field manager outside the platform has written the Application's spec.
  fix: Identify the tool, and remove the Application from its configuration.
  example: |-
    kubectl get applications.argoproj.io shop-web -n argocd \
      -o yaml --show-managed-fields

- id: remove-project
  severity: error, warning
  class: harm, notice
  meaning: the app's AppProject is missing
  cause: Argo CD deletes nothing without the project, so the deletion would hang.
  fix: Recreate the AppProject, or pass `--orphan` to delete only the Application.
  example: |-
    kubectl apl remove shop/web --orphan

- id: remove-argocd
  severity: error, warning
  class: harm, notice
  meaning: the app is Argo CD itself
  cause: Argo CD cannot finish deleting its own controller.
  fix: Pass `--orphan`, then delete its resources yourself.
  example: |-
    kubectl apl remove argocd/argocd --orphan

- id: remove-data
  severity: warning
  class: harm
  meaning: removal deletes data or other apps' resources
  cause: >-
    Some of the app's resources hold data. Deleting a Namespace or a CRD also deletes the resources that belong to it.
  fix: Review the list and back up what you need. `--orphan` keeps all resources.
  example: |-
    kubectl apl remove shop/web --dry-run=server

- id: remove-unseen
  severity: warning
  class: notice
  meaning: a removal check is incomplete
  cause: >-
    The app's resources, its AppProject or the remote branch could not be checked. For example, the app targets another
    cluster, or Argo CD has never compared it. The app's resources may also be unreadable or too numerous, or the branch
    may have no fetched upstream.
  fix: Check the reported item yourself.
  example: |-
    git fetch
    kubectl get all,pvc -n shop

- id: remove-left
  severity: warning
  class: notice
  meaning: some resources remain after removal
  cause: >-
    The Application is gone, but these resources are protected, still terminating or also deployed by another app.
  fix: Wait for terminating resources. Delete the others if nothing needs them.
  example: |-
    kubectl get all,pvc -n shop

- id: remove-unknown
  severity: warning
  class: notice
  meaning: app not found
  cause: The cluster has no Application for the app, and the repository has no values files.
  fix: Check the spelling. Apps are named `namespace/releaseName`, as `status` lists them.
  example: |-
    kubectl apl status

- id: remove-stuck
  severity: warning
  class: notice
  meaning: timed out waiting for the deletion
  cause: >-
    The Application still exists. Either a finalizer has not finished, its AppProject is missing, or it has no
    deletionTimestamp.
  fix: >-
    Check the remaining resources and the controller's log. Recreate a missing AppProject, and run `remove` again.
  example: |-
    kubectl logs -n argocd statefulset/argocd-application-controller
