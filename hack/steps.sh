#!/bin/sh
# Makes some targets in turn, stops at the first that fails, and ends with the time of each.
#
#   hack/steps.sh TARGET...
#
# One target may end with "&". It runs beside those after it, and its output follows theirs.
set -u
dir=$(mktemp -d) || exit 2
trap 'rm -rf "$dir"' EXIT
trap 'rm -rf "$dir"; kill 0' INT # A shell makes its background jobs ignore Ctrl-C.
: >"$dir/beside"
: >"$dir/times"

# since NAME START prints a name, and the time that has passed since START.
since() {
	seconds=$(($(date +%s) - $2))
	printf '%-16s %3d:%02d' "$1" $((seconds / 60)) $((seconds % 60))
}

# step TARGET makes a target, and notes its time and whether it has failed.
step() {
	printf '\n==== make %s\n' "$1"
	start=$(date +%s)
	verdict=
	"${MAKE:-make}" --no-print-directory "$1" || verdict=' FAILED'
	echo "$(since "$1" "$start")$verdict" >>"$dir/times"
	[ -z "$verdict" ]
}

begin=$(date +%s)
status=0
beside=
for target; do
	case $target in
	*'&')
		step "${target%&}" >"$dir/beside" 2>&1 &
		beside=$!
		;;
	*)
		step "$target" || { status=1; break; }
		;;
	esac
done
if [ -n "$beside" ]; then
	wait "$beside" || status=1
	cat "$dir/beside"
fi

printf '\n==== minutes:seconds\n'
cat "$dir/times"
since total "$begin"
echo
exit "$status"
