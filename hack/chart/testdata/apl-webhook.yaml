# Tests for promtool. Its clock starts at 0, and a day has 86400 seconds.
rule_files: [apl-webhook.json]
tests:
  - name: one replica is lost, and the other is about to renew, with 30 days left
    interval: 1m
    input_series:
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="a"}', values: 2592000+0x60}
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="b"}', values: 2592000+0x10 stale}
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="without-certificate"}', values: 0+0x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 60m, exp_samples: []}

  - name: both replicas are lost, first for three minutes and then for good
    interval: 1m
    input_series:
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="a"}', values: 7776000+0x9 stale _ _ 7776000+0x6 stale}
    alert_rule_test:
      - {alertname: AplWebhookDown, eval_time: 12m}
      - {alertname: AplWebhookDown, eval_time: 24m}
      - alertname: AplWebhookDown
        eval_time: 25m
        exp_alerts: &down
          - exp_labels: {namespace: apl-webhook, severity: critical}
            exp_annotations:
              summary: No replica of apl-webhook is serving.
              description: Submissions are rejected. Applications are rejected in enforce mode, and unchecked in the others. Run kubectl get pods -n apl-webhook.

  - name: no replica has a certificate
    interval: 1m
    input_series:
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="a"}', values: 0+0x60}
    alert_rule_test:
      - {alertname: AplWebhookDown, eval_time: 60m, exp_alerts: *down}
      - {alertname: AplWebhookCertificateExpiring, eval_time: 60m}

  - name: one replica still serves a certificate with 13 days left
    interval: 1m
    input_series:
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="a"}', values: 7776000+0x60}
      - {series: 'apl_webhook_certificate_expiry_timestamp_seconds{pod="b"}', values: 1123200+0x60}
    alert_rule_test:
      - {alertname: AplWebhookDown, eval_time: 60m}
      - alertname: AplWebhookCertificateExpiring
        eval_time: 60m
        exp_alerts:
          - exp_labels: {namespace: apl-webhook, severity: warning}
            exp_annotations:
              summary: The certificate of apl-webhook expires within 14 days.
              description: Its renewal is overdue. Read the log of apl-webhook, or of cert-manager if that issues it.
