# Written by kubectl apl. Argo CD does not read this file.
# follow: edits that are made again on each new managed value. keep: overrides that are meant whole.
version: 1
follow:
  args:
    had:
    - "--domain"
    - "--verbose"
    remove:
    - index: 1
      was: "--verbose"
  config:
    lines:
    - add:
      - timeout 90
      remove:
      - timeout 30
  env:
    add:
    - name: MINE
      value: "1"
  "env[name=LEVEL].value":
    set: debug
    was: info
  hosts:
    add:
    - mine.test
keep:
  ports: sha256:b022d439d70b
