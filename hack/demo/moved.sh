#!/bin/sh
# Sets up the demo platform as an app's owner finds it, and prints the path of its values repo: six apps have moved,
# .apl.yaml names the charts, and a folder beside the clone stands in for the git server.
#
# Usage: hack/demo/moved.sh [DIR], with kubectl-apl in PATH
set -eu

command -v kubectl-apl >/dev/null || { echo 'kubectl-apl not found; run make build, and add bin/ to PATH' >&2; exit 2; }
dir=$("$(dirname -- "$0")/setup.sh" "$@")
cd "$dir/values"
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE

# The exit code is 1, because three apps are blocked.
kubectl-apl migrate -f ../live --keep-going --backup ../backup.yaml >/dev/null || [ $? -eq 1 ]
# With the platform's tag, a preview knows that these are the charts that run.
charts() { git -C ../apl-core -c user.name=Demo -c user.email=demo@example.test -c commit.gpgSign=false -c tag.gpgSign=false "$@"; }
charts init -q -b main --template=
charts add -A
charts commit -q -m 'The charts of the demo platform'
charts tag v6.2.0
printf 'inputs:\n  charts: ../apl-core\n' >.apl.yaml
git add .apl.yaml
git commit -q -m 'Say where the charts are'
git init -q --bare -b main --template= ../values.git
git remote add origin "$dir/values.git"
git push -q -u origin main
pwd
