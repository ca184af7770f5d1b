#!/bin/sh
# Shows the main job of kubectl-apl on the recorded cluster in testdata/platform: the plan, the commit, the files, that a
# second run has nothing to do, an override that follows, and a preview.
# It is a check too: it fails unless every command ends with the exit
# code that the README of testdata/platform promises.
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

at() {
	export GIT_AUTHOR_DATE="$1" GIT_COMMITTER_DATE="$1"
}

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

head_of() {
	git -C values rev-parse HEAD
}

fail() {
	echo "demo: $1" >&2
	exit 1
}

mkdir -p "$tmp/bin" "$HOME"
case $BIN in
*.exe) cp "$BIN" "$tmp/bin/kubectl-apl.exe" ;;
*) ln -s "$BIN" "$tmp/bin/kubectl-apl" ;;
esac
PATH=$tmp/bin:$PATH
# Short relative paths, so that nothing shown depends on where the demo runs.
cd "$tmp"

at 2026-10-05T09:00:00+00:00
"$root/hack/demo/setup.sh" . >/dev/null
start=$(head_of)

set -- migrate -f live --repo values

title "The plan. Nothing is written; exit code 1, since some apps cannot move as they are."
run 1 kubectl-apl "$@" --dry-run
[ "$(head_of)" = "$start" ] || fail "a dry run made a commit"
[ -z "$(git -C values status --porcelain)" ] || fail "a dry run changed files"

title "The run. Exit code 1, since three apps stay blocked."
at 2026-10-05T09:30:00+00:00
run 1 kubectl-apl "$@" --keep-going --backup backup.yaml
moved=$(head_of)
[ "$moved" != "$start" ] || fail "the run made no commit"
[ "$(git -C values rev-list --count HEAD)" -eq 2 ] || fail "the run made more than one commit"
[ -z "$(git -C values status --porcelain)" ] || fail "the run left files uncommitted"

title "What is in the values repo now."
run 0 git -C values ls-files env
run 0 git -C values log -1 --stat

title "One app: managed values, custom values, and the Application that reads both."
run 0 cat values/env/values/observe/telemetry/values.managed.yaml
run 0 cat values/env/values/observe/telemetry/values.custom.yaml
run 0 cat values/env/manifests/namespaces/argocd/applications/observe-telemetry.yaml

title "Where its values come from, and the line that overrides one."
run 0 kubectl-apl values observe/telemetry --path collector.resources --repo values --charts apl-core
run 0 kubectl-apl values observe/telemetry --set collector.retention.days=90 --repo values --charts apl-core

title "More memory for a workload, without knowing its chart. The report names the key."
run 0 kubectl-apl set resources deployment/telemetry --limits=memory=3Gi --repo values --charts apl-core

title "Once more. There is nothing to do, and the commit is the same."
at 2026-10-05T10:00:00+00:00
run 1 kubectl-apl "$@" --keep-going
run 0 kubectl-apl reconcile -f live --repo values --check
run 0 git -C values log --oneline
[ "$(head_of)" = "$moved" ] || fail "the second run made a commit"
[ -z "$(git -C values status --porcelain)" ] || fail "the second run changed files"

title "An appended item. The platform then changes the list, and the app has both."
run 0 kubectl-apl values observe/telemetry --append collector.args=--query.timeout=2m --write --repo values --charts apl-core
sed 's/--web.listen=:9090/--web.listen=:9091/' live/applications.yaml > changed.yaml
mv changed.yaml live/applications.yaml
run 0 kubectl-apl reconcile -f live --repo values --charts apl-core
run 0 kubectl-apl values observe/telemetry --path collector.args --repo values --charts apl-core
for item in --web.listen=:9091 --query.timeout=2m; do
	grep -q -e "$item" values/env/values/observe/telemetry/values.custom.yaml || fail "the followed list lacks $item"
done

title "What an override would do to the cluster. Exit code 1, since it changes an image."
echo 'image: {tag: v2}' >> values/env/values/edge-router/edge-router/values.custom.yaml
run 1 kubectl-apl diff --base main --merge-base --repo values --charts apl-core --fail-on image
git -C values checkout -q -- .

title "The repo is valid. After a typo in a custom file, validate reports its line."
run 0 kubectl-apl validate --repo values --charts apl-core
printf 'autoscaling:\n  maxReplicas: many\n' >> values/env/values/edge-router/edge-router/values.custom.yaml
run 1 kubectl-apl validate --repo values --charts apl-core --changed-since HEAD
