name: Set up
description: Installs Go and micromamba, and restores what an earlier run of this job has built.
inputs:
  job:
    description: Names the cache. Without it, nothing is restored.
    default: ""
runs:
  using: composite
  steps:
    # go.mod names the oldest Go that builds us. Only the newest patch of that version has the fixes of the standard library.
    - id: go
      shell: bash
      run: sed -n 's/^go \([0-9]*\.[0-9]*\).*/minor=\1/p' go.mod >> "$GITHUB_OUTPUT"
    - uses: actions/setup-go@v7
      with:
        go-version: ${{ steps.go.outputs.minor }}
        check-latest: true
        cache: false
    - uses: mamba-org/setup-micromamba@v3 # for hack/tools.sh
      with:
        init-shell: none
    - if: inputs.job != ''
      uses: actions/cache@v6
      with:
        path: |
          ~/.cache/go-build
          ~/.cache/kubectl-apl-tools
        key: ${{ runner.os }}-${{ inputs.job }}-${{ hashFiles('**/go.sum', 'Makefile', 'hack/**/*.sh') }}
        restore-keys: ${{ runner.os }}-${{ inputs.job }}-
