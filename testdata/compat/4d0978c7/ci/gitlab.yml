spec:
  inputs:
    source:
      type: string
    ref:
      type: string
    version:
      type: string
      default: ""
    repository:
      type: string
      default: ""
    path:
      type: string
      default: .
    charts:
      type: string
      default: ""
    args:
      type: string
      default: ""
    validate-args:
      type: string
      default: ""
    validate-fail-on:
      type: string
      default: ""
    diff-args:
      type: string
      default: ""
    fail-on:
      type: string
      default: ""
    validate:
      type: string
      default: "true"
    name:
      type: string
      default: kubectl-apl
    stage:
      type: string
      default: test
    image:
      type: string
      default: golang:1.26
