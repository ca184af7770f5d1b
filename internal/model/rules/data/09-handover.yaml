topic: Handover
rules:
- id: artifacts-handover
  severity: info
  class: notice
  meaning: the -artifacts releases are not part of this move
  cause: >-
    An `-artifacts` release holds the plain resources beside an app. Without a flag, `migrate` leaves it inline, and
    apl-operator goes on deploying it.
  fix: >-
    Add `--with-artifacts` to move these releases as apps, while apl-operator runs. `--all` writes one file for each
    resource instead, which needs a handover with apl-operator paused.
  example: |-
    kubectl apl migrate --with-artifacts --push --wait

- id: artifacts-inline
  severity: info
  class: notice
  meaning: an -artifacts release holds a Secret with data
  cause: >-
    The values of such a release are its resources, so its managed file would put the Secret's data in git. The release
    stays inline, and apl-operator goes on deploying it. The other releases move.
  fix: None is needed. If a platform version drops the Secret, `migrate` moves the release like any new app.
  example: |-
    kubectl apl migrate --with-artifacts --dry-run -o wide

- id: handover-operator
  severity: error, warning
  class: harm, notice
  meaning: apl-operator is not known to be paused
  cause: >-
    A running operator turns auto-sync back on for the old Applications. It is an error if it is running or its state is
    unknown, and a warning if the cluster has none.
  fix: Pause the operator, or whatever else writes these Applications, until the handover is done.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: handover-owned
  severity: error
  class: futile
  meaning: the old Application would be recreated
  cause: An ApplicationSet or another Application manages it.
  fix: Remove it from its owner, without deleting its resources.
  example: |-
    ownerReferences:
    - {apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: shop}

- id: handover-deleting
  severity: error
  class: harm
  meaning: the old Application is being deleted
  cause: Its finalizers make Argo CD delete its resources too.
  fix: To keep the resources, remove the finalizers immediately.
  example: |-
    kubectl patch applications.argoproj.io shop-web-artifacts -n argocd \
      --type=merge -p '{"metadata":{"finalizers":null}}'

- id: handover-no-file
  severity: error, warning
  class: harm, notice
  meaning: resources have no file in the values repo
  cause: >-
    It is an error if none of the Application's resources has a file. If only some lack one, it is a warning: they are
    marked and stay in the cluster, but nothing syncs them.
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
    The upstream branch does not have the files as they are in HEAD. This is a warning while the old Applications still
    need to be held, which comes first.
  fix: Once the old Applications are held, push and run the handover again.
  example: |-
    git push
    kubectl apl migrate --artifacts

- id: handover-adopter-missing
  severity: error, warning
  class: harm, notice
  meaning: no Application syncs the manifest directory
  cause: >-
    The gitops Application that should adopt the resources does not exist. This is a warning while the old Applications
    still need to be held.
  fix: Create it once the files are pushed.
  example: |-
    kubectl apl bootstrap

- id: handover-adopter
  severity: error, warning
  class: harm, notice
  meaning: the adopting Application is not ready
  cause: >-
    It is an error if the gitops Application is being deleted, does not sync the files or would prune the resources. It
    is a warning if it has not compared with git or seen the files yet.
  fix: >-
    Check its path, branch and `directory` options, push the files and refresh it. `kubectl apl bootstrap` recreates a
    deleted one.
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
    The old Application has never compared with its source, or cannot. Its resources are found only by their tracking
    marks, among the kinds that the repo or other `-artifacts` Applications have.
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
