name: Set up
description: Installs Go and micromamba, and restores what an earlier run of this job has built.
inputs:
  job:
    description: Names the cache. Without it, nothing is restored.
    default: ""
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version-file: go.mod
        cache: false
    - uses: mamba-org/setup-micromamba@v2 # for hack/tools.sh
      with:
        init-shell: none
    - if: inputs.job != ''
      uses: actions/cache@v4
      with:
        path: |
          ~/.cache/go-build
          ~/.cache/kubectl-apl-tools
        key: ${{ runner.os }}-${{ inputs.job }}-${{ hashFiles('**/go.sum', 'Makefile', 'hack/**/*.sh') }}
        restore-keys: ${{ runner.os }}-${{ inputs.job }}-
