- id: kubectl-apl-validate
  name: kubectl apl validate
  description: Refuses a commit that adds a plaintext secret or an error to a values repo or to another Argo CD repository.
  entry: ci/pre-commit.sh
  language: script
  # With these, nothing that the inputs of .apl.yaml name has to be on this machine. A user's args replace them.
  args: [--charts-optional, --releases=]
  # validate reads the index itself, and so also sees deleted files.
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, manual]
  minimum_pre_commit_version: 3.2.0
