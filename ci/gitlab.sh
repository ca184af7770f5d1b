#!/bin/sh
# Runs the job of gitlab.yml, which passes its inputs as APL_* variables. It leaves the reports in the working directory.
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
# shellcheck source=ci/lib.sh
. "$root/ci/lib.sh"

# The programs that read the merge request's files do not get the token.
token=${KUBECTL_APL_GITLAB_TOKEN:-}
unset KUBECTL_APL_GITLAB_TOKEN

# api METHOD PATH [CURL_FLAG...] leaves the response in $tmp/response.
api() {
	method=$1 url=$CI_API_V4_URL/$2
	shift 2
	status=$(request "$token" "$method" "$url" "$@") || fail "GitLab's API did not answer; run the job again"
	case $status in 2??) return ;; esac
	fail "GitLab's API answered $method with status $status; check that KUBECTL_APL_GITLAB_TOKEN is valid and has the scope api"
}

# records prints a line for each user or note of the response: its id, its author's id, and the hash in the first line
# of a comment of ours. The default image has no jq. Once escapes are gone, quotes split JSON into strings and the rest.
records() {
	sed 's/\\u003c/</g; s/\\./_/g' "$tmp/response" | awk -v RS='"' '
		NR % 2 == 0 {
			if (isBody && $1 == "<!--" && $2 == "kubectl-apl") hash = $3
			text = $0
			next
		}
		{
			gsub(/[ \t\r\n]/, "")
			if (/^:/) key[depth] = text
			isBody = $0 == ":" && depth == 1 && text == "body"
			if (text == "id" && match($0, /^:[0-9]+/)) {
				if (depth == 1) id = substr($0, 2, RLENGTH - 1)
				if (depth == 2 && key[1] == "author") author = substr($0, 2, RLENGTH - 1)
			}
			for (i = 1; i <= length($0); i++) {
				if (substr($0, i, 1) == "{") depth++
				if (substr($0, i, 1) == "}" && --depth == 0) {
					print id, author, hash
					id = author = hash = ""
				}
			}
		}'
}

# comment FILE CREATE updates the comment of an earlier run. If there is none and CREATE is true, it posts one.
comment() {
	need curl 'the comment'
	notes=projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes
	api GET user --retry 3
	account=$(records | cut -d ' ' -f 1)
	[ -n "$account" ] || fail "GitLab did not name the token's account; run the job again"
	hash=$(head -n 1 "$1" | cut -d ' ' -f 3)

	# GitLab drops the notes that the token may not see from each page, so a short page need not be the last.
	id='' number=1
	while [ -z "$id" ] && [ -n "$number" ]; do
		api GET "$notes?sort=asc&per_page=100&page=$number" --retry 3 --dump-header "$tmp/headers"
		id=$(records | grep " $account $hash\$" | head -n 1 | cut -d ' ' -f 1)
		number=$(tr -d '\r' <"$tmp/headers" | awk -v page="$number" 'tolower($1) == "x-next-page:" && $2 ~ /^[0-9]+$/ && $2 > page { last = $2 } END { print last }')
	done

	if [ -n "$id" ]; then
		api PUT "$notes/$id" --retry 3 --data-urlencode "body@$1"
	elif [ "$2" = true ]; then
		api POST "$notes" --data-urlencode "body@$1" # a retry could post it twice
	fi
}

junit=kubectl-apl-validate.xml page=kubectl-apl-diff.html
# The merge request may hold a report of its own making, or a link by that name.
rm -rf -- "$junit" "$page"

case ${APL_VALIDATE:=true} in true | false) ;; *) fail 'the input validate takes true or false' ;; esac
check_validate_fail_on

ref=$APL_REF
is_release "$ref" || ref=source
KUBECTL_APL_REPOSITORY=${APL_REPOSITORY:-${KUBECTL_APL_REPOSITORY:-}} "$root/ci/install.sh" "$tmp/bin" "${APL_VERSION:-$ref}"
PATH=$tmp/bin:$PATH

# report COMMAND... runs a validation for the test report, and again for the log. Both runs have the same verdict.
report() {
	"$@" junit >"$tmp/junit" 2>/dev/null || true
	[ ! -s "$tmp/junit" ] || mv "$tmp/junit" "$junit"
	"$@" text
}

# find_base sets $base to a commit of the branch $target whose files the clone has, or else $problem. A pipeline without a
# merge request can have no base.
find_base() {
	target=${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-}
	problem='the target branch is not in this clone, and cannot be fetched; set the variable GIT_DEPTH to 0'
	case ${CI_MERGE_REQUEST_EVENT_TYPE:-} in
	'')
		problem='the commit before the push is not in this clone, and cannot be fetched; set the variable GIT_DEPTH to 0'
		problem="$problem, or after a force push run a new pipeline, which validates everything"
		find_push_base "${CI_COMMIT_BEFORE_SHA:-}" "${CI_COMMIT_SHA:-HEAD}" "${CI_COMMIT_BRANCH:-}" "${CI_DEFAULT_BRANCH:-}"
		;;
	detached) fetch_base "$CI_MERGE_REQUEST_DIFF_BASE_SHA" ;;
	*) fetch_base "$CI_MERGE_REQUEST_TARGET_BRANCH_SHA" ;; # merged results, or a merge train
	esac || return
	[ -n "$base" ] || return 0
	problem='this partial clone lacks files of the base, and cannot fetch them; clone without --filter'
	fetch_files
}

verdict=0
if ! find_base; then
	base=''
elif [ -z "$base" ]; then
	take_head_as_base
	[ "$APL_VALIDATE" = false ] || report validate_all || verdict=$?
	exit "$verdict"
fi
branch=$target

if [ "$APL_VALIDATE" = true ] && validates_all; then
	report validate_all || verdict=$?
fi
# A push has no merge request to comment on.
[ "$is_push" = false ] || token=''

# GitLab takes a million characters.
export KUBECTL_APL_COMMENT_LIMIT="${KUBECTL_APL_COMMENT_LIMIT:-900000}"

# check_change validates the change. A validation of everything has reported it already, but for the comment.
check_change() {
	found=0
	if validates_all; then
		validate_change "$branch" text >/dev/null 2>&1 || found=$?
	else
		report validate_change "$branch" || found=$?
	fi
	[ -z "$token" ] || keep_findings "$branch" "$found"
	if findings_block && [ "$found" -gt "$verdict" ]; then
		verdict=$found
	fi
}

code=2
if [ -n "$base" ]; then
	! validates_change || check_change
	code=0 problem="diff could not compare the change; the job's log has the cause"
	compare "$branch" html >"$tmp/page" || code=$?
fi
if has_report "$code" "$tmp/page"; then
	problem=''
	cp "$tmp/page" "$page"
	echo "The preview is the artifact $page, to which a merge request links."
fi

if [ -n "$token" ]; then
	# As with validate, the second run has the same verdict.
	[ -n "$problem" ] || compare "$branch" markdown >"$tmp/report" 2>/dev/null || true
	[ -s "$tmp/report" ] || problem=${problem:-'diff wrote the page, but not the comment; run the job again'}
	# GitLab takes a line that starts with a slash, such as a name in the report, for a quick action.
	comment_text "$tmp/report" "$problem" | sed 's|^/|\\/|' >"$tmp/comment"
	create=true
	! is_clean "$code" "$tmp/report" || create=false
	comment "$tmp/comment" "$create"
elif [ "$is_push" = false ] && ! is_clean "$code" "$tmp/page"; then
	echo 'To get the preview as a comment, set the variable KUBECTL_APL_GITLAB_TOKEN.'
fi

[ -z "$problem" ] || fail "$problem"
if [ "$code" -ne 0 ]; then
	echo "error: $(blocked_text); the preview shows it" >&2
	exit "$code"
fi
exit "$verdict"
