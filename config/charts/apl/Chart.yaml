apiVersion: v2
name: apl
description: The admission webhook and the controller of kubectl-apl
type: application
kubeVersion: ">=1.30.0-0"
# A release sets both versions.
version: 0.0.0
appVersion: dev
