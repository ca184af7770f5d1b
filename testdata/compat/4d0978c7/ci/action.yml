inputs:
  path:
    default: .
  charts:
    default: ""
  args:
    default: ""
  validate-args:
    default: ""
  validate-fail-on:
    default: ""
  diff-args:
    default: ""
  fail-on:
    default: ""
  validate:
    default: "true"
  comment:
    default: "true"
  token:
    default: ${{ github.token }}
  version:
    default: ""
  repository:
    default: ""
