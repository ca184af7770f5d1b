kind: AplCluster
metadata:
    name: cluster
spec:
    domainSuffix: apl.example.test
    name: demo
    owner: example
    provider: custom
