#!/bin/sh
# Shows kubectl-apl on a recording of the demo platform: the move, two mistakes that validate finds, an edit and its undo. It
# ends with a preview in a plain repository. It fails unless every command has the expected exit code.
#
# Usage: BIN=path/to/kubectl-apl hack/demo/demo.sh
# Needs git 2.28 or newer and a POSIX shell. Touches nothing outside a folder of its own, which it removes at its end.
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd)
BIN=${1:-${BIN:-$root/bin/kubectl-apl}}
case $BIN in
/*) ;;
*) BIN=$PWD/$BIN ;;
esac
if [ ! -x "$BIN" ]; then
	echo "demo: $BIN not found: run 'make build' first, or set BIN" >&2
	exit 2
fi

# shellcheck source=hack/demo/session.sh
. "$root/hack/demo/session.sh"
export KUBECONFIG="$tmp/no-cluster"
cp -R "$root/testdata/demo/recording" ..

title "Move four apps of a platform to git. A recording stands in for the cluster."
run 0 kubectl-apl migrate telemetry gatehouse pipelines edge-router/edge-router -f ../recording --backup ../backup.yaml

title "In CI, validate refuses a value by the schema of the vendor's chart."
echo 'autoscaling: {maxReplicas: many}' >>env/values/edge-router/edge-router/values.custom.yaml
run 1 kubectl-apl validate --changed-since HEAD
git checkout -q .

title "It also refuses swapped value files, with which the platform's values would win over yours."
application=env/manifests/namespaces/argocd/applications/edge-router-edge-router.yaml
git show "HEAD:$application" | sed -e '/values.managed.yaml/{h;d;}' -e '/values.custom.yaml/G' >"$application"
run 1 kubectl-apl validate --changed-since HEAD
git checkout -q .

title "See which file sets the memory of a pod."
run 0 kubectl-apl why telemetry-6d5f7c9b8-x2x4q resources.limits.memory

title "Change it, without knowing the chart."
run 0 kubectl-apl set resources deployment/telemetry --limits=memory=3Gi --write

title "Undo that."
run 0 kubectl-apl undo --write

title "A mistake never reaches git: this request is above the limit."
run 1 kubectl-apl set resources deployment/telemetry --requests=memory=64Gi --write

title "Check a change in a plain Argo CD repository: a new image, in a file that two environments share."
"$root/hack/demo/own.sh" "$tmp" >/dev/null
cd "$tmp/deploy"
git show HEAD:values/common.yaml | sed 's/shop:1.4.2/shop:1.5.0/' >values/common.yaml
run 1 kubectl-apl diff --base main
