#!/bin/sh
# Shows kubectl-apl on the recorded cluster in testdata/platform: the move, an edit, its undo and a refused mistake. It ends
# with a preview in a plain repository. It fails unless every command has the expected exit code.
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

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-demo.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# A git config of the user, a hook template or a surrounding repo must not change what is shown.
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE
export HOME="$tmp/home" XDG_CONFIG_HOME="$tmp/home/.config" GIT_CONFIG_GLOBAL="$tmp/home/.gitconfig" GIT_CONFIG_NOSYSTEM=1
export GIT_PAGER=cat LC_ALL=C TZ=UTC COLUMNS=120
# The author is known from the environment only, and the dates are fixed, so that every run shows the same.
export GIT_AUTHOR_NAME=Demo GIT_AUTHOR_EMAIL=demo@example.test
export GIT_COMMITTER_NAME=Demo GIT_COMMITTER_EMAIL=demo@example.test
export GIT_AUTHOR_DATE=2026-10-05T09:00:00+00:00 GIT_COMMITTER_DATE=2026-10-05T09:00:00+00:00

title() {
	printf '\n# %s\n' "$1"
}

# run CODE COMMAND... shows the command as one would type it, runs it, and ends the demo unless it exits with CODE.
run() {
	want=$1
	shift
	printf '$ %s\n' "$*"
	got=0
	"$@" || got=$?
	if [ "$got" -ne "$want" ]; then
		echo "demo: '$*' ended with exit code $got, expected $want" >&2
		exit 1
	fi
}

mkdir -p "$tmp/bin" "$HOME"
case $BIN in
*.exe) cp "$BIN" "$tmp/bin/kubectl-apl.exe" ;;
*) ln -s "$BIN" "$tmp/bin/kubectl-apl" ;;
esac
PATH=$tmp/bin:$PATH
# Short relative paths, so that nothing shown depends on where the demo runs.
cd "$tmp"

"$root/hack/demo/setup.sh" . >/dev/null
cd values
"$root/hack/demo/charts.sh"

title "Move four apps of a platform to git. The folder live has the cluster's Applications."
run 0 kubectl-apl migrate telemetry gatehouse pipelines edge-router/edge-router -f ../live --backup ../backup.yaml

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
