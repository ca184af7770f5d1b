# With a file in this folder, the operator makes the root app before the move.
apiVersion: v1
kind: ConfigMap
metadata:
  name: notes
  namespace: argocd
