# Custom values: they win over values.managed.yaml. Yours to edit; kubectl apl leaves them alone.
args:
- "--domain=first.test"
hosts:
- mx.first.test
- mine.test
env:
- name: DOMAIN
  value: first.test
- name: LEVEL
  value: debug
- name: MINE
  value: "1"
config: |
  domain first.test
  queue 100
  retry 5
  timeout 90
ports:
- 587
