# The apps of the platform: what is on, and their settings. Yours to edit: kubectl apl keeps what you write.
# Made from env/apps, whose sha256 was 635fdd1befe29738b519d34649b3eb20d05c89581d3d7f0fe31597f1a96d4ebb
apps:
    telemetry:
        enabled: true
        resources:
            collector:
                limits:
                    cpu: "1"
                    memory: 1Gi
                requests:
                    cpu: 200m
                    memory: 512Mi
