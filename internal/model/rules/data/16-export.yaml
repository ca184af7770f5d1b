topic: Export
rules:
- id: export-file-edited
  severity: error
  class: harm
  meaning: the file has changes that export would overwrite
  cause: The file differs from the cluster, and was changed since the last export. `export` leaves the file unchanged.
  fix: If the cluster is right, update the file by hand, or remove it and export again.
  example: |-
    git rm env/manifests/namespaces/argocd/appproject/shop.yaml
    git commit -m "Remove the edited AppProject"
    kubectl apl export --kinds AppProject --repo .

- id: export-object
  severity: error, warning
  class: leak, notice
  meaning: cannot export the resource safely
  cause: >-
    The resource cannot be written as equivalent YAML, or contains a Secret. The rule also applies if you request a
    resource that `export` does not support.


    The finding is a warning if an AppProject role was applied with `jwtTokens`, because each sync of the exported file
    makes those tokens valid again. Tokens that were registered only by the Argo CD server are not exported.
  fix: Correct the resource in the cluster, or leave it out and read it with kubectl.
  example: |-
    kubectl get appproject shop -n argocd -o yaml

- id: export-object-gone
  severity: warning
  class: notice
  meaning: exported resource is gone, or no longer approved
  cause: An earlier export wrote the file. Applying it would recreate the resource, or approve the machine again.
  fix: Remove the file, unless you want the resource back.
  example: |-
    git rm env/manifests/namespaces/argocd/appproject/shop.yaml

- id: export-tracked
  severity: warning
  class: notice
  meaning: resource is already managed by Argo CD or Flux
  cause: Applying the export would add a second owner, and each would undo the other's changes.
  fix: Remove the resource from its current source first, or do not apply the exported file.
  example: |-
    annotations:
      argocd.argoproj.io/tracking-id: base:argoproj.io/AppProject:argocd/shop

- id: export-tracking-unknown
  severity: warning
  class: notice
  meaning: cannot determine Argo CD's tracking method
  cause: >-
    `argocd-cm` is unreadable or names an unknown method. Ownership is detected only from the tracking annotation and
    the default label.
  fix: Get read access to `argocd-cm`, or correct its `application.resourceTrackingMethod`.
  example: |-
    kubectl get configmap argocd-cm -n argocd -o yaml

- id: export-incomplete
  severity: warning, info
  class: notice
  meaning: a kind was not read in all namespaces
  cause: >-
    You are not allowed to list the kind in all namespaces. As a result, instances were not exported, or Applications
    outside Argo CD's namespace were not counted. Everything else was exported.
  fix: Ask for permission to list the kind in all namespaces, or select the kinds that you want with `--kinds`.
  example: |-
    kubectl apl export --kinds AppProject,Application,ApplicationSet
