exclude:
  - {app: mail/mailer, reason: its values hold a password}
  - {app: build/pipelines, reason: its managed values would change its pods}
