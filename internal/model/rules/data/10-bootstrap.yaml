topic: Bootstrap
rules:
- id: bootstrap-settings
  severity: warning
  class: notice
  meaning: the values repo URL comes only from otomi.yaml
  cause: >-
    No live Application confirms the repository in `env/settings/otomi.yaml`, which may be left over from an older
    platform.
  fix: Pass the repository and revision explicitly.
  example: |-
    kubectl apl bootstrap --values-revision main \
      --values-repo-url https://git.example.com/values.git

- id: bootstrap-folder
  severity: warning
  class: notice
  meaning: manifest directory is misnamed or missing
  cause: >-
    A directory name is not a valid namespace, so it gets no Application. The rule also applies if HEAD has no
    Application files yet, because then the root app has nothing to apply.
  fix: Rename or remove the directory. Write Application files with `kubectl apl migrate`, and push.
  example: |-
    git mv env/manifests/namespaces/my_shop env/manifests/namespaces/my-shop

- id: bootstrap-not-pushed
  severity: warning
  class: notice
  meaning: manifest directory is not pushed
  cause: >-
    As of the last fetch, the remote does not have the directory. The directory's Application shows a ComparisonError
    until you push the directory.
  fix: Push, or fetch if someone else already has.
  example: |-
    git push

- id: bootstrap-other-place
  severity: error
  class: harm
  meaning: existing Application has a different source
  cause: >-
    An Application of this name syncs another repository, branch or path. Repointing it would prune what it manages now.
  fix: >-
    Set `--values-repo-url`, `--values-revision` and `--root-app` to match the existing Application, or change the
    Application yourself.
  example: |-
    kubectl apl bootstrap --values-revision production --dry-run=server

- id: bootstrap-deleting
  severity: error
  class: futile
  meaning: the Application is being deleted
  cause: Anything applied to the Application now would be deleted with it.
  fix: Wait until it is gone, then run `bootstrap` again.
  example: |-
    kubectl wait --for=delete applications.argoproj.io/gitops-global -n argocd

- id: bootstrap-manual
  severity: info
  class: notice
  meaning: the existing sync policy is kept
  cause: >-
    A manually synced Application stays manual. With `--sync=manual`, auto-sync stays enabled if another field manager
    enabled it.
  fix: Review what a sync would do, then pass `--sync=auto`. To turn auto-sync off, run the command in the finding.
  example: |-
    kubectl apl bootstrap --sync=auto

- id: bootstrap-operator
  severity: error, warning
  class: futile, notice
  meaning: apl-operator may overwrite the gitops Applications
  cause: >-
    The operator is running, or its state is unknown, and it reapplies its own version of these Applications. The
    finding is an error with `--sync=manual`, unless you pass `--accept-operator`. With a custom `--root-app`, the
    operator would also create a second Application for the same path.
  fix: Pause the operator. Keep it paused if you use a custom `--root-app`.
  example: |-
    kubectl patch applications.argoproj.io apl-operator-apl-operator \
      -n argocd --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
    kubectl scale deployment apl-operator -n apl-operator --replicas=0

- id: bootstrap-conflict
  severity: error, warning
  class: harm, notice
  meaning: another field manager owns a field
  cause: >-
    Server-side apply found a different value set by another manager. With `--force-conflicts`, the finding is a
    warning.
  fix: Check which value is right. Pass `--force-conflicts` to take over the field.
  example: |-
    kubectl apl bootstrap --force-conflicts --dry-run=server

- id: bootstrap-missing
  severity: error
  class: futile
  meaning: required kind or namespace not found
  cause: >-
    A custom root CA needs an ExternalSecret and a ClusterIssuer. The cluster lacks one of these kinds, or a namespace.
  fix: Install external-secrets and cert-manager first.
  example: |-
    kubectl get crd externalsecrets.external-secrets.io
    kubectl get crd clusterissuers.cert-manager.io

- id: bootstrap-project
  severity: warning
  class: notice
  meaning: default AppProject not found
  cause: The Applications show InvalidSpecError until it exists. Argo CD creates it at startup.
  fix: Check that Argo CD is running.
  example: |-
    kubectl get pods,appprojects -n argocd

- id: bootstrap-custom-ca
  severity: error
  class: futile
  meaning: invalid custom root CA
  cause: >-
    The `customRootCA` setting of cert-manager is not a PEM certificate or has other content too, or the CA's manifest
    in git holds a different resource.
  fix: >-
    Put only the certificate in the setting; the ExternalSecret supplies its key. Correct or remove a wrong manifest.
  example: |-
    openssl x509 -in ca.pem   # prints only the certificate

- id: bootstrap-unseen
  severity: warning
  class: notice
  meaning: cannot check other namespaces for overlaps
  cause: Applications in other namespaces could not be listed. One of them might sync the same directories.
  fix: Ask someone with cluster-wide access to check.
  example: |-
    kubectl get applications.argoproj.io -A
