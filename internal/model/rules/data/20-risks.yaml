topic: Risks
rules:
- id: data-loss
  severity: error, warning
  class: harm
  meaning: the change deletes data
  cause: >-
    The sync deletes or recreates an object that holds data, such as a PVC or a database cluster. `reconcile`, `collect`
    and the controller report this as an error.
  fix: >-
    Keep the object, or back up its data. Then confirm, or pass the object to `--accept-data-loss`. In a pull request,
    add an entry for the object to `preview.dataLoss` in `.apl.yaml`.
  example: |-
    kubectl apl values wiki --set persistence.enabled=false --write \
      --accept-data-loss=docs/persistentvolumeclaim/wiki

- id: older-database
  severity: warning
  class: harm
  meaning: a database is downgraded to an older version
  cause: >-
    A database cannot open the data of a newer version. Which part of the version matters depends on the engine.
    Once the upgrade has run, the older server does not start, or its operator refuses the change.
  fix: >-
    Keep the newer version, and restore a backup into a new database if you need the older one. If the newer version
    never started, the downgrade is the correct fix, so confirm the change.
  example: |-
    image: postgres:17  # was postgres:18

- id: newer-database
  severity: warning
  class: harm
  meaning: a database gets a version that cannot open its data
  cause: >-
    PostgreSQL does not start on the data of another major version. The change upgrades PostgreSQL, but keeps the same
    volume and data directory.
  fix: >-
    Start the new version on a new volume, and restore a dump. Alternatively, add an init container that runs
    `pg_upgrade`. If you have upgraded the data in another way, confirm the change.
  example: |-
    image: postgres:18  # was postgres:17

- id: refused
  severity: warning
  class: futile
  meaning: the sync can fail
  cause: >-
    The API server or Argo CD rejects an object. If the rejection is certain, commands that edit an app report the error
    `values-refused` instead. If the rejection depends on the cluster, these commands prompt for confirmation.
  fix: Correct the field shown in the report.
  example: |-
    replicas: many

- id: immutable
  severity: warning
  class: futile
  meaning: an immutable field changes, so the sync can fail
  cause: >-
    The API server refuses to update the field, so the object has to be created again.
  fix: Keep the old value. Alternatively, pass `--allow-immutable` to the edit, and follow the steps that it prints.
  example: |-
    kubectl apl values wiki --set persistence.storageClass=fast --write --allow-immutable

- id: broken-reference
  severity: warning
  class: futile
  meaning: an object refers to one that will be missing
  cause: >-
    The change removes or renames a Secret, a key, a Service, a port or an environment variable that is still in use.
    The rule also covers the following cases.


    A Service no longer selects any pods. A pod refers to a key that is missing from the ConfigMap or Secret in git. A
    readiness or startup probe refers to a port that its container does not have. The pods of a hook or an early sync
    wave need an object that is created later in the same sync. An environment variable is now listed before a variable
    that it refers to.
  fix: >-
    Change the reference too, or keep the object.
  example: |-
    secretKeyRef: {name: login, key: password}   # the change renames login

- id: pod-security
  severity: warning
  class: futile
  meaning: the namespace forbids the new pods
  cause: The sync succeeds, but the Pod Security level of the namespace rejects the workload's new pods.
  fix: >-
    Change the pod, or the label `pod-security.kubernetes.io/enforce` of the namespace.
  example: |-
    securityContext: {privileged: true}

- id: limit-range
  severity: warning
  class: futile
  meaning: a LimitRange refuses the new pods
  cause: >-
    The sync succeeds, but a LimitRange in git rejects the workload's new pods. A request or limit is outside the
    allowed range, or a request exceeds the LimitRange's default limit.
  fix: >-
    Change the resources of the container, or the LimitRange.
  example: |-
    resources: {limits: {memory: 2Gi}}   # the LimitRange has max: {memory: 1Gi}

- id: object-conflict
  severity: warning
  class: harm
  meaning: two apps overwrite each other's object
  cause: After the change, two apps in the same Argo CD instance apply the same object with different content.
  fix: >-
    Keep the object in one app, or give it another name or namespace.
  example: |-
    namespace: shop   # in the overlays of staging and of the canary

- id: breaking-crd
  severity: warning
  class: harm
  meaning: a CRD change breaks its stored resources
  cause: >-
    A CustomResourceDefinition loses a served version, or changes its storage version or its scope. Removing a
    deprecated version is allowed, unless it was the storage version.
  fix: >-
    Migrate the stored resources first.
  example: |-
    versions: [{name: v2}]   # v1 is gone

- id: leaves-nodes
  severity: warning
  class: harm
  meaning: a DaemonSet leaves nodes
  cause: A new node selector or affinity permanently removes the DaemonSet's pods from some nodes.
  fix: Check that those nodes do not need the DaemonSet, and confirm the change.
  example: |-
    nodeSelector: {pool: infra}

- id: prune
  severity: warning
  class: notice
  meaning: the sync deletes an object
  cause: The app no longer renders the object, so the sync deletes it. The object holds no data.
  fix: If you intend to delete the object, no action is needed.
  example: |-
    ingress: {enabled: false}

- id: restart
  severity: warning
  class: notice
  meaning: a workload restarts
  cause: >-
    The pod template of a workload changes, so its pods are replaced.
  fix: Push the change at a time when a restart of the workload is acceptable.
  example: |-
    resources: {limits: {memory: 2Gi}}

- id: image
  severity: warning
  class: notice
  meaning: a container gets another image
  cause: >-
    The change gives a container another image, tag or digest.
  fix: If you intend to change the image, no action is needed.
  example: |-
    image: shop:1.5.0
