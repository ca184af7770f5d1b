# shellcheck shell=sh
# Functions that the scripts of this folder share. Sourcing it makes $tmp, a folder that is removed on exit.

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

fail() {
	printf 'error: %s\n' "$1" >&2
	exit 2
}

# need PROGRAM PURPOSE
need() {
	command -v "$1" >/dev/null || fail "$2 needs $1; install it, or add it to PATH"
}

# is_release NAME succeeds for the tag of a release, such as v1.2.3 or v1.2.3-rc.1.
is_release() {
	case $1 in *[!0-9A-Za-z.-]*) return 1 ;; esac
	printf '%s\n' "$1" | grep -Eq '^v[0-9]+\.[0-9]+\.[0-9]+(-.+)?$'
}

# apl COMMAND ARGS [FLAG...] runs kubectl-apl with the inputs of the job. ARGS is split at white space, and nothing in
# it is expanded. The flags come last, so they win.
apl() (
	name=$1 args=$2
	shift 2
	[ -z "$APL_CHARTS" ] || set -- "--charts=$APL_CHARTS" "$@"
	set -f
	# shellcheck disable=SC2086 # split on purpose
	kubectl-apl "$name" $APL_ARGS $args "--repo=$APL_PATH" "$@"
)

# fetch_commit ID fetches a commit if the clone lacks it. A complete clone stays complete.
fetch_commit() {
	git -C "$APL_PATH" cat-file -e "$1^{commit}" 2>/dev/null && return
	set -- origin "$1"
	[ "$(git -C "$APL_PATH" rev-parse --is-shallow-repository)" = false ] || set -- --depth=1 "$@"
	GIT_TERMINAL_PROMPT=0 git -C "$APL_PATH" -c http.lowSpeedLimit=1 -c http.lowSpeedTime=60 fetch --quiet --no-tags "$@"
}

# has_report CODE FILE succeeds if diff wrote a whole report. It also does so with exit code 2, when it found no
# difference but could not compare every app.
has_report() {
	[ "$1" -le 2 ] && [ -s "$2" ]
}
