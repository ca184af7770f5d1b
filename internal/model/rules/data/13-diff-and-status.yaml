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
    The cluster runs a commit that is not in this clone or lacks a value file, or `--repo` is not a git repository.
  fix: Fetch, and check that `--repo` is a clone of the repo that Argo CD syncs.
  example: |-
    git fetch

- id: preview-failed
  severity: error
  class: futile
  meaning: the app does not render after the change
  cause: >-
    With `--base`, and in `validate` outside App Platform: Helm fails, a value file or a folder is missing, a file or the Application is invalid, or the render
    exceeds a limit. Argo CD would stop syncing the app. If one value is the cause, the finding points to it.
  fix: Correct the reported file. If the chart needs an API of your cluster, pass `--api-versions`.
  example: |-
    kubectl apl diff --base main --api-versions monitoring.coreos.com/v1

- id: app-unchecked
  severity: warning
  class: notice
  meaning: the app cannot be rendered here, and is not checked
  cause: >-
    In `validate`, outside App Platform: the app needs a plugin, a generator that asks a server, or a feature that is not
    supported. With `--skip-charts`, so does an app whose chart is not available. It is not counted among the checked apps.
    With `--staged` or `--changed-since`, a changed file that no app reads gets this warning too. So does a file that looks like
    an Application or an ApplicationSet, but has a template action where YAML allows none.
  fix: Follow the reason. To silence an app that only Argo CD can render, set the rule to `off` in `.apl.yaml`.
  example: |-
    kubectl apl validate -f clusters.yaml

- id: app-at-risk
  severity: warning
  class: futile
  meaning: the objects of the app may not run as they are
  cause: >-
    In `validate`, outside App Platform: an object refers to one that is missing, or Pod Security refuses its pods.
  fix: Correct the object that the finding names.
  example: |-
    kubectl apl render shop

- id: preview-input
  severity: warning
  class: notice
  meaning: the app was rendered from other input than Argo CD gets
  cause: >-
    With `--base`: a chart came from the cache or from a stand-in, or a schema's remote `$ref` was not checked.
  fix: Pass `--fetch` for current charts, and `--schema-dir` for schemas.
  example: |-
    kubectl apl diff --base main --fetch

- id: argocd-differs
  severity: warning, info
  class: notice
  meaning: only some versions of Argo CD render the app
  cause: >-
    The version of Argo CD is not known, or lacks its patch number. The app needs something that only newer versions have, such as
    Helm 4, or has something that newer versions refuse, such as an external `$ref` in a chart's schema. The app is rendered as
    the versions do that accept it. With `--base`, the finding is a note if the base has it too.
  fix: Name the version in `.apl.yaml`. The app then passes without this finding, or fails.
  example: |-
    argocd: 3.5.13

- id: entry-unmatched
  severity: warning
  class: futile
  meaning: an entry of a kustomization matches nothing
  cause: >-
    With `--base`, and in `validate`: Kustomize skips an entry of `images`, or a patch whose `target` selects no object. Often a
    base has renamed the image already. A patch also comes before the `namespace`, `namePrefix` and `labels` of its own
    kustomization. Components and remote bases are not checked, and an app gets at most 20 of these warnings.
  fix: Name the image or the object as the bases leave it, or remove the entry.
  example: |-
    images:
    - name: registry.example.test/shop # the newName in the base
      newTag: 1.5.0

- id: change-overridden
  severity: warning, info
  class: futile
  meaning: a changed value reaches no object
  cause: >-
    With `--base`: the change edits a value, and another place wins over it in every app that reads the file. That can be a later
    value file, inline values, a parameter, an `.argocd-source` file, or an entry or a patch of an overlay. The finding is a note
    if the file is shared, and the change reaches one of its apps in another way.
  fix: Change the value in the place that wins, or remove it there.
  example: |-
    kubectl apl why deployment/billing image

- id: template-not-rendered
  severity: info
  class: notice
  meaning: the assumed values do not render the changed lines
  cause: >-
    With `--base`: the chart's Application is not in git, so the chart got its default values. The real ones may switch
    the changed lines on.
  fix: Pass the real Application.
  example: |-
    kubectl apl diff --base main -f application.yaml

- id: manifests-unknown
  severity: error
  class: unchecked
  meaning: cannot compare manifests
  cause: >-
    With `--manifests`: the chart is unavailable or does not render with the repo's values, or `ignoreDifferences` is
    invalid in the Application or in `argocd-cm`.
  fix: Pass `--charts`, or fix the reported values or setting.
  example: |-
    kubectl apl diff shop/web --manifests --charts ../apl-core

- id: object-unknown
  severity: error
  class: unchecked
  meaning: cannot compare a resource with the cluster
  cause: >-
    With `--manifests`: you may not read the resource, the cluster does not serve its kind (the CRD may be new), or a
    dry run was rejected.
  fix: Get the missing permission, install the CRD, or fix what the API server rejected.
  example: |-
    kubectl auth can-i get deployments -n shop

- id: field-kept
  severity: warning
  class: notice
  meaning: a field that git lacks stays in the cluster
  cause: >-
    With `--manifests --server-side`: Helm or Argo CD has set the field, and the chart no longer renders it. A sync leaves it,
    because another field manager owns it. That is usually `helm`, since the platform's installer creates the core apps with Helm.
  fix: >-
    Run the printed `kubectl patch`. A change of a pod template restarts its pods. If an override has removed the field, the
    controller or `reconcile --push --wait` removes it too.
  example: |-
    kubectl apl diff cert-manager --manifests --server-side

- id: object-immutable
  severity: error, warning
  class: futile
  meaning: an immutable field would change
  cause: >-
    The API server rejects changes to fields such as selectors, a StatefulSet's volume claims or a binding's role, so
    the sync would fail. This is a warning in `diff --manifests` and `migrate --verify=manifests`. It is an error when a
    PersistentVolumeClaim's file would be rewritten.
  fix: >-
    Keep the old value (`--exact` in `migrate`), or replace the resource once Argo CD has the commit, which stops its
    pods. For a claim, restore the setting, or back up its data and edit the file yourself to replace the volume.
  example: |-
    kubectl apl values web --set persistence.size=10Gi --allow-immutable

- id: object-refused
  severity: warning, info
  class: futile
  meaning: the API server refuses a resource
  cause: >-
    A field has the wrong type or an invalid value, a required one is missing, or server-side apply meets an unknown
    one, so the sync will fail. This is a warning in `diff --manifests`. With `--base`, it is a note about a changed
    resource that the base has with the same problem; a new problem is the risk `refused`.
  fix: Correct the value that becomes the reported field.
  example: |-
    kubectl explain deployment.spec.template.spec.containers.resources

- id: object-dropped
  severity: warning
  class: futile
  meaning: the API server drops an unknown field
  cause: >-
    With `--base` or `--manifests`: a resource gains a field that its kind does not have. The sync succeeds, but the
    field has no effect.
  fix: Check the field's spelling and indentation.
  example: |-
    kubectl explain deployment.spec

- id: object-suspect
  severity: error, warning
  class: futile
  meaning: an object may not arrive as it is written
  cause: >-
    One of these: an app renders an object twice, and Argo CD applies only the last copy; `resource.exclusions`
    or `resource.inclusions` of argocd-cm keeps Argo CD from applying its kind;
    a list gets an entry twice, which client-side apply mishandles; an object has the fields of a built-in
    kind, but another API group; a custom resource without a known CRD has an older version than the others of its kind; a
    new Application is in another namespace than all others; a field of `metadata` stands beside it; one of Kubernetes' own
    API groups has no such kind; an image name is missing or invalid; a manifest has only
    metadata, so that its object has to exist; an amount of memory or storage lacks its unit, or has `m` for `Mi`;
    a DaemonSet leaves nodes; an operator leaves the existing claims as they are; Pod Security forbids the pods; a SealedSecret has the
    encrypted data of another name or namespace; or the API server refuses an object under a condition that only
    the cluster knows.


    An amount that is too small to work, such as the memory `512m`, cannot be meant. In an edit, it is an error.
  fix: Follow the advice of the finding, and compare with the live object.
  example: |-
    env:
    - {name: LEVEL, value: info}
    - {name: LEVEL, value: debug}   # the pods can keep info

- id: list-had-duplicate
  severity: warning
  class: notice
  meaning: a changed list had an entry twice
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
    With `--base`: the change adds an object that another app has too. Each sync then takes it from the other app, and
    either can prune it. It is a note if both have the same content, or if the object is a namespace. An added object with other
    content is the risk `object-conflict`, unless the roots of the two apps name other environments.
  fix: Keep the object in one app, or give it another name.
  example: |-
    kubectl apl diff --base main -o wide

- id: namespace-unknown
  severity: warning, info
  class: notice
  meaning: nothing in git creates an object's namespace
  cause: >-
    With `--base`: an added object is in a namespace that no app creates or uses. Its sync fails unless the cluster has
    the namespace. It is a warning if the name is one letter from a known one, or seems swapped with
    the name of the object.
  fix: Correct the name, add a Namespace, or give the Application the sync option `CreateNamespace=true`.
  example: |-
    syncPolicy:
      syncOptions: [CreateNamespace=true]

- id: project-unknown
  severity: info
  class: notice
  meaning: git does not have an Application's project
  cause: >-
    With `--base`: an Application gets a project that git does not have, and that no other app uses. It does not sync
    unless the cluster has the project.
  fix: Correct the name, or add the AppProject. Pass it with `-f` to have its rules checked.
  example: |-
    kubectl get appprojects -n argocd

- id: replicas-autoscaled
  severity: warning
  class: futile
  meaning: an autoscaler overrules the new number of replicas
  cause: >-
    A HorizontalPodAutoscaler or a KEDA ScaledObject of the same app targets the workload.
  fix: >-
    Change the bounds of the autoscaler instead.
  example: |-
    replicas: 8   # beside maxReplicas: 4

- id: image-digest-stale
  severity: warning
  class: futile
  meaning: a new tag keeps the old digest, so the old image runs
  cause: >-
    A node pulls an image by its digest, and ignores the tag beside it.
  fix: >-
    Change the digest too, or remove it.
  example: |-
    image: shop:1.5.0@sha256:1a2b...   # the digest of 1.4.0

- id: number-exponent
  severity: warning
  class: futile
  meaning: a number renders with an exponent
  cause: >-
    Helm reads each number of a value file as a float, and a template prints one of a million or more with an exponent. The
    change brings such a text into an object.
  fix: Write the number as a string, in quotes or with `--set-string`.
  example: |-
    buffer: 8388608   # renders as 8.388608e+06

- id: platform-downgrade
  severity: warning
  class: harm
  meaning: the platform's version goes back
  cause: >-
    An upgrade migrates the platform's settings, and setting the version back does not undo that. The earlier apl-operator can then find an app
    disabled, and delete it with its data. For example, v7 deletes the settings of Keycloak, so v6.6 deletes Keycloak's database.
  fix: >-
    Override the value that does harm, or upgrade to a version with a fix. If the upgrade never ran, accept the rule in `preview.accept`.
  example: |-
    spec: {version: v6.6.0}   # env/settings/otomi.yaml had v7.0.0

- id: change-ignored
  severity: warning
  class: futile
  meaning: ignoreDifferences keeps this change from syncing
  cause: >-
    The app has `RespectIgnoreDifferences=true`, and its `ignoreDifferences` covers a field that the edit changes. A sync keeps the
    live value of that field.
  fix: Take the field out of `ignoreDifferences`, or change it where it is managed.
  example: |-
    ignoreDifferences:
    - {group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}

- id: variables-await-restart
  severity: info
  class: notice
  meaning: the pods get the new variables only when they restart
  cause: >-
    A workload reads a changed ConfigMap with `envFrom`, and its pod template stays the same. In an edit, this is a
    warning.
  fix: >-
    Restart the workload after the sync, or give its pods an annotation with a checksum of the ConfigMap.
  example: |-
    kubectl rollout restart deployment/shop -n shop

- id: sync-not-started
  severity: info
  class: notice
  meaning: this change starts no sync
  cause: >-
    Only hooks change, and Argo CD does not compare those. Or no changed file is in the Application's
    `manifest-generate-paths`, so Argo CD can keep its cached manifests. Or the Application has `skip-reconcile`, or
    the Secret of its cluster has it. In an edit, this is a warning.
  fix: >-
    Sync the app. For a file outside of the paths, do a hard refresh first, and add the path. If Argo CD skips the app,
    remove that annotation.
  example: |-
    argocd app get shop --hard-refresh && argocd app sync shop

- id: sync-manual
  severity: info
  class: notice
  meaning: the app has to be synced by hand
  cause: >-
    The objects of an app change, and its Application has no `syncPolicy.automated`, or has it switched off. Or
    its ApplicationSet has the strategy `RollingSync`, and the app is in no step, or in one with `maxUpdate` 0 or 0%.
  fix: >-
    Sync the app once its branch has the change.
  example: |-
    argocd app sync shop

- id: rolling-sync-stalls
  severity: warning
  class: harm
  meaning: a step of a RollingSync will never end
  cause: >-
    The change removes an object from an app of an ApplicationSet with a RollingSync, and the set's syncs do not prune it. So the app
    stays out of sync, and the apps of the later steps get no release until someone prunes the object.
  fix: Give the set's template `automated.prune`, or prune the object by hand after the push.
  example: |-
    argocd app sync shop-dev --prune

- id: signature-required
  severity: warning, info
  class: futile
  meaning: the app's project takes only signed commits
  cause: >-
    The AppProject has `signatureKeys`, or a policy in `sourceIntegrity`. After an unsigned commit, Argo CD syncs none of the project's
    apps from that branch, until a signed commit follows. This is a warning for an edit with `--push`, if git is not set to sign.
    We do not check which key signs.
  fix: Sign the commit with one of the project's keys. For a pull request, the last commit of the merge needs the signature.
  example: |-
    git config commit.gpgSign true

- id: rollout-held
  severity: info
  class: notice
  meaning: running pods do not get this change
  cause: >-
    The pod template of a workload changes, but the workload is paused, or has the update strategy `OnDelete`. Or a
    StatefulSet has a `partition`, which keeps that many pods as they are. In an edit, this is a warning.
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
    The Application's `image-list` annotation, or an ImageUpdater in the repo, names a changed image. What that tool
    writes wins over every value file. In an edit, this is a warning.
  fix: >-
    Change its version constraint, or take the image off its list.
  example: |-
    argocd-image-updater.argoproj.io/image-list: web=example.com/web:1.x

- id: null-dropped
  severity: warning
  class: futile
  meaning: a null in valuesObject does not reach the cluster
  cause: >-
    Client-side apply takes a null for the removal of its key. The app then shows Synced, and keeps the value that the
    null was to remove.
  fix: >-
    Move the null to a value file or to the text of `values`, or apply the Application with `ServerSideApply=true`.
  example: |-
    valuesObject:
      resources: {limits: {cpu: null}}

- id: null-depends-on-helm
  severity: warning
  class: notice
  meaning: a removal does not hold under Helm 4
  cause: >-
    Helm 4 drops a null in a chart's own values.yaml, so the default of its dependency stays. Argo CD has Helm 4 from
    3.5 on, and nothing says which one runs.
  fix: >-
    Set `helm:` in `.apl.yaml`, or move the null to a value file.
  example: |-
    helm: 3

- id: application-unapplied
  severity: info
  class: notice
  meaning: the edited Application has to be applied by hand
  cause: >-
    No known app applies the changed file of an Application or an ApplicationSet. In an edit, this is a warning.
  fix: >-
    Apply the file. If an app outside git does that, pass it with `-f`.
  example: |-
    kubectl apply -f apps/shop.yaml

- id: file-not-own
  severity: error
  class: harm
  meaning: the edit would go to a file that is not the app's own
  cause: >-
    Only a file such as a base or a common value file could take the edit. No other app in git reads that file, but one whose
    Application is elsewhere may. So nothing is written. The same holds for a folder behind a symbolic link, and for an
    Application that an overlay takes from a base and gives another destination.
  fix: >-
    If only this app reads the file, name it with `--file`; the report has the command. Or give the app an overlay, or a value
    file whose path has the app's environment.
  example: |-
    kubectl apl values shop-staging --unset replicas --file values/common.yaml

- id: branch-not-followed
  severity: warning
  class: notice
  meaning: the app follows another branch
  cause: >-
    The edited app, or the owner of its Application, follows another branch. The branch that is checked out is the
    default one, or other apps follow it.
  fix: >-
    Make the edit on the branch that the app follows, or merge it there.
  example: |-
    targetRevision: prod   # while main is checked out

- id: reference-misspelt
  severity: warning
  class: notice
  meaning: a new reference seems to be a slip
  cause: >-
    With `--base`: an object names a Secret, a key, a port, a variable or the like that no app provides. Git has one
    with almost that name, has the object without that key or port, has it in another API group, or has it in a file that
    no kustomization lists.
  fix: Correct the name, or add what is missing.
  example: |-
    secretKeyRef:
      name: db-logn   # the Secret is db-login

- id: variable-order
  severity: warning
  class: futile
  meaning: a variable refers to one that comes after it
  cause: >-
    Kubernetes expands `$(NAME)` only if NAME comes earlier in the list, or from `envFrom`. Kustomize puts the items of a patch first.
    If the reference has worked before the change, this is the risk `broken-reference`.
  fix: Put NAME first. In a patch, list it above the variable that uses it. To keep the text, write `$$(NAME)`.
  example: |-
    - {name: DB_URL, value: "postgres://$(DB_HOST)/shop"}
    - {name: DB_HOST, value: db}

- id: image-missing
  severity: warning
  class: futile
  meaning: the registry does not have a new image
  cause: >-
    The change gives an image another tag or digest. The registry serves the old image, and answers 404 for the new one, so the new pods
    cannot start. Only the CI check and commands with `--fetch` or `--push` ask the registry.
  fix: >-
    Correct the tag, or publish the image first. A pipeline that commits a tag before it builds the image passes `--yes`, or lowers
    this rule in `.apl.yaml`.
  example: |-
    image: registry.example.com/shop:1.1.O   # the letter O

- id: replicas-reset
  severity: warning, info
  class: futile
  meaning: a workload falls to 1 pod at the sync
  cause: >-
    The manifest no longer has `spec.replicas`, as when a chart turns on its autoscaler. The sync removes the field, and the API server
    sets it to 1. The other pods end before the autoscaler can react. This is a note if the app has no autoscaler for the workload, or if
    git does not show that the pods end.
  fix: >-
    Hand the field over in an earlier commit: give the Application the settings of the example, and wait for its sync. Or hand it over in
    the cluster, and then confirm the change. With client-side apply, remove the field with `kubectl apply edit-last-applied`. With
    server-side apply, apply a manifest that has only the name and the current replicas, with
    `kubectl apply --server-side --field-manager=handover`.
  example: |-
    ignoreDifferences: [{group: apps, kind: Deployment, name: shop, jsonPointers: [/spec/replicas]}]
    syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}

- id: volume-exclusive
  severity: warning
  class: futile
  meaning: new pods will wait for a volume that another pod has
  cause: >-
    Only one pod can use a PersistentVolumeClaim with the access mode `ReadWriteOncePod`. The change gives such a claim several pods.
    Or it starts a rolling update that keeps the old pod until the new one is ready.
  fix: >-
    Run one pod, or give each pod a claim of its own, as a StatefulSet does. Let an update stop the old pod first.
  example: |-
    strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}

- id: volume-shared
  severity: info
  class: notice
  meaning: a rolling update has to share a volume
  cause: >-
    A Deployment keeps its old pod until the new one is ready, and both use a PersistentVolumeClaim with the access mode `ReadWriteOnce`.
    That works on one node. On another node, the new pod waits with a Multi-Attach error.
  fix: >-
    Let an update stop the old pod first, unless the pods always get the same node.
  example: |-
    strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}

- id: target-port
  severity: warning
  class: notice
  meaning: a Service sends to a port that its pods have lost
  cause: >-
    With `--base`: a numeric `targetPort` has been a `containerPort` of the selected pods, and the change moves only one of the two.
    A container can listen on a port that it does not declare, so this is no risk.
  fix: Change both ports, or let the Service name the port.
  example: |-
    targetPort: 8080   # the container now has containerPort: 9090

- id: password-random
  severity: warning
  class: futile
  meaning: each sync replaces a password
  cause: >-
    A chart makes the data of a Secret at random. It may keep the old value with `lookup`, but that finds nothing in Argo CD.
    Certificates are not reported.
  fix: >-
    Give the chart an existing Secret. Or list the Secret's `/data` under `ignoreDifferences`, and add the sync option `RespectIgnoreDifferences=true`.
  example: |-
    password: {{ randAlphaNum 24 | b64enc }}

- id: reference-unknown
  severity: info
  class: notice
  meaning: no app provides what a new reference names
  cause: >-
    With `--base`: an object names another that nothing in git provides, such as a Secret that was created by hand.
  fix: Make sure that the cluster has it. A pod does not start without it.
  example: |-
    kubectl get secret -n shop registry-login

- id: value-file-skipped
  severity: warning, info
  class: notice
  meaning: a value file does not exist, and Argo CD skips it
  cause: >-
    With `--base`: an app with `ignoreMissingValueFiles` starts to lack a file of `helm.valueFiles`. It is a warning if
    the entry takes the place of a file that exists. The apps of an ApplicationSet get only the warning.
  fix: Correct the name, or add the file.
  example: |-
    valueFiles: [values-producton.yaml]   # the file is values-production.yaml

- id: key-without-effect
  severity: warning
  class: futile
  meaning: the chart does not read a new or changed key
  cause: >-
    With `--base`: the change adds a key that the chart's defaults lack, and the chart renders the same objects without
    it. Most often it is misspelt, or at the wrong depth. Another value for such a key counts too, if no object of the app changes.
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
    With `--manifests`: the chart no longer renders a resource that holds data, has volumes or is marked with
    `helm.sh/resource-policy`. A sync with pruning deletes it.
  fix: To keep it, set `Prune=false` on it first.
  example: |-
    kubectl annotate pvc uploads -n shop \
      argocd.argoproj.io/sync-options=Prune=false

- id: object-random
  severity: info
  class: notice
  meaning: field changes on every render
  cause: >-
    With `--manifests`: the chart generates the value, such as a password, so it was not compared.
  fix: No action is needed.
  example: |-
    password: {{ randAlphaNum 16 | b64enc }}

- id: root-app-failing
  severity: warning
  class: futile
  meaning: the sync of the root app fails
  cause: >-
    Argo CD is retrying a failed sync of the root app, or has given up on the current commit. Changed Application files
    may not arrive, even if Argo CD shows the root app as Synced. `status` exits 1, and `--wait` does not succeed.
  fix: >-
    Fix the cause in Argo CD's message. Argo CD does not sync a commit again that it has given up on. Push another, or run
    the patch that `status` gives.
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
  cause: The operator's state could not be read. If it is running, it restores the old `spec.source` of migrated apps, and its rounds may fail unnoticed.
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
    Find out why its pod is not running. If you no longer want the controller, uninstall it, and delete the ConfigMap
    and the Lease apl-controller if its namespace stays.
  example: |-
    kubectl describe pods -n apl-controller

- id: controller-failing
  severity: warning
  class: notice
  meaning: the last round of apl-controller failed
  cause: It could not read its Secret, reach git, push, or write to the cluster. The message has the error.
  fix: Fix the cause. The controller tries again at least once a minute, and reads its Secret each time.
  example: |-
    kubectl logs deployment/apl-controller -n apl-controller

- id: operator-failing
  severity: warning
  class: notice
  meaning: apl-operator does not apply the settings
  cause: >-
    Its last round has failed, or it has upgraded itself but no app yet. Changes from the console and upgrades then reach
    no app, and git stays as it is. The second form also appears for a minute at the start of a healthy upgrade.
  fix: Read the operator's log, and correct the settings that it names. It tries again after each commit, and every five minutes.
  example: |-
    kubectl logs deployment/apl-operator -n apl-operator

- id: controller-suspended
  severity: warning
  class: notice
  meaning: apl-controller is suspended
  cause: >-
    Someone ran kubectl apl controller suspend. The controller still counts the apps that are behind, but it commits,
    publishes and collects nothing.
  fix: Resume it when your work is done.
  example: |-
    kubectl apl controller resume
