#!/bin/sh
# Runs one step of action.yml, which passes its inputs as APL_* variables. It works on GitHub and on Gitea.
#
# Usage: ci/github.sh choose | install | validate | preview | comment
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
# shellcheck source=ci/lib.sh
. "$root/ci/lib.sh"

# Gitea shows the summary of a job only since 1.27, so the log gets the report too.
report_place="the job's summary"
[ "${GITEA_ACTIONS:-}" != true ] || report_place="the log of the preview"

# annotate LEVEL MESSAGE takes one line of this script's own text.
annotate() {
	printf '::%s title=kubectl-apl::%s\n' "$1" "$2"
}

fail() {
	annotate error "$1"
	exit 2
}

# show FILE logs text that may quote the pull request. The runner obeys "::name::" at the start of a line, and
# "##[name]" anywhere in it, unless commands are stopped.
show() {
	[ -s "$1" ] || return 0
	resume=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
	printf '::stop-commands::%s\n%s\n::%s::\n' "$resume" "$(cat "$1")" "$resume"
}

choose() {
	[ "$GITHUB_EVENT_NAME" != pull_request_target ] ||
		fail 'pull_request_target gives untrusted files your secrets and a token that can write; use pull_request'
	for value in "$APL_VALIDATE" "$APL_COMMENT"; do
		case $value in true | false) ;; *) fail 'the inputs validate and comment take true or false' ;; esac
	done
	check_validate_fail_on
	case $GITHUB_EVENT_NAME in pull_request | merge_group | push) echo previews=true >>"$GITHUB_OUTPUT" ;; esac
	# The runner unpacks an action into _actions/OWNER/NAME/REF. github.action_ref is of no use: inside another
	# composite action, it is the ref of that one.
	ref=${GITHUB_ACTION_PATH##*/_actions/}
	ref=${ref#*/*/}
	ref=${ref%/}
	is_release "$ref" || ref=source
	version=${APL_VERSION:-$ref}
	[ "$version" = source ] || is_release "$version" || fail 'the input version takes a release, such as v1.2.3, or source'
	echo "version=$version" >>"$GITHUB_OUTPUT"
	if [ "$version" = source ]; then
		key=kubectl-apl-$(uname -s)-$(uname -m)-$(source_digest)
		printf 'key=%s\nbuilt=%s\n' "$key" "$RUNNER_TEMP/$key" >>"$GITHUB_OUTPUT"
	fi
}

# source_digest prints a hash of the names and contents of the action's files, which identifies a build.
source_digest() (
	cd "$root"
	find . -name .git -prune -o -type f -print | LC_ALL=C sort >"$tmp/files"
	tr '\n' '\0' <"$tmp/files" | xargs -0 git hash-object --no-filters -- >"$tmp/hashes"
	cat "$tmp/hashes" "$tmp/files" | git hash-object --stdin
)

# install builds into the folder that actions/cache restores and saves, unless that has the program already.
install() {
	dir=${APL_BUILT:-$(mktemp -d "$RUNNER_TEMP/kubectl-apl.XXXXXX")}
	[ -x "$dir/kubectl-apl" ] ||
		KUBECTL_APL_REPOSITORY=${APL_REPOSITORY:-${KUBECTL_APL_REPOSITORY:-}} "$root/ci/install.sh" "$dir" "$APL_VERSION"
	echo "$dir" >>"$GITHUB_PATH"
}

validate() {
	if ! has_change; then
		take_head_as_base
	elif ! validates_all; then
		echo 'The input path is no values repo of App Platform, so only the change is validated, with its preview.'
		return
	fi
	code=0
	validate_all github >"$tmp/out" 2>"$tmp/log" || code=$?
	show "$tmp/log"
	# Findings name files from the input path, and GitHub wants them from the root of the repository.
	PREFIX=$(git -C "$APL_PATH" rev-parse --show-prefix 2>/dev/null | sed 's/%/%25/g; s/:/%3A/g; s/,/%2C/g') awk '
		/^::(error|warning) file=(env[\/,]|\.apl\.yaml,)/ { at = index($0, "="); $0 = substr($0, 1, at) ENVIRON["PREFIX"] substr($0, at + 1) }
		{ print }' "$tmp/out"
	[ "$code" -le 1 ] || fail "validate could not check the repo; the step's log has the cause"
	exit "$code"
}

# has_change succeeds if the event brings a change that has a base. It sets $base, which is empty if the base is not available.
has_change() {
	case $GITHUB_EVENT_NAME in pull_request | merge_group | push) ;; *) return 1 ;; esac
	if ! find_base 2>/dev/null; then
		base='' # The preview reports the cause.
		return 0
	fi
	[ -n "$base" ]
}

# merged_into prints the first parent of HEAD, if HEAD is a merge. Unlike HEAD^1, it works in a shallow clone.
merged_into() {
	git -C "$APL_PATH" cat-file commit HEAD | awk '/^$/ { exit } /^parent / { p[++n] = $2 } END { if (n > 1) print p[1] }'
}

# find_base sets $base to the commit that the work tree is compared with, or else $problem. A push can have no base.
find_base() {
	if [ "${GITHUB_EVENT_NAME:-}" = push ]; then
		case $GITHUB_REF in refs/heads/*) pushed=${GITHUB_REF#refs/heads/} ;; *) pushed='' ;; esac
		problem='the commit before the push is not in this clone, and cannot be fetched; give actions/checkout fetch-depth: 0'
		problem="$problem, and for a force push also persist-credentials: true"
		find_push_base "${APL_BEFORE:-}" "$GITHUB_SHA" "$pushed" "${APL_DEFAULT_BRANCH:-}" || return
		[ -n "$base" ] || return 0
		APL_BRANCH=$target
	elif ! head=$(git -C "$APL_PATH" rev-parse HEAD); then
		problem='the input path is not in a git clone; run actions/checkout first, with git installed'
		return 1
	elif [ -n "${APL_QUEUE_BASE:-}" ]; then
		APL_BRANCH=${APL_QUEUE_REF#refs/heads/}
		problem='the base of the merge queue is not in this shallow clone, and cannot be fetched; give actions/checkout fetch-depth: 0'
		fetch_base "$APL_QUEUE_BASE"
	# Gitea makes no merge: its GITHUB_SHA is the head of the branch, which can be a merge of another kind.
	elif [ "$head" = "$GITHUB_SHA" ] && [ "$head" != "${APL_HEAD:-}" ] && base=$(merged_into) && [ -n "$base" ]; then
		problem='the target branch is not in this shallow clone, and cannot be fetched; give actions/checkout fetch-depth: 2'
		fetch_base "$base"
	else # the workflow checked out the branch itself, not GitHub's merge of it
		problem='the merge base is not in this clone; give actions/checkout fetch-depth: 0, or no ref'
		base=$(git -C "$APL_PATH" merge-base "$APL_BASE" HEAD)
	fi || return
	problem='this partial clone lacks files of the base, and cannot fetch them; give actions/checkout no filter and no sparse-checkout'
	fetch_files
}

# summarize FILE adds a comment to the job's summary. That takes 1 MiB, so it gets a longer report if the comment is cut.
summarize() {
	longer=300000
	if [ -z "$problem" ] && [ "${KUBECTL_APL_COMMENT_LIMIT:-0}" -lt "$longer" ] && grep -q '^… and [0-9]* more lines' "$1"; then
		export KUBECTL_APL_COMMENT_LIMIT=$longer
		compare "$APL_BRANCH" markdown >"$tmp/longer" 2>/dev/null || true
	fi
	if [ -s "$tmp/longer" ]; then
		comment_text "$tmp/longer" '' >>"$GITHUB_STEP_SUMMARY"
		printf '\n%s\n' "The job's summary has more." >>"$1"
	else
		cat "$1" >>"$GITHUB_STEP_SUMMARY"
	fi
}

# annotate_change validates the change, sets $verdict to the exit code, and keeps the annotations for finish. A validation of
# everything has annotated it already.
annotate_change() {
	validate_change "$APL_BRANCH" github >"$tmp/out" 2>"$tmp/validate-log" || verdict=$?
	show "$tmp/validate-log"
	validates_all || cp "$tmp/out" "$tmp/annotations"
	keep_findings "$APL_BRANCH" "$verdict"
	[ "$verdict" -le 1 ] || findings_block || annotate warning "validate could not check the change; the step's log has the cause"
}

preview() {
	# Gitea has no limit of its own. Its database takes this much.
	[ "${GITEA_ACTIONS:-}" != true ] || export KUBECTL_APL_COMMENT_LIMIT="${KUBECTL_APL_COMMENT_LIMIT:-900000}"
	code=2 verdict=0
	if find_base 2>"$tmp/log"; then
		if [ -z "$base" ]; then
			echo 'The input path has no commit from before this push, so there is no preview.'
			return
		fi
		! validates_change || annotate_change
		code=0 problem="diff could not compare the change; the step's log has the cause"
		compare "$APL_BRANCH" markdown >"$tmp/report" 2>>"$tmp/log" || code=$?
	fi
	show "$tmp/log"
	! has_report "$code" "$tmp/report" || problem=''
	file=$(mktemp "$RUNNER_TEMP/kubectl-apl-comment.XXXXXX")
	comment_text "$tmp/report" "$problem" >"$file"
	summarize "$file"
	[ "${GITEA_ACTIONS:-}" != true ] || show "$file"

	# With nothing to show, a comment is only updated: what it said before is out of date.
	create=true
	! is_clean "$code" "$tmp/report" || create=false
	printf 'file=%s\ncreate=%s\n' "$file" "$create" >>"$GITHUB_OUTPUT"
	[ -z "$problem" ] || finish 2 "$problem"
	[ "$code" -eq 0 ] || finish 1 "$(blocked_text); $report_place shows it"
	if [ "$verdict" -ne 0 ] && findings_block; then
		[ "$verdict" -eq 1 ] || finish 2 "validate could not check the change; the step's log has the cause"
		finish 1 "Blocked: validate finds a mistake in this change (validate-fail-on: ${APL_VALIDATE_FAIL_ON:-error}); $report_place shows it"
	fi
	finish 0
}

# finish CODE [MESSAGE] ends the preview. GitHub shows only the first ten errors of a step, so the message comes before the findings.
finish() {
	[ "$1" -eq 0 ] || annotate error "$2"
	[ ! -f "$tmp/annotations" ] || cat "$tmp/annotations"
	exit "$1"
}

# denied ends the step after the host refused the token, which is expected for forks and Dependabot.
denied() {
	if [ "$APL_HEAD_REPOSITORY" != "$GITHUB_REPOSITORY" ] || [ "$GITHUB_ACTOR" = 'dependabot[bot]' ]; then
		annotate notice "this pull request's token cannot comment; the report is in $report_place"
		exit 0
	fi
	fail 'the token cannot comment; give the job the permission pull-requests: write, or set comment: false'
}

# is_limited succeeds if the last request has met a rate limit, for which GitHub also answers 403. It sets $pause to the
# seconds after which the host allows another try, if it names them.
is_limited() {
	case $status in 403 | 429) ;; *) return 1 ;; esac
	pause=$(tr -d '\r' <"$tmp/headers" | awk 'tolower($1) == "retry-after:" && $2 ~ /^[0-9]+$/ { last = $2 } END { print last }')
	[ "$status" = 429 ] || [ -n "$pause" ] || grep -qi 'rate limit' "$tmp/response"
}

# ask METHOD URL [CURL_FLAG...] sets $status, and leaves the response in $tmp/response. It waits for a short rate limit to
# end. The host has not acted on such a request, so even a POST can be sent again.
ask() {
	method=$1
	for tries_left in 2 1 0; do
		status=$(request "$token" "$@" --dump-header "$tmp/headers" --retry-max-time 120 \
			--header 'Accept: application/vnd.github+json' --header 'Content-Type: application/json') ||
			fail 'the API did not answer; run the job again'
		is_limited || return 0
		if [ "$tries_left" -eq 0 ] || [ -z "$pause" ] || [ "$pause" -gt 120 ]; then
			fail "the API's rate limit is used up; the report is in $report_place; for the comment, run the job again later"
		fi
		sleep "$pause"
	done
}

# check_status ends the step unless the last request has succeeded.
check_status() {
	case $status in 2??) return ;; esac
	jq -r .message "$tmp/response" >"$tmp/log" 2>/dev/null || true
	show "$tmp/log"
	[ "$status" != 403 ] || denied
	fail "the API answered $method with status $status; check the input token, or run the job again"
}

api() {
	ask "$@"
	check_status
}

# find_login sets $login to the token's account. It stays empty for the token of a job or an app on GitHub, which may
# not ask. Such an account's name ends with [bot], as that of no person can.
find_login() {
	login=''
	ask GET "$GITHUB_API_URL/user" --retry 3
	case $status in
	403 | 404) [ "${GITEA_ACTIONS:-}" != true ] || fail 'the token cannot read its own account; give it the scope read:user' ;;
	*)
		check_status
		login=$(jq -er .login "$tmp/response") || fail "the API did not name the token's account; run the job again"
		;;
	esac
}

# find_comment sets $id to the comment of an earlier run, if there is one. Gitea sends all comments for every page.
find_comment() {
	id='' page=0
	: >"$tmp/previous"
	while [ -z "$id" ]; do
		page=$((page + 1))
		api GET "$issues/$APL_PULL_REQUEST/comments?per_page=100&page=$page" --retry 3
		id=$(jq --arg login "$login" --arg marker "$(head -n 1 "$APL_FILE")" '
			def is_ours: if $login == "" then endswith("[bot]") else . == $login end;
			first(.[] | select((.user.login // "" | is_ours) and (.body | startswith($marker))) | .id)' "$tmp/response")
		jq '.[].id' "$tmp/response" >"$tmp/ids"
		if [ "$(($(wc -l <"$tmp/ids")))" -ne 100 ] || [ "$(cat "$tmp/ids")" = "$(cat "$tmp/previous")" ]; then
			break
		fi
		mv "$tmp/ids" "$tmp/previous"
	done
}

comment() {
	token=$APL_TOKEN
	unset APL_TOKEN
	[ -n "$token" ] || denied
	need curl 'the comment'
	need jq 'the comment'
	issues=$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues
	find_login
	find_comment

	jq --raw-input --slurp '{body: .}' "$APL_FILE" >"$tmp/request"
	if [ -n "$id" ]; then
		api PATCH "$issues/comments/$id" --retry 3 --data-binary "@$tmp/request"
	elif [ "$APL_CREATE" = true ]; then
		api POST "$issues/$APL_PULL_REQUEST/comments" --data-binary "@$tmp/request" # a retry could post it twice
	fi
}

case ${1:-} in
choose | install | validate | preview | comment) "$1" ;;
*) fail 'usage: github.sh choose | install | validate | preview | comment' ;;
esac
