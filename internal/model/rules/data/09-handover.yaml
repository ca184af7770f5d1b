topic: Handover
rules:
- id: artifacts-handover
  severity: info
  class: notice
  meaning: the -artifacts releases are not part of this move
  cause: >-
    An `-artifacts` release contains the plain resources that accompany an app. By default, `migrate` leaves the values
    of these releases inline, and apl-operator continues to deploy them.
  fix: >-
    Add `--with-artifacts` to move these releases as apps, while apl-operator runs. `--all` writes one file for each
    resource instead. That option needs a handover (`migrate --artifacts`) while apl-operator is paused.
  example: |-
    kubectl apl migrate --with-artifacts --push --wait

- id: artifacts-inline
  severity: info
  class: notice
  meaning: an -artifacts release holds a Secret with data
  cause: >-
    The values of an `-artifacts` release are its resources, so the managed values file would put the Secret's data in
    git. The release keeps its inline values, and apl-operator continues to deploy it. The other releases are migrated.
  fix: No action is needed. If a platform version drops the Secret, `migrate` moves the release like any new app.
  example: |-
    kubectl apl migrate --with-artifacts --dry-run -o wide

- id: handover-operator
  severity: error, warning
  class: harm, notice
  meaning: apl-operator is not known to be paused
  cause: >-
    A running operator turns auto-sync back on for the old Applications. The finding is an error if the operator is
    running or its state is unknown. The finding is a warning if the cluster has no operator.
  fix: Pause the operator, or whatever else writes these Applications, until the handover is done.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: handover-owned
  severity: error
  class: futile
  meaning: the old Application would be recreated
  cause: An ApplicationSet or another Application manages the old Application.
  fix: Remove the old Application from its owner, without deleting its resources.
  example: |-
    ownerReferences:
    - {apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: shop}

- id: handover-deleting
  severity: error
  class: harm
  meaning: the old Application is being deleted
  cause: The Application's finalizers make Argo CD delete its resources too.
  fix: To keep the resources, remove the finalizers immediately.
  example: |-
    kubectl patch applications.argoproj.io shop-web-artifacts -n argocd \
      --type=merge -p '{"metadata":{"finalizers":null}}'

- id: handover-no-file
  severity: error, warning
  class: harm, notice
  meaning: resources have no file in the values repo
  cause: >-
    The finding is an error if none of the Application's resources has a file. If only some resources have no file, the
    finding is a warning. Those resources are marked and stay in the cluster, but nothing syncs them.
  fix: Write the files with `kubectl apl artifacts`, then run the handover again.
  example: |-
    kubectl apl artifacts --helmfile ../apl-core

- id: handover-two-files
  severity: error
  class: harm
  meaning: resource has files in two directories
  cause: Two gitops Applications would compete for the resource.
  fix: Remove one file, then commit and push.
  example: |-
    git rm env/manifests/namespaces/blog/configmap/banner.yaml

- id: handover-unreadable
  severity: error
  class: unchecked
  meaning: an unreadable manifest blocks the directory
  cause: Argo CD syncs nothing from a directory with a file it cannot parse, so the resources cannot be adopted.
  fix: Fix the file, then commit and push.
  example: |-
    kubectl apl validate --skip-charts

- id: handover-unpushed
  severity: error, warning
  class: harm, notice
  meaning: manifest files are not pushed
  cause: >-
    The upstream branch does not have the files as they are in HEAD. The finding is only a warning until you disable
    auto-sync of the old Applications with `--hold`, which you must do before you push.
  fix: After you run `migrate --artifacts --hold`, push and run the handover again.
  example: |-
    git push
    kubectl apl migrate --artifacts

- id: handover-adopter-missing
  severity: error, warning
  class: harm, notice
  meaning: no Application syncs the manifest directory
  cause: >-
    The gitops Application that should adopt the resources does not exist. The finding is only a warning until you
    disable auto-sync of the old Applications with `--hold`.
  fix: Create the Application once the files are pushed.
  example: |-
    kubectl apl bootstrap

- id: handover-adopter
  severity: error, warning
  class: harm, notice
  meaning: the adopting Application is not ready
  cause: >-
    The finding is an error if the gitops Application is being deleted, does not sync the files or would prune the
    resources. The finding is a warning if Argo CD has not compared the Application with git yet, or has not seen the
    files.
  fix: >-
    Check its path, branch and `directory` options, push the files and refresh it. `kubectl apl bootstrap` recreates a
    deleted Application.
  example: |-
    kubectl annotate applications.argoproj.io gitops-ns-shop -n argocd \
      argocd.argoproj.io/refresh=normal

- id: handover-not-adopted
  severity: error
  class: futile
  meaning: timed out waiting for resources to be adopted
  cause: >-
    The gitops Application did not take over a resource in time, or the old Application is still syncing. Nothing was
    deleted.
  fix: Find out why the sync does not finish, then run the handover again.
  example: |-
    kubectl get applications.argoproj.io gitops-ns-shop -n argocd -o yaml

- id: handover-status
  severity: warning
  class: notice
  meaning: the list of resources may be incomplete
  cause: >-
    Argo CD has never compared the old Application with its source, or the comparison fails. The Application's resources
    can therefore be found only by their tracking labels or annotations. Only kinds that appear in the repository or in
    other `-artifacts` Applications are searched.
  fix: Check that the plan lists all of its resources.
  example: |-
    kubectl apl migrate --artifacts --dry-run -o wide

- id: handover-gone
  severity: info
  class: notice
  meaning: listed resources no longer exist
  cause: The old Application's status lists resources that are not in the cluster.
  fix: No action is needed.
  example: |-
    kubectl get applications.argoproj.io shop-web-artifacts -n argocd \
      -o jsonpath='{.status.resources}'
