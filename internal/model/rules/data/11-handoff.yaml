topic: Handoff
rules:
- id: handoff-manager
  severity: warning
  class: notice
  meaning: another field manager may revert the change
  cause: The manager owns the field, and writes it again on its next apply.
  fix: Change or stop the tool shown in the finding.
  example: |-
    kubectl get applications.argoproj.io shop-web -n argocd \
      -o yaml --show-managed-fields

- id: handoff-operator
  severity: error, warning, info
  class: futile, notice
  meaning: apl-operator can overwrite this field
  cause: >-
    The operator restores `spec.source` about every five minutes. The finding is a warning if the operator is paused or
    you pass `--accept-operator`. The finding is a note if the cluster has no operator, or the operator sets the same
    value.
  fix: Pause the operator, or pass `--accept-operator`.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: handoff-not-moved
  severity: error
  class: harm
  meaning: the app does not read its values from git yet
  cause: Removing `spec.source` now would leave the app without its values.
  fix: Finish the migration first. `status` shows the remaining step.
  example: |-
    kubectl apl status shop/web

- id: handoff-not-platform
  severity: error
  class: futile
  meaning: not the expected platform app
  cause: The Application is not a platform app, deploys a different app, or belongs to an ApplicationSet.
  fix: Check the app's name. Otherwise ask its owner, or change the ApplicationSet's template.
  example: |-
    kubectl apl status

- id: handoff-deleting
  severity: error
  class: futile
  meaning: the Application is being deleted
  cause: The app or the root app has a `metadata.deletionTimestamp`.
  fix: Find out who deleted it. Recreate a root app with `kubectl apl bootstrap` once it is gone.
  example: |-
    kubectl describe applications.argoproj.io shop-web -n argocd

- id: handoff-not-root
  severity: error
  class: futile
  meaning: the Application is not the root app
  cause: The Application does not sync the directory of Application files.
  fix: Specify the root app with `--root-app`, or create it with `kubectl apl bootstrap`.
  example: |-
    kubectl apl handoff apps --root-app platform-apps

- id: handoff-prunes
  severity: error
  class: harm
  meaning: enabling auto-sync would delete resources
  cause: The root app tracks resources that are no longer in git, and its first sync would prune them.
  fix: Push their files again. If they should be deleted, sync the root app once by hand with pruning.
  example: |-
    argocd app sync gitops-ns-argocd --prune --dry-run

- id: handoff-not-compared
  severity: warning
  class: notice
  meaning: the root app has not been compared with git
  cause: >-
    Argo CD has not compared the root app with git yet, or the comparison fails, so the effect of a sync is unknown.
  fix: Check the root app's conditions.
  example: |-
    kubectl describe applications.argoproj.io gitops-ns-argocd -n argocd

- id: handoff-noted-source
  severity: warning
  class: notice
  meaning: the last-applied annotation still has the old source
  cause: >-
    `kubectl apply` recorded the old `spec.source`, including its values. `handoff` changes only one field and leaves
    the annotation.
  fix: Remove the annotation.
  example: |-
    kubectl annotate applications.argoproj.io shop-web -n argocd \
      kubectl.kubernetes.io/last-applied-configuration-
