apiVersion: batch/v1
kind: CronJob
metadata:
  name: SERVICE-cleanup
spec:
  schedule: 15 3 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: cleanup
            image: registry.example.test/SERVICE
            args: [cleanup, --older-than=720h]
            envFrom:
            - configMapRef:
                name: SERVICE
