#!/bin/sh
# Draws the README's picture from a run on the demo platform, or checks that its text is still what that run prints.
#
# Usage: FREEZE=path/to/freeze hack/demo/picture.sh draw FILE.svg
#        hack/demo/picture.sh check FILE.svg
# Both need kubectl-apl in PATH.
set -eu

[ $# -eq 2 ] || { echo "usage: $0 draw|check FILE.svg" >&2; exit 2; }
picture=$(CDPATH='' cd -- "$(dirname -- "$2")" && pwd)/$(basename -- "$2")
tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-picture.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
export HOME="$tmp" XDG_CONFIG_HOME="$tmp" GIT_CONFIG_NOSYSTEM=1 TERM=xterm-256color
unset NO_COLOR
values=$("$(dirname -- "$0")/moved.sh" "$tmp/demo")
cd "$values"

arguments='set resources deployment/telemetry --limits=memory=3Gi'
cat >"$tmp/session.sh" <<END
stty cols 100 rows 40 <&1 2>/dev/null
echo '\$ kubectl apl $arguments'
kubectl-apl $arguments --no-pager 2>/dev/null
END

# A terminal wraps the lines, so only the other characters count.
characters() { tr -d ' \n\r'; }

case $1 in
draw)
	"$FREEZE" --execute "sh $tmp/session.sh" --window --padding 20 --border.radius 8 --font.family monospace --output "$picture"
	;;
check)
	sh "$tmp/session.sh" >"$tmp/printed"
	sed -n '/<text/p' "$picture" | sed "s/<[^>]*>//g; s/&quot;/\"/g; s/&apos;/'/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\\&/g" >"$tmp/shown"
	if [ "$(characters <"$tmp/shown")" != "$(characters <"$tmp/printed")" ]; then
		echo "$2 is out of date; run make picture. The demo prints:" >&2
		cat "$tmp/printed" >&2
		exit 1
	fi
	;;
*)
	echo "usage: $0 draw|check FILE.svg" >&2
	exit 2
	;;
esac
