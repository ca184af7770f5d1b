# A GitLab job that validates an Argo CD repository, and attaches to a merge request what it does to the cluster.
# With the CI/CD variable KUBECTL_APL_GITLAB_TOKEN, it also posts that as a comment.
spec:
  inputs:
    source:
      description: The git URL of kubectl-apl. On this GitLab, it is read with the job's token.
      type: string
    ref:
      description: Its tag, branch or commit, the same as in the include.
      type: string
    version:
      description: The release to install (vX.Y.Z), or "source" for a build. By default, ref if that is a release, or else "source".
      type: string
      default: ""
    repository:
      description: The URL of a fork or mirror to download the release from. By default, the one in release.env.
      type: string
      default: ""
    path:
      description: The folder of the repository.
      type: string
      default: .
    charts:
      description: A checkout of apl-core, for its charts.
      type: string
      default: ""
    args:
      description: Flags for both validate and diff, such as --fetch for a chart from a new host. They are split at white space; quotes have no meaning.
      type: string
      default: ""
    validate-args:
      description: Arguments for validate only, such as --skip-charts. Unless validate-fail-on is set too, existing errors then fail the job.
      type: string
      default: ""
    validate-fail-on:
      description: Which findings of validate fail the job. It takes error, warning or never, and is error by default. Outside a values repo, only those that the change adds count.
      type: string
      default: ""
    diff-args:
      description: Arguments for diff only, such as the names of apps.
      type: string
      default: ""
    fail-on:
      description: What fails the job in a merge request or a push. It goes to diff --fail-on, and is harm by default. With never, no difference does.
      type: string
      default: ""
    validate:
      description: Set it to false to get only the preview.
      type: string
      default: "true"
    name:
      description: The name of the job.
      type: string
      default: kubectl-apl
    stage:
      description: The stage of the job.
      type: string
      default: test
    image:
      description: An image with git, and with curl for a release or Go for a build.
      type: string
      default: golang:1.27
---
"$[[ inputs.name ]]":
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  interruptible: true
  timeout: 30 minutes
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      interruptible: false # The job of a later push does not check the commits of this one.
  # Inputs go into variables, never into script, where their text would become part of a command.
  variables:
    APL_SOURCE: $[[ inputs.source ]]
    APL_REF: $[[ inputs.ref ]]
    APL_VERSION: $[[ inputs.version ]]
    APL_REPOSITORY: $[[ inputs.repository ]]
    APL_PATH: $[[ inputs.path ]]
    APL_CHARTS: $[[ inputs.charts ]]
    APL_ARGS: $[[ inputs.args ]]
    APL_VALIDATE_ARGS: $[[ inputs.validate-args ]]
    APL_VALIDATE_FAIL_ON: $[[ inputs.validate-fail-on ]]
    APL_DIFF_ARGS: $[[ inputs.diff-args ]]
    APL_FAIL_ON: $[[ inputs.fail-on ]]
    APL_VALIDATE: $[[ inputs.validate ]]
  # An include brings only this file, so the job fetches the scripts. Git offers the token to this GitLab alone.
  script:
    - apl_source=$(mktemp -d)
    - git init --quiet "$apl_source"
    - >-
      GIT_TERMINAL_PROMPT=0 git -C "$apl_source" -c http.lowSpeedLimit=1 -c http.lowSpeedTime=60
      -c "credential.$CI_SERVER_URL.helper="'!f() { echo username=gitlab-ci-token; echo "password=$CI_JOB_TOKEN"; }; f'
      fetch --quiet --depth=1 -- "$APL_SOURCE" "$APL_REF"
    - git -C "$apl_source" checkout --quiet FETCH_HEAD
    - sh "$apl_source/ci/gitlab.sh"
  artifacts:
    when: always
    expose_as: Preview of the change
    paths:
      - kubectl-apl-diff.html
    reports:
      junit: kubectl-apl-validate.xml
