# shellcheck shell=sh
# Sourced by demo.sh and cluster.sh, which set root and BIN. It enters the demo platform's values repo, in a scratch folder
# that is removed at the end, and defines title and run.

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-demo.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' HUP PIPE TERM

# A git config of the user, a hook template or a surrounding repo must not change what is shown.
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE
export HOME="$tmp/home" XDG_CONFIG_HOME="$tmp/home/.config" GIT_CONFIG_GLOBAL="$tmp/home/.gitconfig" GIT_CONFIG_NOSYSTEM=1
unset XDG_CACHE_HOME XDG_STATE_HOME
export GIT_PAGER=cat LC_ALL=C TZ=UTC COLUMNS=120 KUBECTL_APL_REGISTRIES=none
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
