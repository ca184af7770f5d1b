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
          summary: Apps are behind apl-operator.
          description: Changes from the console or an upgrade do not reach some apps. Run kubectl apl status.
      - alert: AplOperatorFailing
        expr: max(apl_controller_operator_failing) > 0
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: The rounds of apl-operator fail.
          description: Changes from the console or an upgrade reach no app. Run kubectl apl status.
      - alert: AplAppAbandoned
        expr: max by (app) (apl_controller_app_abandoned) > 0
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: apl-operator no longer writes a moved app.
          description: apl-operator has not written {{ "{{ $labels.app }}" }}, so it gets no updates. Run kubectl apl status.
      - alert: AplOverrideConflict
        expr: max(apl_controller_override_conflicts) > 0
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: An override no longer follows the platform.
          description: A list or text lacks a change of the platform, because that change conflicts with an edit. Run kubectl apl status.
      # A running controller releases an app at its deadline. Of one that is gone, only the last values are left.
      - alert: AplPauseOverdue
        expr: >-
          max by (application) (apl_controller_pause_deadline_timestamp_seconds > 0) < time()
          or (max by (application) (last_over_time(apl_controller_pause_deadline_timestamp_seconds[1h]) > 0) < time()
          unless on () apl_controller_last_success_timestamp_seconds > 0)
        for: 2m
        labels:
          namespace: apl-controller
          severity: critical
        annotations:
          summary: An app is still paused or suspended after its deadline.
          description: Argo CD neither syncs nor heals {{ "{{ $labels.application }}" }}. kubectl apl status gives the command that releases it.
      # A controller that is gone counts no apps. It makes a round at least every five minutes.
      - alert: AplControllerFailing
        expr: absent(apl_controller_last_success_timestamp_seconds > time() - 15 * 60)
        for: 15m
        labels:
          namespace: apl-controller
          severity: warning
        annotations:
          summary: apl-controller is down, or its rounds fail.
          description: Git may be behind apl-operator. Run kubectl apl status.
