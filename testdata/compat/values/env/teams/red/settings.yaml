kind: AplTeamSettingSet
metadata:
    name: red
    labels:
        apl.io/teamId: red
spec:
    resourceQuota:
        - name: pods
          value: '40'
    selfService:
        teamMembers:
            createServices: true
