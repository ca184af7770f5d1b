name: kubectl-apl
description: Validates an Argo CD repository, and shows in a comment what a pull request does to the cluster.
branding:
  icon: check-circle
  color: blue

inputs:
  path:
    description: The folder of the repository.
    default: .
  charts:
    description: A checkout of apl-core, for its charts.
    default: ""
  args:
    description: Flags for both validate and diff, such as --fetch for a chart from a new host. They are split at white space; quotes have no meaning.
    default: ""
  validate-args:
    description: Arguments for validate only, such as --skip-charts. Unless validate-fail-on is set too, existing errors then fail the job.
    default: ""
  validate-fail-on:
    description: Which findings of validate fail the job. It takes error, warning or never, and is error by default. Outside a values repo, only those that the change adds count.
    default: ""
  diff-args:
    description: Arguments for diff only, such as the names of apps. Each pair of path and diff-args has its own comment.
    default: ""
  fail-on:
    description: What fails the job in a pull request, a merge queue or a push. It goes to diff --fail-on, and is harm by default. With never, no difference does.
    default: ""
  validate:
    description: Set it to false to get only the preview.
    default: "true"
  comment:
    description: Set it to false to get the preview only in the job's summary.
    default: "true"
  token:
    description: The token for the comment. It needs write access to pull requests.
    default: ${{ github.token }}
  version:
    description: The release to install (vX.Y.Z), or "source" for a build. By default, the action's ref if that is a release, or else "source". Gitea does not tell the ref.
    default: ""
  repository:
    description: The URL of a fork or mirror to download the release from. By default, the one in release.env.
    default: ""

# Expressions go into env, never into run, where their text would become part of the script.
runs:
  using: composite
  steps:
    - name: Choose a release or a build
      id: choose
      shell: sh
      run: sh "$GITHUB_ACTION_PATH/ci/github.sh" choose
      env:
        APL_VERSION: ${{ inputs.version }}
        APL_VALIDATE: ${{ inputs.validate }}
        APL_VALIDATE_FAIL_ON: ${{ inputs.validate-fail-on }}
        APL_COMMENT: ${{ inputs.comment }}

    - name: Restore an earlier build
      id: cache
      if: ${{ steps.choose.outputs.version == 'source' }}
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        key: ${{ steps.choose.outputs.key }}
        path: ${{ steps.choose.outputs.built }}

    - name: Set up Go
      if: ${{ steps.choose.outputs.version == 'source' && steps.cache.outputs.cache-hit != 'true' }}
      uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with:
        go-version: stable
        cache: false # its key must be a file in the workspace

    - name: Install kubectl-apl
      id: install
      shell: sh
      run: sh "$GITHUB_ACTION_PATH/ci/github.sh" install
      env:
        APL_VERSION: ${{ steps.choose.outputs.version }}
        APL_REPOSITORY: ${{ inputs.repository }}
        APL_BUILT: ${{ steps.choose.outputs.built }}

    # It is saved before any file of the pull request is read, and even if the job fails later.
    - name: Save the build
      if: ${{ steps.choose.outputs.version == 'source' && steps.cache.outputs.cache-hit != 'true' }}
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        key: ${{ steps.choose.outputs.key }}
        path: ${{ steps.choose.outputs.built }}

    - name: Validate
      if: ${{ inputs.validate == 'true' }}
      shell: sh
      run: sh "$GITHUB_ACTION_PATH/ci/github.sh" validate
      env:
        APL_PATH: ${{ inputs.path }}
        APL_CHARTS: ${{ inputs.charts }}
        APL_ARGS: ${{ inputs.args }}
        APL_VALIDATE_ARGS: ${{ inputs.validate-args }}
        APL_VALIDATE_FAIL_ON: ${{ inputs.validate-fail-on }}
        APL_BASE: ${{ github.event.pull_request.base.sha }}
        APL_HEAD: ${{ github.event.pull_request.head.sha }}
        APL_QUEUE_REF: ${{ github.event.merge_group.base_ref }}
        APL_QUEUE_BASE: ${{ github.event.merge_group.base_sha }}
        APL_BEFORE: ${{ github.event.before }}
        APL_DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}

    # Outside a values repo, this step also validates the change, since it finds the base.
    - name: Preview the change
      id: preview
      if: ${{ !cancelled() && steps.install.outcome == 'success' && steps.choose.outputs.previews == 'true' }}
      shell: sh
      run: sh "$GITHUB_ACTION_PATH/ci/github.sh" preview
      env:
        APL_PATH: ${{ inputs.path }}
        APL_CHARTS: ${{ inputs.charts }}
        APL_ARGS: ${{ inputs.args }}
        APL_VALIDATE: ${{ inputs.validate }}
        APL_VALIDATE_ARGS: ${{ inputs.validate-args }}
        APL_VALIDATE_FAIL_ON: ${{ inputs.validate-fail-on }}
        APL_DIFF_ARGS: ${{ inputs.diff-args }}
        APL_FAIL_ON: ${{ inputs.fail-on }}
        APL_BRANCH: ${{ github.event.pull_request.base.ref }}
        APL_HEAD: ${{ github.event.pull_request.head.sha }}
        APL_BASE: ${{ github.event.pull_request.base.sha }}
        APL_QUEUE_REF: ${{ github.event.merge_group.base_ref }}
        APL_QUEUE_BASE: ${{ github.event.merge_group.base_sha }}
        APL_BEFORE: ${{ github.event.before }}
        APL_DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}

    # The steps that read the pull request's files do not get the token.
    - name: Comment on the pull request
      if: ${{ !cancelled() && steps.preview.outputs.file != '' && inputs.comment == 'true' && github.event_name == 'pull_request' }}
      shell: sh
      run: sh "$GITHUB_ACTION_PATH/ci/github.sh" comment
      env:
        APL_TOKEN: ${{ inputs.token }}
        APL_FILE: ${{ steps.preview.outputs.file }}
        APL_CREATE: ${{ steps.preview.outputs.create }}
        APL_PULL_REQUEST: ${{ github.event.pull_request.number }}
        APL_HEAD_REPOSITORY: ${{ github.event.pull_request.head.repo.full_name }}
