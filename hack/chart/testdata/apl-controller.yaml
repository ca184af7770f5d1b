# Tests for promtool. Its clock starts at 0.
rule_files: [apl-controller.json]
tests:
  - name: a round every five minutes, beside a replica without the Lease, and an app that is briefly behind
    interval: 5m
    input_series:
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="leader"}', values: 1+300x12}
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="standby"}', values: 0+0x12}
      - {series: 'apl_controller_apps_behind{pod="leader"}', values: 0+0x4 1 1 0+0x5}
    alert_rule_test:
      - {alertname: AplGitBehind, eval_time: 34m}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 59m, exp_samples: []}

  - name: the leader holds an app back
    interval: 1m
    input_series:
      - {series: 'apl_controller_apps_behind{pod="leader"}', values: 1+0x20}
      - {series: 'apl_controller_apps_behind{pod="standby"}', values: 0+0x20}
    alert_rule_test:
      - alertname: AplGitBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {namespace: apl-controller, severity: warning}
            exp_annotations:
              summary: Apps are behind apl-operator.
              description: Changes from the console or an upgrade do not reach some apps. Run kubectl apl status.

  - name: the platform has dropped an app
    interval: 1m
    input_series:
      - {series: 'apl_controller_app_abandoned{pod="leader",app="shop/web"}', values: 1+0x20}
    alert_rule_test:
      - alertname: AplAppAbandoned
        eval_time: 15m
        exp_alerts:
          - exp_labels: {app: shop/web, namespace: apl-controller, severity: warning}
            exp_annotations:
              summary: apl-operator no longer writes a moved app.
              description: apl-operator has not written shop/web, so it gets no updates. Run kubectl apl status.

  - name: every round fails after the first minute
    interval: 1m
    input_series:
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="leader"}', values: 60+0x60}
    alert_rule_test:
      - {alertname: AplControllerFailing, eval_time: 30m}
      - alertname: AplControllerFailing
        eval_time: 31m
        exp_alerts: &failing
          - exp_labels: {namespace: apl-controller, severity: warning}
            exp_annotations:
              summary: apl-controller is down, or its rounds fail.
              description: Git may be behind apl-operator. Run kubectl apl status.

  - name: a new pod never reaches git
    interval: 1m
    input_series:
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="old"}', values: 1+60x29 stale}
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="new"}', values: _x30 0+0x30}
    alert_rule_test:
      - {alertname: AplControllerFailing, eval_time: 44m}
      - {alertname: AplControllerFailing, eval_time: 45m, exp_alerts: *failing}

  - name: the rounds of the operator fail
    interval: 1m
    input_series:
      - {series: 'apl_controller_operator_failing{pod="leader"}', values: 1+0x20}
    alert_rule_test:
      - {alertname: AplOperatorFailing, eval_time: 14m}
      - alertname: AplOperatorFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {namespace: apl-controller, severity: warning}
            exp_annotations:
              summary: The rounds of apl-operator fail.
              description: Changes from the console or an upgrade reach no app. Run kubectl apl status.

  - name: a conflict is not answered
    interval: 1m
    input_series:
      - {series: 'apl_controller_override_conflicts{pod="leader"}', values: 1+0x20 0+0x5}
      - {series: 'apl_controller_override_conflicts{pod="standby"}', values: 0+0x26}
    alert_rule_test:
      - {alertname: AplOverrideConflict, eval_time: 14m}
      - alertname: AplOverrideConflict
        eval_time: 16m
        exp_alerts:
          - exp_labels: {namespace: apl-controller, severity: warning}
            exp_annotations:
              summary: An override no longer follows the platform.
              description: A list or text lacks a change of the platform, because that change conflicts with an edit. Run kubectl apl status.
      - {alertname: AplOverrideConflict, eval_time: 22m}

  - name: there is no controller
    interval: 1m
    alert_rule_test:
      - {alertname: AplControllerFailing, eval_time: 15m, exp_alerts: *failing}

  - name: one app is released in time, and the controller cannot release the other
    interval: 1m
    input_series:
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="leader"}', values: 1+60x20}
      - {series: 'apl_controller_pause_deadline_timestamp_seconds{application="shop-db"}', values: 600 600 0+0x18}
      - {series: 'apl_controller_pause_deadline_timestamp_seconds{application="shop-web"}', values: 600+0x20}
    alert_rule_test:
      - {alertname: AplPauseOverdue, eval_time: 10m}
      - alertname: AplPauseOverdue
        eval_time: 13m
        exp_alerts: &overdue
          - exp_labels: {application: shop-web, namespace: apl-controller, severity: critical}
            exp_annotations:
              summary: An app is still paused or suspended after its deadline.
              description: Argo CD neither syncs nor heals shop-web. kubectl apl status gives the command that releases it.

  - name: the controller goes while an app is paused, and a new one comes much later
    interval: 1m
    input_series:
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="old"}', values: 1+60x3 stale}
      - {series: 'apl_controller_pause_deadline_timestamp_seconds{pod="old", application="shop-db"}', values: 600 600 0 0 stale}
      - {series: 'apl_controller_pause_deadline_timestamp_seconds{pod="old", application="shop-web"}', values: 600+0x3 stale}
      - {series: 'apl_controller_last_success_timestamp_seconds{pod="new"}', values: _x20 1200+60x5}
    alert_rule_test:
      - {alertname: AplPauseOverdue, eval_time: 10m}
      - {alertname: AplPauseOverdue, eval_time: 13m, exp_alerts: *overdue}
      - {alertname: AplPauseOverdue, eval_time: 21m}
