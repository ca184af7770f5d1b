# shellcheck shell=sh
# Functions that the scripts of this folder share. Sourcing it makes $tmp, a folder that is removed on exit.

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# base is the commit that a change is compared with, once it is found.
base=''
# is_push is true if that change is a push, and not a pull request.
is_push=false

# A runner may leave out a variable that is empty.
: "${APL_CHARTS:=}" "${APL_ARGS:=}" "${APL_VALIDATE_ARGS:=}" "${APL_VALIDATE_FAIL_ON:=}" "${APL_DIFF_ARGS:=}" "${APL_FAIL_ON:=}"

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
# it is expanded. The flags come last, so they win. Charts are fetched from the hosts that the commit $base names.
apl() (
	name=$1 args=$2
	shift 2
	[ -z "$APL_CHARTS" ] || set -- "--charts=$APL_CHARTS" "$@"
	[ -z "$base" ] || set -- "--fetch-hosts-of=$base" "$@"
	set -f
	# shellcheck disable=SC2086 # split on purpose
	kubectl-apl "$name" $APL_ARGS $args "--repo=$APL_PATH" "$@"
)

# in_clone ARG... runs git in the folder of the input path.
in_clone() {
	GIT_TERMINAL_PROMPT=0 git -C "$APL_PATH" -c http.lowSpeedLimit=1 -c http.lowSpeedTime=60 "$@"
}

is_shallow() {
	[ "$(in_clone rev-parse --is-shallow-repository)" = true ]
}

# fetch_base ID fetches a commit if the clone lacks it. It also tries to fetch the history between that and HEAD,
# without which diff cannot tell that the work tree has all of the base. A complete clone stays complete.
fetch_base() {
	base=$1
	if ! in_clone cat-file -e "$base^{commit}" 2>/dev/null; then
		set -- origin "$base"
		! is_shallow || set -- --depth=1 "$@"
		in_clone fetch --quiet --no-tags "$@" || return
	fi
	for commits in 1 100 10000; do
		if ! is_shallow || in_clone merge-base --is-ancestor "$base" HEAD; then
			break
		fi
		in_clone fetch --quiet --no-tags "--deepen=$commits" origin "$(in_clone rev-parse HEAD)" || break
	done
}

# find_push_base BEFORE AFTER BRANCH DEFAULT_BRANCH sets $base to the commit that a push is compared with, and $target to the
# branch of that commit. BEFORE and AFTER are the branch's commits around the push, and BRANCH is empty for a tag.
# $base stays empty if there is nothing to compare with, as for the first commits of a repository. It fails if the base is not available.
# shellcheck disable=SC2034 # the caller reads target
find_push_base() {
	base='' is_push=true target=$3
	in_clone merge-base --is-ancestor "$2" HEAD 2>/dev/null || return 0 # The input path has other commits than the pushed ones.
	case $1 in
	*[!0]*)
		if fetch_base "$1"; then
			fetch_fork
			return 0
		fi
		base=''
		# A force push can remove the earlier commit from the server. Another branch then counts as new.
		[ "$3" != "$4" ] || return 1
		;;
	esac
	[ "$3" != "$4" ] || return 0
	target=$4
	find_fork_from "$target"
}

# has_fork succeeds if the clone has a common ancestor of $base and HEAD.
has_fork() {
	in_clone merge-base "$base" HEAD >/dev/null 2>&1
}

# fetch_fork tries to fetch the history of $base, which a shallow clone lacks after a force push.
fetch_fork() {
	if is_shallow && ! has_fork; then
		in_clone fetch --quiet --no-tags --unshallow origin "$base" || true # validate_change can do without it.
	fi
}

# find_fork_from BRANCH sets $base to the commit at which HEAD has left a branch of the server. It is empty if they have no common history.
find_fork_from() {
	tip=refs/remotes/origin/$1
	if is_shallow; then
		in_clone fetch --quiet --no-tags --unshallow origin "+refs/heads/$1:$tip" || return
	elif ! in_clone rev-parse --quiet --verify "$tip" >/dev/null; then
		in_clone fetch --quiet --no-tags origin "+refs/heads/$1:$tip" || return
	fi
	base=$(in_clone merge-base "$tip" HEAD) || base=''
}

# take_head_as_base is for a job that has no change to check, whose commit is trusted.
take_head_as_base() {
	base=$(in_clone rev-parse --quiet --verify HEAD 2>/dev/null) || base=''
}

# fetch_files fetches the files of $base and HEAD that a partial clone lacks. diff itself fetches nothing.
fetch_files() {
	[ "$(in_clone config --get remote.origin.promisor)" = true ] || return 0
	in_clone rev-list --objects --missing=print "$base^{tree}" 'HEAD^{tree}' | sed -n 's/^?//p' >"$tmp/missing"
	[ -s "$tmp/missing" ] || return 0
	in_clone -c fetch.negotiationAlgorithm=noop fetch --quiet --no-tags --no-write-fetch-head --recurse-submodules=no \
		--filter=blob:none --stdin origin <"$tmp/missing"
}

# forks_at_base REVISION succeeds if $base is the common ancestor of a revision and HEAD.
forks_at_base() {
	[ "$(in_clone merge-base "$1" HEAD 2>/dev/null)" = "$base" ]
}

# name_base BRANCH sets $branch to the name of the target branch, by which kubectl-apl tells the apps that follow another
# one. A clone made for CI often lacks the branch, or has an old state of it. Then its remote-tracking ref points to
# $base until the calling subshell ends.
name_base() {
	branch=origin/$1
	! forks_at_base "$branch" || return 0
	ref=refs/remotes/$branch
	if before=$(in_clone rev-parse --quiet --verify "$ref"); then
		trap 'in_clone update-ref "$ref" "$before"' EXIT
	else
		trap 'in_clone update-ref -d "$ref" 2>/dev/null' EXIT
	fi
	in_clone update-ref "$ref" "$base" 2>/dev/null || trap - EXIT
}

# compare BRANCH FORMAT prints the preview against $base, a commit of the target branch. result_field has its result.
compare() (
	export KUBECTL_APL_RESULT_FILE="$tmp/result"
	name_base "$1"
	set -- -o "$2"
	case "$APL_ARGS $APL_DIFF_ARGS" in *--fail-on*) fail_on=$APL_FAIL_ON ;; *) fail_on=${APL_FAIL_ON:-harm} ;; esac
	[ -z "$fail_on" ] || set -- "--fail-on=$fail_on" "$@"
	if forks_at_base "$branch"; then
		set -- "--base=$branch" --merge-base "$@"
	elif [ "$(in_clone rev-parse --quiet --verify "$branch")" = "$base" ]; then # The clone lacks the history between the two.
		set -- "--base=$branch" --merge-base=false "$@"
	else
		set -- "--base=$base" --merge-base=false "$@"
	fi
	apl diff "$APL_DIFF_ARGS" "$@"
)

# result_field NAME prints a field of the last preview's result, or nothing.
result_field() {
	[ ! -f "$tmp/result" ] || sed -n "s/^$1=//p" "$tmp/result"
}

# has_report CODE FILE succeeds if diff wrote a whole report.
has_report() {
	[ "$1" -le 1 ] && [ -s "$2" ]
}

# is_clean CODE FILE succeeds if diff found no difference and left nothing out, and nothing warns. The code tells only
# whether the change is blocked.
is_clean() {
	[ "$1" -eq 0 ] && [ "$(result_field clean)" = true ] && ! grep -qs -e '^### ⚠' -e '^### ❌' "$2" "$tmp/findings"
}

# is_values_repo succeeds if the input path is a values repo of App Platform, by the same signs as kubectl-apl has.
is_values_repo() {
	for sign in "$APL_PATH"/env/settings "$APL_PATH"/env/manifests/namespaces "$APL_PATH"/env/manifests/global \
		"$APL_PATH"/env/values/*/*/values.[mc]*.yaml; do
		[ ! -e "$sign" ] || return 0
	done
	return 1
}

check_validate_fail_on() {
	case $APL_VALIDATE_FAIL_ON in '' | error | warning | never) ;; *) fail 'the input validate-fail-on takes error, warning or never' ;; esac
}

# validates_all succeeds if the job validates the whole repository. Outside a values repo, the input validate-args asks
# for that, unless validate-fail-on is set too. For a missing folder, validate reports the cause.
validates_all() {
	if [ ! -d "$APL_PATH" ] || is_values_repo; then
		return 0
	fi
	[ -n "$APL_VALIDATE_ARGS" ] && [ -z "$APL_VALIDATE_FAIL_ON" ]
}

# validate_all FORMAT prints the findings of the whole repository.
validate_all() {
	apl validate "$APL_VALIDATE_ARGS" ${APL_VALIDATE_FAIL_ON:+"--fail-on=$APL_VALIDATE_FAIL_ON"} -o "$1"
}

# validates_change succeeds if the job validates a change against its base.
validates_change() {
	[ "${APL_VALIDATE:-true}" = true ] && ! is_values_repo
}

# findings_block succeeds if the findings of a change can fail the job.
findings_block() {
	[ "$APL_VALIDATE_FAIL_ON" != never ]
}

# validate_change BRANCH FORMAT prints the findings of the change since $base. It exits 1 if the change adds an error,
# or what validate-fail-on names.
validate_change() (
	name_base "$1"
	forks_at_base "$branch" || branch=$base
	threshold=error
	! findings_block || threshold=${APL_VALIDATE_FAIL_ON:-error}
	set -- "--fail-on=$threshold" -o "$2"
	# If a force push has replaced the whole history, every file is new.
	if [ "$is_push" = false ] || has_fork; then
		set -- "--changed-since=$branch" --only-new "$@"
	fi
	apl validate "$APL_VALIDATE_ARGS" "$@"
)

# keep_findings BRANCH CODE writes $tmp/findings for the comment. CODE is the exit code of validate_change. The findings get a
# quarter of the comment at most, and the preview the rest.
keep_findings() {
	limit=${KUBECTL_APL_COMMENT_LIMIT:-65536} least=4000
	case $limit in *[!0-9]*) return 0 ;; esac # diff reports that.
	if [ "$2" -le 1 ]; then
		export KUBECTL_APL_COMMENT_LIMIT=$((limit / 4 > least ? limit / 4 : least))
		validate_change "$1" markdown >"$tmp/findings" 2>/dev/null || true
	else
		mark=⚠️
		! findings_block || mark=❌
		printf '### %s validate could not check the change; the log has the cause.\n' "$mark" >"$tmp/findings"
	fi
	limit=$((limit - $(wc -c <"$tmp/findings")))
	export KUBECTL_APL_COMMENT_LIMIT=$((limit > least ? limit : least))
}

# with_findings copies a preview from its input, and merges the findings of the change into it; see comment.awk.
with_findings() {
	[ -s "$tmp/findings" ] || {
		cat
		return
	}
	cat >"$tmp/previewed"
	# shellcheck disable=SC2154 # the caller sets root
	awk -f "$root/ci/comment.awk" "$tmp/findings" "$tmp/previewed"
}

# blocked_text prints why the job fails, from the conditions of --fail-on that the change meets.
blocked_text() {
	met=$(result_field met)
	case ",$met," in
	*,data-loss,*) effect='loses data' ;;
	*,refused,* | *,immutable,*) effect='fails a sync' ;; # A refused object meets failed too.
	*,failed,* | *,newly-failed,*) effect='breaks the rendering of an app' ;;
	*,broken-reference,*) effect='breaks a reference' ;;
	*,pod-security,* | *,limit-range,*) effect='has pods that are not admitted' ;;
	*,unavailable,*) effect='needs a chart or a repo that is not available; if it is on a new host, add --fetch to the input args' ;;
	*,values-secret,*) effect='adds a secret' ;;
	*,objects-unchecked,*) effect='could not be rendered, so nothing has checked it' ;;
	*,not-compared,*) effect='can affect apps that were not compared' ;;
	*) effect='has a risk' ;;
	esac
	printf 'Blocked: this change %s (fail-on: %s)' "$effect" "${met:-$APL_FAIL_ON}"
}

# comment_text REPORT PROBLEM prints a comment: the report, or else why there is none. The first line identifies the
# comment to later runs. kubectl-apl leaves about 300 characters of the host's limit for the lines around the report.
comment_text() {
	path=$(CDPATH='' cd -- "$APL_PATH" 2>/dev/null && pwd -P) || path=$APL_PATH
	path=${path#"$(pwd -P)"}
	printf '<!-- kubectl-apl %.12s -->\n' "$(printf '%s\n' "$path" "$APL_DIFF_ARGS" | git hash-object --stdin)"
	# shellcheck disable=SC2016 # the backticks are Markdown
	[ -z "$path" ] || printf '`%.60s`\n\n' "$(printf %s "${path#/}" | tr '`\r\n' '???')"
	if [ -z "$2" ]; then
		cat "$1"
	else
		printf '### ❌ No preview of the latest commit\n\nCause: %s.\n' "$2"
	fi | with_findings
}

# request TOKEN METHOD URL [CURL_FLAG...] prints the HTTP status, and leaves the response in $tmp/response. The token
# goes through a pipe, because other processes can read a command line. --disable skips .curlrc, which could turn on a trace.
request() (
	bearer=$1 verb=$2 address=$3
	shift 3
	: >"$tmp/response"
	printf 'Authorization: Bearer %s\n' "$bearer" | curl --disable --silent --show-error --connect-timeout 20 --max-time 60 \
		--header @- --request "$verb" --output "$tmp/response" --write-out '%{http_code}' "$@" --url "$address"
)
