# The steps of make ci as parallel jobs. Nightly, on request and for a release, they are those of make ci-full, and make vulncheck.
name: ci
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:
    inputs:
      full:
        description: Run the steps of make ci-full.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    env:
      LEVEL: ${{ (inputs.full || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'ci-full' || 'ci' }}
    outputs:
      level: ${{ env.LEVEL }}
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: make --silent "$LEVEL-jobs" | jq -Rr '"steps=" + (split(" ") | tojson)' >> "$GITHUB_OUTPUT"

  gate:
    name: ${{ matrix.step }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # test-install upgrades from the released charts
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: ${{ matrix.step }}
      - if: matrix.step == 'test-all' || matrix.step == 'test-release' || matrix.step == 'test-argocd' || startsWith(matrix.step, 'test-e2e')
        run: sudo apt-get update -q
      - if: matrix.step == 'test-argocd' || startsWith(matrix.step, 'test-e2e')
        run: sudo apt-get install -qy --no-install-recommends redis-server
      - if: matrix.step == 'test-all'
        run: sudo apt-get install -qy --no-install-recommends docker-registry
      - run: make ci CI_STEPS="$STEP"
        env:
          STEP: ${{ matrix.step }}

  vulncheck:
    needs: list
    if: needs.list.outputs.level == 'ci-full'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make vulncheck

  test-pods:
    needs: list
    if: needs.list.outputs.level == 'ci-full'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the test upgrades from a released chart
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: test-pods
      - uses: helm/kind-action@v1
        with:
          cluster_name: kind
      - run: |
          export KUBECONFIG=$HOME/.kube/config
          gateway=$(docker inspect -f '{{.NetworkSettings.Networks.kind.Gateway}}' kind-control-plane)
          make test-pods BUILDER=docker PODS_LOAD='kind load image-archive' GIT_HOST="$gateway"

  # A release has archives for these systems too. The demo moves a platform, and previews an override.
  demo:
    name: demo on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    env:
      CGO_ENABLED: "0"
      GOFLAGS: -trimpath
    steps:
      - run: git config --global core.autocrlf false # The shell cannot run scripts with CRLF.
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go build -o bin/ ./cmd/kubectl-apl
      - run: hack/demo/demo.sh "bin/kubectl-apl$(go env GOEXE)"
      - run: go vet ./...
