topic: Risks
rules:
- id: data-loss
  severity: error, warning
  class: harm
  meaning: the change deletes data
  cause: >-
    The sync deletes an object that holds data, such as a claim or a database cluster, or creates it again.
    `reconcile`, `collect` and the controller report this as an error.
  fix: >-
    Keep the object, or back up its data. Then confirm, or name the object in `--accept-data-loss`. A pull request needs an entry
    in `preview.dataLoss` that names it.
  example: |-
    kubectl apl values wiki --set persistence.enabled=false --write \
      --accept-data-loss=docs/persistentvolumeclaim/wiki

- id: older-database
  severity: warning
  class: harm
  meaning: a database goes back to an older version
  cause: >-
    A database cannot open the data of a newer version. Which part of the version matters depends on the engine.
    Once the upgrade has run, the older server does not start, or its operator refuses the change.
  fix: >-
    Keep the newer version, and restore a backup into a new database if you need the older one. If the newer version has never
    started, going back is the repair, so confirm it.
  example: |-
    image: postgres:17  # was postgres:18

- id: newer-database
  severity: warning
  class: harm
  meaning: a database gets a version that cannot open its data
  cause: >-
    PostgreSQL does not start on the data of another major version, and the container keeps its volume and its data directory.
  fix: >-
    Start the new version on a new volume, and restore a dump. Or add an init container that runs `pg_upgrade`. If you have upgraded the
    data in another way, confirm the change.
  example: |-
    image: postgres:18  # was postgres:17

- id: refused
  severity: warning
  class: futile
  meaning: the sync can fail
  cause: >-
    The API server or Argo CD refuses an object. An edit reports a refusal that is certain as an error, under `values-refused`.
    It asks about one that depends on the cluster.
  fix: >-
    Correct the field that the report names.
  example: |-
    replicas: many

- id: immutable
  severity: warning
  class: futile
  meaning: an immutable field changes, so the sync can fail
  cause: >-
    The API server refuses to update the field, so the object has to be created again.
  fix: >-
    Keep the old value. Or pass `--allow-immutable` to the edit, and follow the steps that it prints.
  example: |-
    kubectl apl values wiki --set persistence.storageClass=fast --write --allow-immutable

- id: broken-reference
  severity: warning
  class: futile
  meaning: an object refers to one that will be missing
  cause: >-
    The change removes or renames a Secret, a key, a Service, a port or a variable that is still in use. Or a Service selects no pods any more.
    Or a pod gets a reference to a key that the ConfigMap or the Secret in git lacks. Or a readiness or startup probe names a port that
    its container lacks.
    Or the pods of a hook or of an early wave need an object that their own sync creates later, or a variable comes to stand before
    one that it refers to.
  fix: >-
    Change the reference too, or keep the object.
  example: |-
    secretKeyRef: {name: login, key: password}   # the change renames login

- id: pod-security
  severity: warning
  class: futile
  meaning: the namespace forbids the new pods
  cause: >-
    The sync succeeds, but the Pod Security level of the namespace admits no new pod of the workload.
  fix: >-
    Change the pod, or the label `pod-security.kubernetes.io/enforce` of the namespace.
  example: |-
    securityContext: {privileged: true}

- id: limit-range
  severity: warning
  class: futile
  meaning: a LimitRange refuses the new pods
  cause: >-
    The sync succeeds, but a LimitRange in git admits no new pod of the workload. An amount is outside its bounds, or a request
    is above its default limit.
  fix: >-
    Change the resources of the container, or the LimitRange.
  example: |-
    resources: {limits: {memory: 2Gi}}   # the LimitRange has max: {memory: 1Gi}

- id: object-conflict
  severity: warning
  class: harm
  meaning: two apps overwrite each other's object
  cause: >-
    The change makes an app apply an object that another app of the same Argo CD applies with other content.
  fix: >-
    Keep the object in one app, or give it another name or namespace.
  example: |-
    namespace: shop   # in the overlays of staging and of the canary

- id: breaking-crd
  severity: warning
  class: harm
  meaning: a CRD change breaks its stored resources
  cause: >-
    A CustomResourceDefinition loses a served version, or changes its storage version or its scope. A version that was marked
    as deprecated, and was not the storage version, may go.
  fix: >-
    Migrate the stored resources first.
  example: |-
    versions: [{name: v2}]   # v1 is gone

- id: leaves-nodes
  severity: warning
  class: harm
  meaning: a DaemonSet leaves nodes
  cause: >-
    A new node selector or affinity takes the pods of a DaemonSet off some nodes for good.
  fix: >-
    Check that those nodes do not need it, and confirm.
  example: |-
    nodeSelector: {pool: infra}

- id: prune
  severity: warning
  class: notice
  meaning: the sync deletes an object
  cause: >-
    The app no longer renders an object that holds no data.
  fix: >-
    Nothing, if the object is meant to go.
  example: |-
    ingress: {enabled: false}

- id: restart
  severity: warning
  class: notice
  meaning: a workload restarts
  cause: >-
    The pod template of a workload changes, so its pods are replaced.
  fix: >-
    Push at a time at which the workload may restart.
  example: |-
    resources: {limits: {memory: 2Gi}}

- id: image
  severity: warning
  class: notice
  meaning: a container gets another image
  cause: >-
    The change gives a container another image, tag or digest.
  fix: >-
    Nothing, if the image is meant.
  example: |-
    image: shop:1.5.0
