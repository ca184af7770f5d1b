#!/usr/bin/env bash
# Usage: move-packages.sh FILE
# In the checkout of a release, gives each package of FILE the path that it has today, so that apidiff takes its types for the
# same. Released signatures name these internal packages, which no other program can import. A line of FILE is "OLD NEW".
set -euo pipefail

while read -r old new; do
	compgen -G "$old/*.go" >/dev/null || continue
	mkdir -p "$new"
	mv "$old"/*.go "$new"
	find . -name '*.go' -exec sed -i.old "s|/$old\"|/$new\"|" {} +
done <"$1"
