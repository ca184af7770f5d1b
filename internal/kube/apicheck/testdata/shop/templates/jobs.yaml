apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations: {helm.sh/hook: pre-upgrade}
spec:
  backoffLimit: 3
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: migrate
          image: {{ .Values.image }}
          resources: {{ toJson .Values.resources }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-index
spec:
  suspend: true
  completionMode: Indexed
  completions: 4
  parallelism: 2
  backoffLimitPerIndex: 1
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {containerName: index, operator: In, values: [2, 3]}
  successPolicy:
    rules: [{succeededIndexes: 0-2}]
  template:
    metadata:
      labels: {app: index}
    spec:
      restartPolicy: Never
      nodeSelector: {pool: batch}
      containers: [{name: index, image: {{ quote .Values.image }}}]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
spec:
  schedule: 30 2 * * *
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 120
  successfulJobsHistoryLimit: 2
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      template:
        spec:
          restartPolicy: Never
          containers: [{name: backup, image: {{ quote .Values.image }}}]
