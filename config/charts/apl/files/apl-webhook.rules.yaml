groups:
  - name: apl-webhook
    rules:
      # Every replica sets this metric. It is 0 without a certificate, and absent once a scrape fails.
      - alert: AplWebhookDown
        expr: absent(apl_webhook_certificate_expiry_timestamp_seconds > time())
        for: 5m
        labels:
          namespace: apl-webhook
          severity: {{ or (eq .Values.mode "enforce") .Values.instances.enabled | ternary "critical" "warning" }}
        annotations:
          summary: No replica of apl-webhook is serving.
          description: Submissions are rejected. Applications are rejected in enforce mode, and unchecked in the others. Run kubectl get pods -n apl-webhook.
      # The webhook and cert-manager both renew it 30 days before its end.
      - alert: AplWebhookCertificateExpiring
        expr: min(apl_webhook_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
        for: 15m
        labels:
          namespace: apl-webhook
          severity: warning
        annotations:
          summary: The certificate of apl-webhook expires within 14 days.
          description: Its renewal is overdue. Read the log of apl-webhook, or of cert-manager if that issues it.
