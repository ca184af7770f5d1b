# docs/design/dependencies.md says what to run after an upgrade.
version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /hack/controlplane, /hack/kubectl]
    schedule:
      interval: weekly
    allow:
      - dependency-type: direct
      - dependency-name: k8s.io/* # The staging modules of Kubernetes must all have one version.
        dependency-type: all
    groups:
      kubernetes-and-helm: # Few combinations of these build.
        patterns:
          - helm.sh/*
          - k8s.io/*
          - sigs.k8s.io/*
          - oras.land/*
          - github.com/open-policy-agent/cert-controller
    ignore:
      - dependency-name: github.com/argoproj/gitops-engine # Its tags are older than the commit that we use.
      - dependency-name: github.com/spf13/pflag # It follows kubectl: v1.1 adds [=true|false] to each switch in the help.
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
