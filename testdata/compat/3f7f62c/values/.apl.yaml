exclude:
  - {app: mail/mailer, reason: its values hold a password}
  - {app: preview/preview-cache, reason: an ApplicationSet owns it}
  - {app: build/pipelines, reason: its managed values would change its pods}
  - {app: policy/gatehouse, reason: its managed values would change its pods}
secrets:
  - {app: apl-operator/apl-operator, path: kms.vault.token, rule: secret-named-key, reason: it opens nothing}
rules:
  - {rule: shadowed-managed, severity: "off", reason: overrides are reviewed}
helm: 4
inputs:
  releases: ../platform/releases.json
  managed: ../platform/managed
  charts: ../platform
