#!/bin/sh
# Shows kubectl-apl and apl-webhook on an API server. It fails unless every command has the expected exit code.
# With DEMO_SHELL, it starts that shell in place of the commands.
#
# Usage: make demo-cluster, which starts the servers (cluster_test.go) and sets DEMO_KUBECONFIG and KUBECTL.
set -eu

export KUBECONFIG="${DEMO_KUBECONFIG:?run make demo-cluster}"
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd)
BIN=$root/bin/kubectl-apl
# shellcheck source=hack/demo/session.sh
. "$root/hack/demo/session.sh"
ln -s "$KUBECTL" ../bin/kubectl
cp "$root"/testdata/demo/apply/*.yaml ..
git init -q --bare -b main --template= ../values.git
git remote add origin "$tmp/values.git"
git push -q -u origin main

if [ -n "${DEMO_SHELL:-}" ]; then
	echo "This is the demo's values repo, and kubectl uses the demo's API server. Type exit to remove both."
	PS1='demo$ ' "$DEMO_SHELL" || true
	exit
fi

title "Export a live Application, without what the cluster has added."
run 0 kubectl apl export edge-router/edge-router --dir ../exported

title "Move two live apps to git."
run 0 kubectl apl migrate telemetry edge-router/edge-router --backup ../backup.yaml

title "Validate the repo, as CI does."
run 0 kubectl apl validate

title "Change a workload, without knowing its chart."
run 0 kubectl apl set resources deployment/telemetry --limits=memory=3Gi --write

title "On a platform, Argo CD now applies the files, and apl-controller gives the webhook the charts' schemas."
run 0 kubectl apply --server-side --field-manager=argocd-controller -f env/manifests/namespaces/argocd/applications
run 0 kubectl apl schema publish --repo .

# The webhook learns of the schemas through a watch, and denies all values until then. After a minute, the next steps show what is wrong.
tries=60
while [ "$tries" -gt 0 ] && ! kubectl apply --dry-run=server -f ../valid-value.yaml >/dev/null 2>&1; do
	tries=$((tries - 1))
	sleep 1
done

title "The webhook denies a ConfigMap with a value that the vendor's schema refuses."
run 0 cat ../invalid-value.yaml
run 1 kubectl apply -f ../invalid-value.yaml

title "It denies an Application with swapped value files."
run 0 grep -A2 valueFiles ../swapped-files.yaml
# Argo CD owns spec.sources. Without --force-conflicts, the API server refuses the file before it asks the webhook.
run 1 kubectl apply --server-side --force-conflicts --dry-run=server -f ../swapped-files.yaml

title "A valid value is admitted, and collected into git."
run 0 kubectl apply -f ../valid-value.yaml
run 0 kubectl apl collect --push
run 0 git grep maxReplicas origin/main -- env/values/edge-router/edge-router/values.custom.yaml
