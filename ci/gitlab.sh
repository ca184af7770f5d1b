#!/bin/sh
# Runs the job of gitlab.yml, which passes its inputs as APL_* variables. It leaves the reports in the working directory.
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
# shellcheck source=ci/lib.sh
. "$root/ci/lib.sh"

junit=kubectl-apl-validate.xml page=kubectl-apl-diff.html
# The merge request may hold a report of its own making, or a link by that name.
rm -rf -- "$junit" "$page"

# A runner may leave out a variable that is empty.
: "${APL_CHARTS:=}" "${APL_ARGS:=}" "${APL_VALIDATE_ARGS:=}" "${APL_DIFF_ARGS:=}"

ref=$APL_REF
is_release "$ref" || ref=source
KUBECTL_APL_REPOSITORY=${APL_REPOSITORY:-${KUBECTL_APL_REPOSITORY:-}} "$root/ci/install.sh" "$tmp/bin" "${APL_VERSION:-$ref}"
PATH=$tmp/bin:$PATH

# The first run is for the log. The second has the same verdict and warnings.
verdict=0
apl validate "$APL_VALIDATE_ARGS" -o text || verdict=$?
apl validate "$APL_VALIDATE_ARGS" -o junit >"$tmp/junit" 2>/dev/null || true
[ ! -s "$tmp/junit" ] || mv "$tmp/junit" "$junit"

case ${CI_MERGE_REQUEST_EVENT_TYPE:-} in
'') exit "$verdict" ;;
detached) base=$CI_MERGE_REQUEST_DIFF_BASE_SHA ;;
*) base=$CI_MERGE_REQUEST_TARGET_BRANCH_SHA ;; # merged results, or a merge train
esac
fetch_commit "$base" || fail "the target branch is not in this clone, and cannot be fetched; set the variable GIT_DEPTH to 0"

code=0
apl diff "$APL_DIFF_ARGS" "--base=$base" -o html >"$tmp/page" || code=$?
has_report "$code" "$tmp/page" || fail 'diff could not compare the change; the cause is above'
mv "$tmp/page" "$page"
echo "The merge request links to the preview, $page."
exit "$verdict"
