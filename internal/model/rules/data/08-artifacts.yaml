topic: Artifacts
rules:
- id: artifact-document
  severity: error
  class: futile
  meaning: document is not a valid Kubernetes resource
  cause: >-
    A document or list item does not parse, lacks `apiVersion`, `kind` or a name, or has a label or annotation that is
    not a string.
  fix: Fix the template or values that render it.
  example: |-
    labels:
      version: 2   # must be a string: "2"

- id: artifact-unknown-kind
  severity: error
  class: unchecked
  meaning: cannot tell whether the kind is namespaced
  cause: A resource's file path depends on its scope, and no definition of this kind was found.
  fix: Pass its CustomResourceDefinition with `--crds`, or use a cluster that serves the kind.
  example: |-
    kubectl apl artifacts -f rendered.yaml -n shop --crds crds.yaml

- id: artifact-crd
  severity: error
  class: futile
  meaning: incomplete or conflicting CustomResourceDefinition
  cause: The definition does not state its kind and scope, or contradicts another definition.
  fix: Correct the CustomResourceDefinition.
  example: |-
    spec:
      group: example.com
      names: {kind: Widget, plural: widgets}
      scope: Namespaced

- id: artifact-no-namespace
  severity: error
  class: futile
  meaning: resource has no namespace
  cause: The kind is namespaced, but neither the resource nor its release gives a namespace.
  fix: Pass the release's namespace with `-n`.
  example: |-
    kubectl apl artifacts -f rendered.yaml -n shop

- id: artifact-namespace-dropped
  severity: warning
  class: notice
  meaning: namespace dropped from a cluster-scoped resource
  cause: >-
    `metadata.namespace` has no effect on this kind, so the file omits it.
  fix: No action is needed.
  example: |-
    kind: ClusterRole
    metadata: {name: reader, namespace: shop}

- id: artifact-twice
  severity: error
  class: futile
  meaning: resource is rendered twice
  cause: >-
    Two documents have the same group, kind, namespace and name, in any API version. The finding gives both locations.
  fix: Remove one from the templates or values.
  example: |-
    {apiVersion: v1, kind: ConfigMap, metadata: {name: banner}}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: banner}}

- id: artifact-application
  severity: error
  class: harm
  meaning: an Application is among the artifacts
  cause: Applications have their own directory and are not written as artifacts.
  fix: Remove it from the release. Use `kubectl apl migrate` for a platform Application.
  example: |-
    apiVersion: argoproj.io/v1alpha1
    kind: Application

- id: artifact-left-file
  severity: warning
  class: notice
  meaning: a skipped Secret still has a file in git
  cause: >-
    `.apl.yaml` keeps this Secret out of git, but the repository already has a file for it. The file is left unchanged.
  fix: >-
    Provide the Secret another way before you remove the file, because Argo CD deletes the Secret when the file is
    removed.
  example: |-
    git rm env/manifests/namespaces/shop/secret/db.yaml

- id: artifact-hook
  severity: warning
  class: notice
  meaning: hook will run on every sync of its directory
  cause: >-
    The resource keeps its hook annotation. Argo CD recreates it whenever the directory syncs, not only when this
    release changes.
  fix: If the resource should be permanent, remove the annotation from its template.
  example: |-
    annotations:
      helm.sh/hook: post-install

- id: artifact-name-word
  severity: warning
  class: notice
  meaning: name is a YAML boolean
  cause: >-
    kubectl and Argo CD read an unquoted name or namespace such as `y` or `on` as a boolean. The file has it in quotes.
  fix: Quote it in the template too.
  example: |-
    metadata:
      name: "on"

- id: artifact-generated-name
  severity: warning
  class: notice
  meaning: resource has generateName and no name
  cause: Argo CD creates another resource on every sync. The file is named by a hash.
  fix: Give the resource a fixed name.
  example: |-
    metadata:
      generateName: backup-   # use name: backup

- id: artifact-size
  severity: warning
  class: notice
  meaning: resource is larger than 1.5 MiB
  cause: The resource exceeds etcd's default request limit, so the API server will reject it.
  fix: Shrink the resource or split it.
  example: |-
    find env/manifests -size +1536k

- id: artifact-sync-option
  severity: warning
  class: notice
  meaning: sync option replaced by deletion protection
  cause: Protected resources get `Prune=false,Delete=false`, which replaces their own prune or delete option.
  fix: No action is needed. `--protect=none` keeps the original option and protects no resource.
  example: |-
    annotations:
      argocd.argoproj.io/sync-options: Prune=confirm

- id: artifact-live
  severity: info
  class: notice
  meaning: server-set fields were removed
  cause: >-
    The resource came from a cluster. Fields such as `uid`, `resourceVersion` and `status` are omitted, because syncs
    would fail on them.
  fix: No action is needed.
  example: |-
    kubectl get configmap banner -n shop -o yaml |
      kubectl apl artifacts -f - -n shop

- id: artifact-write
  severity: error
  class: futile
  meaning: cannot write the resource to a file
  cause: The generated YAML does not parse back to the intended resource.
  fix: Simplify the YAML in its template. For a resource from a cluster, use `kubectl apl export`.
  example: |-
    kubectl apl export --kinds AppProject --repo .

- id: artifact-live-differs
  severity: error, warning
  class: harm, notice
  meaning: rendered resources may not match the live ones
  cause: >-
    The rendered files are compared with the resources that the release's live Application deploys. The finding is an
    error if the files would change or create a resource, or if the comparison is not possible. A live resource that
    gets no file is a warning.
  fix: >-
    Render from the settings that the cluster runs, including their `_rawValues`, or exclude the release in `.apl.yaml`.
  example: |-
    exclude:
    - app: shop/web-artifacts
      reason: its live settings are not in git yet

- id: artifact-moved-as-app
  severity: error
  class: harm
  meaning: the release is already in git as an app
  cause: >-
    `migrate --with-artifacts` has given the release an Application file. If each resource also had its own file, two
    Applications would sync the same resources, and could delete them.
  fix: >-
    Keep the release as an app. Alternatively, roll it back while apl-operator is running, and then write the files for
    its resources.
  example: |-
    kubectl apl rollback --artifacts --push

- id: artifact-render
  severity: error
  class: futile
  meaning: cannot render the release
  cause: The release's chart is missing, fails to render, or gives a resource a different name on each render.
  fix: >-
    Check `--charts`, and fix the chart or values. Alternatively, run `helm template` yourself and pass the output with
    `--rendered`.
  example: |-
    kubectl apl artifacts --releases releases.json --rendered ./rendered

- id: artifact-missing
  severity: error
  class: unchecked
  meaning: input for the release is missing or invalid
  cause: >-
    The release's file in `--rendered` or `--managed` is missing, empty or does not parse. An empty file suggests a
    failed command: `helm template` writes at least a newline.
  fix: Check that the directory is from this platform and regenerate the file, or use `--helmfile`.
  example: |-
    kubectl apl artifacts --helmfile ../apl-core

- id: artifact-file-taken
  severity: error
  class: harm
  meaning: target file has other content
  cause: >-
    The resource's file contains a different resource, or does not contain exactly one resource. Overwriting it would
    lose that content.
  fix: Move or remove the file, and commit.
  example: |-
    git mv banner.yaml other-banner.yaml
    git commit -m "Move other-banner to its own file"

- id: artifact-file-foreign
  severity: error
  class: harm
  meaning: target file does not belong to this release
  cause: The file contains the same resource, but the resource is labelled with another release or has no release label.
  fix: Remove the file and commit, or remove the resource from the release.
  example: |-
    git rm env/manifests/namespaces/shop/configmap/banner.yaml
    git commit -m "Let web-artifacts own the banner"

- id: artifact-file-twice
  severity: error, warning
  class: harm, notice
  meaning: resource is also in another file
  cause: >-
    Another file in the synced directory contains the same resource, and Argo CD uses only one. The finding is an error
    if that file is in one of the platform's own directories.
  fix: Remove the resource from that file or from the release.
  example: |-
    git grep -l 'name: banner' env/manifests/namespaces/shop

- id: artifact-release-name
  severity: warning
  class: notice
  meaning: pruning skipped because releases share a name
  cause: Labels identify a release without its namespace, so the files of these releases cannot be told apart.
  fix: If a resource is no longer rendered, remove its file by hand.
  example: |-
    shop/web-artifacts
    blog/web-artifacts

- id: artifact-outlives-file
  severity: info
  class: notice
  meaning: protected resource stays after its file is removed
  cause: The resource has `Prune=false`, so Argo CD does not delete it.
  fix: Delete it with kubectl once you no longer need its data.
  example: |-
    kubectl delete pvc old-uploads -n shop

- id: artifact-unlabelled
  severity: info
  class: notice
  meaning: resources lack their release's labels
  cause: Later runs find a release's files by their labels, so they will never prune the files of these resources.
  fix: Remove the files by hand when the resources are no longer needed.
  example: |-
    git rm env/manifests/namespaces/shop/configmap/banner.yaml
