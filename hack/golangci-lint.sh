#!/bin/sh
# Puts a version of golangci-lint into a file. Building it takes minutes, so the script first looks for that version on the PATH
# and on conda-forge. Usage, through make: hack/golangci-lint.sh VERSION FILE
set -eu
[ $# -eq 2 ] || { echo "usage: $0 VERSION FILE" >&2; exit 2; }
number=${1#v} file=$2
mkdir -p "$(dirname "$file")"
work=$(mktemp -d "$file.XXXXXX")
trap 'rm -rf "$work"' EXIT
program=$work/bin/golangci-lint

if [ "$(golangci-lint version --short 2>/dev/null)" = "$number" ]; then
	mkdir "$work/bin"
	cp "$(command -v golangci-lint)" "$program"
elif micromamba create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge "golangci-lint=$number" >/dev/null 2>&1; then
	program=$work/conda/bin/golangci-lint
else
	echo "building golangci-lint $number, once, because neither the PATH nor micromamba has it; this takes some minutes"
	GOBIN=$work/bin GOOS='' GOARCH='' "${GO:-go}" install "github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v$number"
fi

# The rename comes last, so that a run that was stopped leaves no half file.
mv "$program" "$file"
