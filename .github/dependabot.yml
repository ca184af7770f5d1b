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
          - github.com/argoproj/argo-cd/gitops-engine/*
          - helm.sh/*
          - k8s.io/*
          - sigs.k8s.io/*
          - oras.land/*
          - github.com/open-policy-agent/cert-controller
    ignore:
      - dependency-name: github.com/itchyny/gojq # It follows Argo CD, since its releases change the results of expressions.
      - dependency-name: github.com/argoproj/argo-cd/v3 # The tests run the version that App Platform ships.
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
