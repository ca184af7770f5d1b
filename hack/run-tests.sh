#!/bin/sh
# Runs the tests that ask for something, and no others. A build tag alone would only add them to those of make test.
#
#   hack/run-tests.sh TAG OTHER_TAGS go test FLAG...        the tests of the files that TAG adds to OTHER_TAGS
#   hack/run-tests.sh //test:NAME TAGS go test FLAG...      the tests whose comment ends with the line //test:NAME
set -euf
[ $# -ge 4 ] || { echo "usage: $0 TAG OTHER_TAGS go test FLAG..." >&2; exit 2; }
wanted=$1 other_tags=$2 go=$3
shift 2
cd "$(dirname "$0")/.."

# test_files TAGS prints the test files that are built with these tags, relative to the root.
test_files() {
	# shellcheck disable=SC2016 # The variables belong to the template.
	"$go" list -find -tags "$1" -f '{{$dir := slice .Dir (len .Module.Dir)}}
		{{- range .TestGoFiles}}.{{$dir}}/{{println .}}{{end}}
		{{- range .XTestGoFiles}}.{{$dir}}/{{println .}}{{end}}' ./...
}

files=$(test_files "$other_tags")
if [ "${wanted#//test:}" != "$wanted" ]; then
	tags=$other_tags
	marker=$wanted
else
	tags=$wanted,$other_tags
	marker=
	files=$(test_files "$tags" | grep -Fxv -e "$files" || true)
fi

# Each line has a package and the name of a test.
# shellcheck disable=SC2086 # Go files have no spaces in their names.
tests=$(awk -F '[ (]' -v marker="$marker" '
	/^func (Test|Fuzz|Example)/ && $2 != "TestMain" && (marker == "" || previous == marker) {
		dir = FILENAME
		sub("/[^/]*$", "", dir)
		print dir, $2
	}
	{ previous = $0 }' $files </dev/null)
[ -n "$tests" ] || { echo "$0: no test asks for $wanted" >&2; exit 1; }

names=$(echo "$tests" | cut -d ' ' -f 2 | sort -u | paste -s -d '|' -)
# The packages near the root hold whole programs. Their tests take longest, so they start first.
packages=$(echo "$tests" | cut -d ' ' -f 1 | awk -F / '{ print NF, $0 }' | sort -u | cut -d ' ' -f 2)
# shellcheck disable=SC2086 # Each package is an argument.
exec "$@" -tags "$tags" -run "^($names)\$" $packages
