topic: Diff and status
rules:
- id: live-not-synced
  severity: error
  class: unchecked
  meaning: the app has never been synced
  cause: Argo CD has applied nothing yet, so there are no live values to compare.
  fix: Find out why the app does not sync, then compare again.
  example: |-
    kubectl apl status shop/web

- id: live-commit-missing
  severity: error
  class: unchecked
  meaning: cannot read values at the synced commit
  cause: >-
    The commit that Argo CD synced is not in this clone, or a values file is missing from that commit. The rule also
    applies if `--repo` is not a git repository.
  fix: Fetch, and check that `--repo` is a clone of the repository that Argo CD syncs.
  example: |-
    git fetch

- id: preview-failed
  severity: error
  class: futile
  meaning: the app does not render after the change
  cause: >-
    The app cannot be rendered: Helm fails, a values file or a folder is missing, a file or the Application is invalid,
    or the render exceeds a limit. `diff --base` reports this rule. Outside App Platform, `validate` reports it too.
    Argo CD would stop syncing the app. If one value is the cause, the finding points to it.
  fix: Correct the reported file. If the chart needs an API of your cluster, pass `--api-versions`.
  example: |-
    kubectl apl diff --base main --api-versions monitoring.coreos.com/v1

- id: app-unchecked
  severity: warning
  class: notice
  meaning: the app cannot be rendered here, and is not checked
  cause: >-
    Outside App Platform, `validate` skips an app that needs a config management plugin, a generator that queries a
    server, or an unsupported feature. With `--skip-charts`, `validate` also skips an app whose chart is not available.
    Skipped apps are not included in the number of checked apps.


    With `--staged` or `--changed-since`, this warning is also reported for a changed file that no app reads. The
    warning is also reported for a file that looks like an Application or an ApplicationSet, but has a template
    expression that makes it invalid YAML.
  fix: >-
    Fix the cause given in the message. To silence an app that only Argo CD can render, set the rule to `off` in
    `.apl.yaml`.
  example: |-
    kubectl apl validate -f clusters.yaml

- id: app-at-risk
  severity: warning
  class: futile
  meaning: the objects of the app may not run as they are
  cause: >-
    An object refers to a missing object, or Pod Security admission rejects the object's pods. `validate` reports this
    rule outside App Platform.
  fix: Correct the object shown in the finding.
  example: |-
    kubectl apl render shop

- id: preview-input
  severity: warning
  class: notice
  meaning: the preview may differ from what Argo CD renders
  cause: >-
    `diff --base` used a cached or substitute chart, or did not check a remote `$ref` in a schema.
  fix: Pass `--fetch` for current charts, and `--schema-dir` for schemas.
  example: |-
    kubectl apl diff --base main --fetch

- id: argocd-differs
  severity: warning, info
  class: notice
  meaning: only some versions of Argo CD render the app
  cause: >-
    The Argo CD version is unknown, or is given without a patch number. The app either needs a feature of newer
    versions, such as Helm 4, or uses something that newer versions reject, such as an external `$ref` in a chart's
    schema. The plugin renders the app like the Argo CD versions that accept it. With `--base`, the finding is a note if
    the base revision has the same problem.
  fix: Set the full Argo CD version in `.apl.yaml`. The app then either passes or fails, without this finding.
  example: |-
    argocd: 3.5.13

- id: entry-unmatched
  severity: warning
  class: futile
  meaning: an entry of a kustomization matches nothing
  cause: >-
    Kustomize skips an `images` entry that matches no image, and a patch whose `target` selects no object. A common
    cause is that a base has already renamed the image. Also, Kustomize applies a patch before the `namespace`,
    `namePrefix` and `labels` of the same kustomization.


    `diff --base` and `validate` report this rule, at most 20 times for each app. Components and remote bases are not
    checked.
  fix: Use the name that the image or object has in the output of the bases, or remove the entry.
  example: |-
    images:
    - name: registry.example.test/shop # the newName in the base
      newTag: 1.5.0

- id: change-overridden
  severity: warning, info
  class: futile
  meaning: a changed value is overridden elsewhere
  cause: >-
    `diff --base` found that the changed value is overridden in every app that reads the file. The override can be in a
    later values file, inline values, a parameter, an `.argocd-source` file, or an entry or patch of an overlay. The
    finding is a note if the file is shared, and the change affects one of its apps in another way.
  fix: Change the value where it is overridden, or remove that override.
  example: |-
    kubectl apl why deployment/billing image

- id: template-not-rendered
  severity: info
  class: notice
  meaning: the default values do not render the changed lines
  cause: >-
    The chart's Application is not in git, so `diff --base` rendered the chart with its default values. The real values
    may enable the changed lines.
  fix: Pass the real Application with `-f`.
  example: |-
    kubectl apl diff --base main -f application.yaml

- id: manifests-unknown
  severity: error
  class: unchecked
  meaning: cannot compare manifests
  cause: >-
    `diff --manifests` could not render the app, because the chart is unavailable or fails with the values in git. The
    rule also applies if `ignoreDifferences` is invalid in the Application or in `argocd-cm`.
  fix: Pass `--charts`, or fix the reported values or setting.
  example: |-
    kubectl apl diff shop/web --manifests --charts ../apl-core

- id: object-unknown
  severity: error
  class: unchecked
  meaning: cannot compare a resource with the cluster
  cause: >-
    `diff --manifests` could not compare the resource. Either you are not allowed to read the resource, the cluster does
    not serve its kind (the CRD may be new), or a dry run was rejected.
  fix: Get the missing permission, install the CRD, or fix what the API server rejected.
  example: |-
    kubectl auth can-i get deployments -n shop

- id: field-kept
  severity: warning
  class: notice
  meaning: a field that is not in git stays in the cluster
  cause: >-
    Helm or Argo CD set the field earlier, and the chart no longer renders it. A sync does not remove the field, because
    another field manager owns it. That manager is usually `helm`, because the platform's installer creates the core
    apps with Helm. `diff --manifests --server-side` reports this rule.
  fix: >-
    Run the printed `kubectl patch`. Changing a pod template restarts the pods. If you removed the field with an
    override, the controller or `reconcile --push --wait` removes the field from the cluster for you.
  example: |-
    kubectl apl diff cert-manager --manifests --server-side

- id: object-immutable
  severity: error, warning
  class: futile
  meaning: an immutable field would change
  cause: >-
    The API server rejects changes to fields such as selectors, a StatefulSet's `volumeClaimTemplates` or a
    RoleBinding's role, so the sync would fail. The finding is a warning in `diff --manifests` and `migrate
    --verify=manifests`. The finding is an error when a PersistentVolumeClaim's file would be rewritten.
  fix: >-
    Keep the old value (`--exact` in `migrate`), or replace the resource after Argo CD has fetched the commit. Replacing
    a workload stops its pods. For a PVC, restore the setting, or back up its data and edit the file yourself to replace
    the volume.
  example: |-
    kubectl apl values web --set persistence.size=10Gi --allow-immutable

- id: object-refused
  severity: warning, info
  class: futile
  meaning: the API server refuses a resource
  cause: >-
    A field has the wrong type or an invalid value, a required field is missing, or server-side apply finds an unknown
    field. The sync will fail. The finding is a warning in `diff --manifests`. With `--base`, the finding is a note if
    the changed resource already had the problem in the base revision. A new problem is reported as `refused`.
  fix: Correct the value that sets the reported field.
  example: |-
    kubectl explain deployment.spec.template.spec.containers.resources

- id: object-dropped
  severity: warning
  class: futile
  meaning: the API server drops an unknown field
  cause: >-
    `diff --base` or `diff --manifests` found that a resource gets a field that its kind does not have. The sync
    succeeds, but the field has no effect.
  fix: Check the field's spelling and indentation.
  example: |-
    kubectl explain deployment.spec

- id: object-suspect
  severity: error, warning
  class: futile
  meaning: an object may not be applied as written
  cause: >-
    The message says which of the following problems was found.


    Argo CD may not apply the object as written. If an app renders an object twice, Argo CD applies only the last copy.
    `resource.exclusions` or `resource.inclusions` in `argocd-cm` can prevent Argo CD from applying a kind. Client-side
    apply mishandles a list that has a duplicate entry. A manifest that has only metadata requires the object to exist
    already.


    The kind or API version may be wrong. An object has the fields of a built-in kind, but a different API group. A
    built-in API group does not have the kind. A custom resource without a known CRD uses an older version than other
    resources of its kind.


    A field may be wrong. A new Application is in a different namespace than all other Applications. A field that
    belongs under `metadata` is at the top level. An image name is missing or invalid. A memory or storage quantity has
    no unit, or has `m` instead of `Mi`. A SealedSecret has data that was encrypted for another name or namespace.


    The result in the cluster may be unexpected. A DaemonSet is removed from some nodes. An operator does not update
    existing PVCs. Pod Security admission rejects the pods. The API server may reject the object, depending on the state
    of the cluster.


    In an edit, a quantity that is too small to work, such as `512m` of memory, is an error.
  fix: Follow the advice of the finding, and compare with the live object.
  example: |-
    env:
    - {name: LEVEL, value: info}
    - {name: LEVEL, value: debug}   # the pods can keep info

- id: list-had-duplicate
  severity: warning
  class: notice
  meaning: a duplicate list entry may keep the change from syncing
  cause: >-
    The list had two entries with one name before the change. Client-side apply mishandles such a list: it can leave the old
    value, or remove both entries.
  fix: Keep one entry for each name, and check the live object after the sync.
  example: |-
    env:
    - {name: LEVEL, value: info}    # of the base
    - {name: LEVEL, value: debug}   # appended by a patch

- id: object-shared
  severity: warning, info
  class: notice
  meaning: two apps apply the same object
  cause: >-
    `diff --base` found that the change adds an object that another app also has. Each sync then takes ownership of the
    object from the other app, and either app can prune it. The finding is a note if both apps have the same content, or
    if the object is a Namespace. If the content differs, the problem is reported as `object-conflict`, unless the
    top-level Applications of the two apps belong to different environments.
  fix: Keep the object in one app, or give it another name.
  example: |-
    kubectl apl diff --base main -o wide

- id: namespace-unknown
  severity: warning, info
  class: notice
  meaning: nothing in git creates an object's namespace
  cause: >-
    `diff --base` found a new object in a namespace that no app creates or uses. The sync fails unless the namespace
    already exists in the cluster. The finding is a warning if the name differs from a known namespace by one letter, or
    if the namespace and the object's name seem to be swapped.
  fix: Correct the name, add a Namespace, or give the Application the sync option `CreateNamespace=true`.
  example: |-
    syncPolicy:
      syncOptions: [CreateNamespace=true]

- id: project-unknown
  severity: info
  class: notice
  meaning: an Application's project is not in git
  cause: >-
    `diff --base` found an Application whose project is not in git and is not used by any other app. The Application
    does not sync unless the project exists in the cluster.
  fix: >-
    Correct the name, or add the AppProject. To check the app against the project's rules, pass the AppProject with
    `-f`.
  example: |-
    kubectl get appprojects -n argocd

- id: replicas-autoscaled
  severity: warning
  class: futile
  meaning: an autoscaler overrules the new number of replicas
  cause: >-
    A HorizontalPodAutoscaler or a KEDA ScaledObject of the same app targets the workload.
  fix: Change the minimum and maximum replicas of the autoscaler instead.
  example: |-
    replicas: 8   # beside maxReplicas: 4

- id: image-digest-stale
  severity: warning
  class: futile
  meaning: a new tag keeps the old digest, so the old image runs
  cause: A node pulls an image by its digest, and ignores the tag if a digest is present.
  fix: >-
    Change the digest too, or remove it.
  example: |-
    image: shop:1.5.0@sha256:1a2b...   # the digest of 1.4.0

- id: number-exponent
  severity: warning
  class: futile
  meaning: a number renders with an exponent
  cause: >-
    Helm reads every number in a values file as a float, and templates print floats of a million or more with an
    exponent. The change puts a number in that format into an object.
  fix: Write the number as a string, in quotes or with `--set-string`.
  example: |-
    buffer: 8388608   # renders as 8.388608e+06

- id: platform-downgrade
  severity: warning
  class: harm
  meaning: the platform is downgraded
  cause: >-
    An upgrade migrates the platform's settings, and a downgrade does not reverse that migration. The older apl-operator
    may then treat an app as disabled, and delete the app with its data. For example, v7 deletes the settings of
    Keycloak, so a downgrade to v6.6 deletes Keycloak's database.
  fix: >-
    Instead of downgrading, override the value that causes your problem, or upgrade to a version that has a fix. If the
    upgrade never ran, accept the rule in `preview.accept`.
  example: |-
    spec: {version: v6.6.0}   # env/settings/otomi.yaml had v7.0.0

- id: change-ignored
  severity: warning
  class: futile
  meaning: ignoreDifferences keeps this change from syncing
  cause: >-
    The app has `RespectIgnoreDifferences=true`, and its `ignoreDifferences` covers a field that the edit changes. A sync keeps the
    live value of that field.
  fix: Remove the field from `ignoreDifferences`, or change it where it is managed.
  example: |-
    ignoreDifferences:
    - {group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}

- id: variables-await-restart
  severity: info
  class: notice
  meaning: the pods get the new variables only when they restart
  cause: >-
    A workload reads a changed ConfigMap with `envFrom`, and its pod template stays the same. Commands that edit an app
    report this rule as a warning.
  fix: >-
    Restart the workload after the sync, or give its pods an annotation with a checksum of the ConfigMap.
  example: |-
    kubectl rollout restart deployment/shop -n shop

- id: sync-not-started
  severity: info
  class: notice
  meaning: this change starts no sync
  cause: >-
    Argo CD does not start a sync in three cases. If only hooks change, Argo CD sees no difference, because it does not
    compare hooks. If no changed file is in the Application's `manifest-generate-paths`, Argo CD can keep its cached
    manifests. If the Application or its cluster Secret has the `skip-reconcile` annotation, Argo CD skips the app.
    Commands that edit an app report this rule as a warning.
  fix: >-
    Sync the app. If the file is outside `manifest-generate-paths`, do a hard refresh first, and add the file's path to
    the annotation. If Argo CD skips the app, remove the `skip-reconcile` annotation.
  example: |-
    argocd app get shop --hard-refresh && argocd app sync shop

- id: sync-manual
  severity: info
  class: notice
  meaning: the app has to be synced by hand
  cause: >-
    The app's objects change, but `syncPolicy.automated` is missing or disabled in its Application. An app in an
    ApplicationSet with the `RollingSync` strategy also needs a manual sync if it matches no step, or if its step has a
    `maxUpdate` of 0 or 0%.
  fix: Sync the app after the change is merged into the branch that the app tracks.
  example: |-
    argocd app sync shop

- id: rolling-sync-stalls
  severity: warning
  class: harm
  meaning: a step of a RollingSync will never end
  cause: >-
    The change removes an object from an app whose ApplicationSet uses `RollingSync`, and the ApplicationSet's syncs do
    not prune the object. The app stays OutOfSync, and the apps in later steps are not updated until someone prunes the
    object.
  fix: Set `automated.prune` in the ApplicationSet's template, or prune the object by hand after the push.
  example: |-
    argocd app sync shop-dev --prune

- id: signature-required
  severity: warning, info
  class: futile
  meaning: the app's project accepts only signed commits
  cause: >-
    The AppProject has `signatureKeys`, or a policy in `sourceIntegrity`. After an unsigned commit, Argo CD syncs none
    of the project's apps from that branch, until a signed commit follows. The finding is a warning if you edit with
    `--push` and git is not configured to sign commits. The plugin does not check which key is used.
  fix: Sign the commit with one of the project's keys. For a pull request, the last commit of the merge needs the signature.
  example: |-
    git config commit.gpgSign true

- id: rollout-held
  severity: info
  class: notice
  meaning: running pods do not get this change
  cause: >-
    The pod template of a workload changes, but the workload is paused, or has the update strategy `OnDelete`. The rule
    also applies to a StatefulSet with a `partition`, because pods with a lower ordinal are not updated. Commands that
    edit an app report this rule as a warning.
  fix: >-
    Remove `paused` in git, or lower the `partition`. With `OnDelete`, delete the pods after the sync, and wait for
    each to be ready again.
  example: |-
    kubectl delete pod vault-0 -n shop

- id: image-updater
  severity: info
  class: notice
  meaning: the new image can be replaced by Image Updater
  cause: >-
    Argo CD Image Updater manages a changed image, through the Application's `image-list` annotation or an ImageUpdater
    resource in the repository. The values that Image Updater writes override every values file. Commands that edit an
    app report this rule as a warning.
  fix: Change the version constraint in Image Updater, or remove the image from its list.
  example: |-
    argocd-image-updater.argoproj.io/image-list: web=example.com/web:1.x

- id: null-dropped
  severity: warning
  class: futile
  meaning: a null in valuesObject does not reach the cluster
  cause: >-
    Client-side apply treats a null as a request to remove the key, so the null is not stored in the Application. The
    app shows as Synced, but keeps the value that you wanted to remove.
  fix: Move the null to a values file or to the `values` string, or apply the Application with `ServerSideApply=true`.
  example: |-
    valuesObject:
      resources: {limits: {cpu: null}}

- id: null-depends-on-helm
  severity: warning
  class: notice
  meaning: a null does not remove the key under Helm 4
  cause: >-
    Helm 4 drops a null in a chart's own values.yaml, so the dependency's default stays in effect. Argo CD 3.5 and later
    use Helm 4, and the repository does not specify which version you run.
  fix: Set `helm:` in `.apl.yaml`, or move the null to a values file.
  example: |-
    helm: 3

- id: application-unapplied
  severity: info
  class: notice
  meaning: the edited Application has to be applied by hand
  cause: >-
    The changed file defines an Application or an ApplicationSet, and no app in git syncs that file. Commands that edit
    an app report this rule as a warning.
  fix: Apply the file. If an Application outside git syncs the file, pass that Application with `-f`.
  example: |-
    kubectl apply -f apps/shop.yaml

- id: file-not-own
  severity: error
  class: harm
  meaning: the edit would change a file that other apps may use
  cause: >-
    The edit can only be made in a file that is typically shared, such as a Kustomize base or a common values file. No
    other app in git reads that file, but an Application that is defined elsewhere might. The command therefore writes
    nothing.


    The rule also applies to a folder that is reached through a symbolic link. It also applies if an overlay inherits an
    Application from a base and changes its destination.
  fix: >-
    If only this app reads the file, pass the file with `--file`. The report shows the full command. Otherwise give the
    app its own overlay, or a values file with the app's environment in its path.
  example: |-
    kubectl apl values shop-staging --unset replicas --file values/common.yaml

- id: branch-not-followed
  severity: warning
  class: notice
  meaning: the app tracks another branch
  cause: >-
    The edited app, or the parent that manages its Application, tracks a different branch than the one that you have
    checked out. The rule is reported if your branch is the default branch, or if other apps track it.
  fix: Make the edit on the branch that the app tracks, or merge it there.
  example: |-
    targetRevision: prod   # while main is checked out

- id: reference-misspelt
  severity: warning
  class: notice
  meaning: a new reference seems to be a mistake
  cause: >-
    `diff --base` found a reference to something that no app provides, such as a Secret, a key, a port or an environment
    variable. Git contains something similar, which suggests a mistake. For example, an object has almost the same name,
    or the object exists but does not have that key or port. The object may also be in another API group, or in a file
    that no kustomization lists.
  fix: Correct the name, or add what is missing.
  example: |-
    secretKeyRef:
      name: db-logn   # the Secret is db-login

- id: variable-order
  severity: warning
  class: futile
  meaning: a variable refers to one that comes after it
  cause: >-
    Kubernetes expands `$(NAME)` only if NAME comes earlier in the list, or from `envFrom`. Kustomize puts the items of
    a patch first. If the reference worked before the change, the problem is reported as `broken-reference`.
  fix: Put NAME first. In a patch, list it above the variable that uses it. To keep the literal text, write `$$(NAME)`.
  example: |-
    - {name: DB_URL, value: "postgres://$(DB_HOST)/shop"}
    - {name: DB_HOST, value: db}

- id: image-missing
  severity: warning
  class: futile
  meaning: the new image was not found in its registry
  cause: >-
    The change gives an image another tag or digest. The registry serves the old image, and answers 404 for the new one,
    so the new pods cannot start. Only the CI check and commands with `--fetch` or `--push` query the registry.
  fix: >-
    Correct the tag, or publish the image first. If your pipeline commits a tag before it builds the image, pass
    `--yes`, or lower this rule's severity in `.apl.yaml`.
  example: |-
    image: registry.example.com/shop:1.1.O   # the letter O

- id: replicas-reset
  severity: warning, info
  class: futile
  meaning: the sync scales a workload down to 1 pod
  cause: >-
    The manifest no longer has `spec.replicas`, for example because a chart enables its autoscaler. The sync removes the
    field, and the API server sets it to 1. The other pods are terminated before the autoscaler can react. The finding
    is a note if the app has no autoscaler for the workload, or if the plugin cannot determine from git whether pods
    will be terminated.
  fix: >-
    Transfer ownership of the field before you remove it. To do this in git, add the settings from the example to the
    Application in an earlier commit, and wait for the sync.


    You can also transfer ownership in the cluster, and then confirm the change. With client-side apply, remove the
    field with `kubectl apply edit-last-applied`. With server-side apply, run `kubectl apply --server-side
    --field-manager=handover` on a manifest that has only the name and the current replicas.
  example: |-
    ignoreDifferences: [{group: apps, kind: Deployment, name: shop, jsonPointers: [/spec/replicas]}]
    syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}

- id: volume-exclusive
  severity: warning
  class: futile
  meaning: new pods will wait for a volume that another pod has
  cause: >-
    Only one pod can use a PersistentVolumeClaim with the access mode `ReadWriteOncePod`. The change either makes
    several pods use such a PVC, or starts a rolling update that keeps the old pod until the new one is ready.
  fix: >-
    Run one pod, or give each pod its own PVC, as a StatefulSet does. Configure the update strategy to stop the old pod
    first.
  example: |-
    strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}

- id: volume-shared
  severity: info
  class: notice
  meaning: a rolling update has to share a volume
  cause: >-
    A Deployment keeps its old pod until the new one is ready, and both use a PersistentVolumeClaim with the access mode
    `ReadWriteOnce`. This works if both pods are on the same node. If the new pod is scheduled on another node, it waits
    with a Multi-Attach error.
  fix: Configure the update strategy to stop the old pod first, unless the pods are always scheduled on the same node.
  example: |-
    strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}

- id: target-port
  severity: warning
  class: notice
  meaning: a Service targets a port that its pods no longer have
  cause: >-
    `diff --base` found a numeric `targetPort` that used to match a `containerPort` of the selected pods. The change
    updates only one of the two ports. A container can listen on a port that it does not declare, so the finding is not
    counted as a risk.
  fix: Change both ports, or refer to the port by name in the Service.
  example: |-
    targetPort: 8080   # the container now has containerPort: 9090

- id: password-random
  severity: warning
  class: futile
  meaning: each sync replaces a password
  cause: >-
    The chart generates random data for a Secret. The chart may try to keep the old value with `lookup`, but `lookup`
    returns nothing in Argo CD. Certificates are not reported.
  fix: >-
    Give the chart an existing Secret. Alternatively, list the Secret's `/data` under `ignoreDifferences`, and add the
    sync option `RespectIgnoreDifferences=true`.
  example: |-
    password: {{ randAlphaNum 24 | b64enc }}

- id: reference-unknown
  severity: info
  class: notice
  meaning: a new reference points to an object that is not in git
  cause: >-
    `diff --base` found a reference to an object that nothing in git provides, such as a Secret that was created by
    hand.
  fix: >-
    Make sure that the referenced object exists in the cluster. A pod does not start if an object that it needs is
    missing.
  example: |-
    kubectl get secret -n shop registry-login

- id: value-file-skipped
  severity: warning, info
  class: notice
  meaning: a values file does not exist, and Argo CD skips it
  cause: >-
    `diff --base` found that a file in `helm.valueFiles` is missing after the change, in an app that has
    `ignoreMissingValueFiles`. The finding is a warning if the entry replaces a file that exists, and a note otherwise.
    For the apps of an ApplicationSet, only the warning is reported.
  fix: Correct the name, or add the file.
  example: |-
    valueFiles: [values-producton.yaml]   # the file is values-production.yaml

- id: key-without-effect
  severity: warning
  class: futile
  meaning: the chart does not read a new or changed key
  cause: >-
    `diff --base` found a new key that is not in the chart's defaults, and the chart renders the same objects without
    the key. Usually the key is misspelled or indented incorrectly. A changed value for such a key is also reported if
    no object of the app changes.
  fix: Compare the key with the chart's `values.yaml`.
  example: |-
    image:
      tag: "3"
      replicaCount: 4   # belongs beside image

- id: object-pruned
  severity: warning
  class: harm
  meaning: a sync could prune a resource worth keeping
  cause: >-
    `diff --manifests` found that the chart no longer renders a resource that holds data, has volumes or is marked with
    `helm.sh/resource-policy`. A sync with pruning deletes it.
  fix: To keep it, set `Prune=false` on it first.
  example: |-
    kubectl annotate pvc uploads -n shop \
      argocd.argoproj.io/sync-options=Prune=false

- id: object-random
  severity: info
  class: notice
  meaning: field changes on every render
  cause: The chart generates the value, such as a password, so `diff --manifests` did not compare it.
  fix: No action is needed.
  example: |-
    password: {{ randAlphaNum 16 | b64enc }}

- id: root-app-failing
  severity: warning
  class: futile
  meaning: the sync of the root app fails
  cause: >-
    Argo CD is retrying a failed sync of the root app, or has given up on the current commit. Changed Application files
    may not be applied, even if Argo CD shows the root app as Synced. `status` exits with code 1, and `--wait` does not
    succeed.
  fix: >-
    Fix the cause in Argo CD's message. Once Argo CD has given up on a commit, it does not retry that commit. Push
    another commit, or run the patch that `status` prints.
  example: |-
    kubectl describe applications.argoproj.io gitops-ns-argocd -n argocd

- id: status-no-repo
  severity: info
  class: notice
  meaning: no values repo was checked
  cause: Without a clone, `status` cannot show overrides, drift or unpushed changes.
  fix: Pass a clone with `--repo`.
  example: |-
    kubectl apl status --repo ../values

- id: status-operator-unknown
  severity: info
  class: notice
  meaning: cannot tell whether apl-operator is running
  cause: >-
    The operator's state could not be read. If it is running, it restores the old `spec.source` of migrated apps, and
    its reconciliations may fail unnoticed.
  fix: Ask someone with access to check.
  example: |-
    kubectl get deployment apl-operator -n apl-operator

- id: controller-stopped
  severity: warning
  class: notice
  meaning: apl-controller has stopped
  cause: >-
    A controller has run in this cluster, but none has renewed its Lease in the last minute. Nothing commits what
    apl-operator computes.
  fix: >-
    Find out why its pod is not running. If you no longer want the controller, uninstall it. If you keep its namespace,
    also delete the ConfigMap and the Lease named `apl-controller`.
  example: |-
    kubectl describe pods -n apl-controller

- id: controller-failing
  severity: warning
  class: notice
  meaning: the last round of apl-controller failed
  cause: The controller could not read its Secret, reach git, push, or write to the cluster. The message has the error.
  fix: Fix the cause. The controller tries again at least once a minute, and reads its Secret each time.
  example: |-
    kubectl logs deployment/apl-controller -n apl-controller

- id: operator-failing
  severity: warning
  class: notice
  meaning: apl-operator does not apply the settings
  cause: >-
    The operator's last reconciliation failed, or the operator has upgraded itself but has not upgraded any app yet.
    Upgrades and changes from the web console are then not applied to any app, and git is not updated. The warning also
    appears for about a minute at the start of a healthy upgrade.
  fix: >-
    Read the operator's log, and correct the settings that the log mentions. The operator tries again after each commit,
    and every five minutes.
  example: |-
    kubectl logs deployment/apl-operator -n apl-operator

- id: controller-suspended
  severity: warning
  class: notice
  meaning: apl-controller is suspended
  cause: >-
    Someone ran `kubectl apl controller suspend`. The controller still counts the apps that are out of date, but it does
    not commit, publish schemas or collect submissions.
  fix: Resume the controller when your work is done.
  example: |-
    kubectl apl controller resume
