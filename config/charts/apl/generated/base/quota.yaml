# Generated from config/base/quota.yaml by make generate. Do not edit.
# Google's clusters take pods of a system priority only where a quota speaks of it. This one limits nothing.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values: [system-cluster-critical]
