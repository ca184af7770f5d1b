#!/bin/sh
# Sets up the demo platform as an app's owner finds it, and prints the path of its values repo: six apps have moved,
# .apl.yaml names the charts, and a folder beside the clone stands in for the git server.
#
# Usage: hack/demo/moved.sh [DIR], with kubectl-apl in PATH
set -eu

command -v kubectl-apl >/dev/null || { echo 'kubectl-apl not found; run make build, and add bin/ to PATH' >&2; exit 2; }
scripts=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
dir=$("$scripts/setup.sh" "$@")
cd "$dir/values"
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE

# The exit code is 1, because three apps are blocked.
kubectl-apl migrate -f ../live --charts ../apl-core --keep-going --backup ../backup.yaml >/dev/null || [ $? -eq 1 ]
"$scripts/charts.sh"
git init -q --bare -b main --template= ../values.git
git remote add origin "$dir/values.git"
git push -q -u origin main
pwd
