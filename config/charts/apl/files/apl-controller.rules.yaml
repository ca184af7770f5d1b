# Only the replica that holds the Lease sets these metrics. The others report 0.
groups:
  - name: apl-controller
    rules:
      - alert: AplGitBehind
        expr: max(apl_controller_apps_behind) > 0
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: Git is behind apl-operator.
          description: Changes from the console or an upgrade do not reach some apps. Run kubectl apl status.
      # A controller that is gone, or has never reached git, counts no apps. It makes a round at least every five minutes.
      - alert: AplControllerFailing
        expr: absent(apl_controller_last_success_timestamp_seconds > time() - 15 * 60)
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: apl-controller is down, or its rounds fail.
          description: Git may be behind apl-operator. Run kubectl apl status.
