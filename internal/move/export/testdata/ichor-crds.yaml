# Kinds of ichor (api/v1alpha1), as far as they matter here: names, scope, and that every field is kept.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: talosclusters.ichor.maesh.dev}
spec:
  group: ichor.maesh.dev
  names: {kind: TalosCluster, listKind: TalosClusterList, plural: talosclusters, singular: taloscluster}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: talosmachines.ichor.maesh.dev}
spec:
  group: ichor.maesh.dev
  names: {kind: TalosMachine, listKind: TalosMachineList, plural: talosmachines, singular: talosmachine}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: talosconfigpatches.ichor.maesh.dev}
spec:
  group: ichor.maesh.dev
  names: {kind: TalosConfigPatch, listKind: TalosConfigPatchList, plural: talosconfigpatches, singular: talosconfigpatch}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: talosstorages.ichor.maesh.dev}
spec:
  group: ichor.maesh.dev
  names: {kind: TalosStorage, listKind: TalosStorageList, plural: talosstorages, singular: talosstorage}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: talosetcdbackups.ichor.maesh.dev}
spec:
  group: ichor.maesh.dev
  names: {kind: TalosEtcdBackup, listKind: TalosEtcdBackupList, plural: talosetcdbackups, singular: talosetcdbackup}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
