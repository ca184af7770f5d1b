#!/bin/sh
# Fails unless each line of a page's console blocks is a line of a demo's output. Lines "..." stand for what the page
# leaves out.
# Usage: hack/demo/check-readme.sh PAGE < DEMO-OUTPUT
set -eu

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-readme.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
cat > "$tmp/output"
sed -n '/^```console$/,/^```$/p' "$1" | grep -v -e '^```' -e '^\.\.\.$' -e '^$' > "$tmp/shown" || {
	echo "$1 has no console block" >&2
	exit 1
}
if grep -Fxv -f "$tmp/output" "$tmp/shown" > "$tmp/stale"; then
	echo "$1 shows lines that the demo does not print (any more):" >&2
	cat "$tmp/stale" >&2
	exit 1
fi
