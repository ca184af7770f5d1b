topic: Secrets
rules:
- id: secret-object
  severity: error, info
  class: leak
  meaning: a Secret with data
  cause: An embedded resource of kind Secret has `data` or `stringData`. Base64 does not protect it in git.
  fix: >-
    Use a SealedSecret or an ExternalSecret. If the value is safe to store in git, accept it under `secrets:` in
    `.apl.yaml`.
  example: |-
    extraObjects:
    - apiVersion: v1
      kind: Secret
      stringData: {login: warm-kettle-19}

- id: secret-private-key
  severity: error, info
  class: leak
  meaning: private key
  cause: >-
    The text contains a private key: PEM, base64-encoded PEM, a JSON Web Key, or an age, PuTTY or SSH2 key.
  fix: >-
    Store the key in a Secret and refer to it by name. If the value is safe to store in git, accept it under `secrets:`
    in `.apl.yaml`.
  example: |-
    kubectl create secret tls web-tls -n shop --cert=tls.crt --key=tls.key

- id: secret-docker-config
  severity: error, info
  class: leak
  meaning: registry credentials in a Docker config
  cause: A Docker config contains the login for an image registry.
  fix: >-
    Store it in a Secret and list that under `imagePullSecrets`. If the value is safe to store in git, accept it under
    `secrets:` in `.apl.yaml`.
  example: |-
    imagePullSecrets:
    - name: registry-login

- id: secret-url-password
  severity: error, info
  class: leak
  meaning: password or token in a URL
  cause: >-
    A URL contains a password or another part that grants access, such as a SAS signature or the end of a webhook path.
  fix: >-
    Read the credentials, or the whole URL, from a Secret. If the value is safe to store in git, accept it under
    `secrets:` in `.apl.yaml`.
  example: |-
    database: postgres://shop:warm-kettle-19@db:5432/shop

- id: secret-authorization
  severity: error, info
  class: leak
  meaning: credentials in an Authorization header
  cause: An Authorization header has literal credentials, such as a bearer token.
  fix: Read the header from a Secret. If the value is safe to store in git, accept it under `secrets:` in `.apl.yaml`.
  example: |-
    headers:
      Authorization: Bearer warm-kettle-19

- id: secret-password-hash
  severity: error, info
  class: leak
  meaning: password hash
  cause: >-
    The text contains a hash in htpasswd, `/etc/shadow`, LDAP, PostgreSQL, Django or Argon2 format. Anyone who has it
    can guess passwords offline.
  fix: >-
    Store the hash in a Secret and refer to it by name. If the value is safe to store in git, accept it under `secrets:`
    in `.apl.yaml`.
  example: |-
    kubectl create secret generic web-auth -n shop --from-file=auth=.htpasswd

- id: secret-named-key
  severity: error, info
  class: leak
  meaning: a key that is named like a secret has a plaintext value
  cause: >-
    A key such as `password` or `apiToken` has a literal value, or a value nested under a key such as `secrets` looks
    like a secret.
  fix: >-
    Use the chart's option for an existing Secret, often `existingSecret`. If the value is safe to store in git, accept
    it under `secrets:` in `.apl.yaml`.
  example: |-
    # .apl.yaml, at the root of the values repo
    secrets:
      - app: mail/mailer
        path: smtp.auth.password
        rule: secret-named-key
        reason: a documented default, replaced at start-up

- id: secret-named-env
  severity: error, info
  class: leak
  meaning: plaintext value in a secret-like variable
  cause: >-
    An entry with `name` and `value`, such as an environment variable, has a secret-like name and a literal value.
  fix: Use `valueFrom.secretKeyRef`. If the value is safe to store in git, accept it under `secrets:` in `.apl.yaml`.
  example: |-
    env:
    - name: DB_PASSWORD
      valueFrom:
        secretKeyRef: {name: db, key: password}

- id: secret-argument
  severity: error, info
  class: leak
  meaning: secret in a command-line argument
  cause: An argument with a secret-like name has a literal value.
  fix: >-
    Pass it through an environment variable from a Secret. If the value is safe to store in git, accept it under
    `secrets:` in `.apl.yaml`.
  example: |-
    args:
    - --password=warm-kettle-19   # use --password=$(DB_PASSWORD)

- id: secret-java-property
  severity: error, warning, info
  class: leak, notice
  meaning: secret in a Java system property
  cause: >-
    A `-D` property with a secret-like name has a literal value. The JDK's default, `changeit`, is only a warning.
  fix: >-
    Pass it through an environment variable from a Secret. If the value is safe to store in git, accept it under
    `secrets:` in `.apl.yaml`.
  example: |-
    javaOpts: -Djavax.net.ssl.keyStorePassword=warm-kettle-19

- id: secret-assignment
  severity: error, info
  class: leak
  meaning: secret in a script, config text or comment
  cause: >-
    Text assigns a literal value to a secret-like name, or states a secret in a sentence.


    In a comment such as `the password is ...`, the next word is treated as a secret if it has a digit, a symbol or
    unusual capitalization. A quoted word after `:`, `=` or `->` is also treated as a secret. A plain word is reported
    only if the whole line is `name: word`.
  fix: >-
    Mount the text from a Secret, use an environment variable, or remove the comment. If the value is safe to store in
    git, accept it under `secrets:` in `.apl.yaml`.
  example: |-
    initScript: |
      export DB_PASSWORD=warm-kettle-19

- id: secret-rendered
  severity: error, info
  class: leak
  meaning: the chart puts a generated value into a Secret
  cause: >-
    A value looks randomly generated, and the chart renders it into a Secret. The name of the key does not matter. Every
    command that writes values runs this check on values that are not in git yet.
  fix: >-
    Use a reference to an existing Secret. If the value is not a secret, such as a client ID, accept it under `secrets:`
    in `.apl.yaml`.
  example: |-
    secrets:
    - {app: shop/web, path: oidc.clientId, rule: secret-rendered, reason: a public ID}

- id: secret-unscanned
  severity: error, info
  class: leak
  meaning: too large or deeply nested to scan for secrets
  cause: >-
    The content is nested too deeply or repeated too often through aliases. In submitted values, the scan also stops
    when there are too many possible secrets.
  fix: >-
    Flatten or shorten the content. You can accept a deeply nested path in `.apl.yaml`. You cannot add an exception for
    a scan that stopped early.
  example: |-
    secrets:
    - app: shop/web
      path: dashboards.main   # copy the path from the finding
      rule: secret-unscanned
      reason: generated dashboard without credentials

- id: secret-gitleaks-<id>
  severity: error, info
  class: leak
  meaning: token or key in a known format
  cause: >-
    A default rule of gitleaks v8.30.1 matched a value, a key, a comment or base64 content (one level deep). The id ends
    with the gitleaks rule, such as `github-pat`. A match that another secret rule already reports is not reported
    again.


    References, placeholders, paths, digests, plain names under `generic-api-key`, and commit ids in a file that
    mentions sourcegraph are ignored. Image names and tags are ignored unless they contain a token in a known format.
    Rules for `.tf`, `.php`, `nuget.config` and `.p12` files do not apply.
  fix: >-
    Use a reference, and revoke the secret if it was ever pushed. Accept a false positive by its full rule id in
    `.apl.yaml`. A `gitleaks:allow` comment has no effect.
  example: |-
    secrets:
    - app: shop/web
      path: docs.sample
      rule: secret-gitleaks-github-pat
      reason: made-up token on a help page
