apiVersion: ichor.maesh.dev/v1alpha1
kind: TalosCluster
metadata: {name: prod, namespace: ichor-system, annotations: {ichor.maesh.dev/allow-delete: "true"}}
spec: {cni: {preset: cilium}, endpoint: {}, patches: []}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: ichor.maesh.dev/v1alpha1
kind: TalosMachine
metadata: {name: one, namespace: ichor-system, finalizers: [ichor.maesh.dev/machine-removal]}
spec: {clusterRef: {name: prod}, approvalState: approved, endpoint: 192.0.2.1, nodeLabels: {rack: "007"}}
---
apiVersion: ichor.maesh.dev/v1alpha1
kind: TalosMachine
metadata: {name: two, namespace: ichor-system}
spec: {clusterRef: {name: prod}, approvalState: pending}
---
apiVersion: ichor.maesh.dev/v1alpha1
kind: TalosConfigPatch
metadata: {name: sysctls, namespace: ichor-system}
spec: {clusterRef: {name: prod}, config: {machine: {sysctls: {vm.max_map_count: "262144"}, install: {wipe: null}}}}
---
apiVersion: ichor.maesh.dev/v1alpha1
kind: TalosEtcdBackup
metadata: {name: nightly, namespace: ichor-system}
spec: {clusterRef: {name: prod}, schedule: "0 3 * * *", s3: {secretRef: {name: backups}}, retention: 9007199254740993}
