kind: AplApp
metadata:
    name: telemetry
spec:
    enabled: true
    _rawValues: {}
    resources:
        collector:
            limits:
                cpu: "1"
                memory: 1Gi
            requests:
                cpu: 200m
                memory: 512Mi
