apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: growing}
provisioner: storage.example.test
allowVolumeExpansion: true
