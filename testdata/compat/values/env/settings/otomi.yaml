kind: AplCapabilitySet
metadata:
    name: otomi
spec:
    git:
        branch: main
        email: platform@example.test
        # where the platform kept this repo before version 6
        repoUrl: https://gitea.old.example.test/platform/values.git
        username: platform
    globalPullSecret:
        username: platform
    hasExternalDNS: false
    isMultitenant: true
    version: v6.2.0
