# Managed values, written by kubectl apl from platform version v1.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings d60a5b37d0b0399a
# sha256 of the rest: 5da1f66bd00efea3ad6035ffeb9b655534a436d52662e43156e39ec75278a51c
hosts: [mx.first.test]
args: [--domain=first.test, --verbose]
env: [{name: DOMAIN, value: first.test}, {name: LEVEL, value: info}]
ports: [25]
config: |
  domain first.test
  queue 100
  retry 5
  timeout 30
