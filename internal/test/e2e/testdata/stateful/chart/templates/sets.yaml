{{- range $name, $whenDeleted := dict "kept" "Retain" "owning" "Delete" }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  replicas: 2
  podManagementPolicy: Parallel # No pod gets ready without a kubelet.
  serviceName: {{ $name }}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: {{ $whenDeleted }}, whenScaled: Retain}
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      containers: [{name: main, image: "images.example.test/main:1", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: growing, resources: {requests: {storage: {{ $.Values.size }}}}}
{{- end }}
