#!/bin/sh
# Runs the hook of .pre-commit-hooks.yaml. The first run installs kubectl-apl into pre-commit's clone of this repository:
# the release, if rev is its tag, or else a build. KUBECTL_APL_VERSION (vX.Y.Z or source) overrides that.
#
# Usage: ci/pre-commit.sh [FLAG...]
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
# shellcheck source=ci/lib.sh
. "$root/ci/lib.sh"

# release prints the release that the clone is at, if any. pre-commit fetches one ref, which leaves a tag's name only in
# FETCH_HEAD. Where that fails, it fetches all tags.
release() {
	fetched=$(sed -n "1s/^[0-9a-f]*[[:space:]]*tag '\([^']*\)' of .*/\1/p" "$root/.git/FETCH_HEAD" 2>/dev/null) || true
	for tag in $fetched $(git --git-dir="$root/.git" tag --points-at HEAD); do
		if is_release "$tag"; then
			echo "$tag"
			return
		fi
	done
}

version=${KUBECTL_APL_VERSION:-$(release)}
dir=$root/bin/pre-commit/${version:=source}
[ -x "$dir/kubectl-apl" ] || "$root/ci/install.sh" "$dir" "$version"

# Git sets GIT_INDEX_FILE for a commit. Outside of one, as in "pre-commit run --all-files", --staged would check
# nothing unless something is staged.
if [ -n "${GIT_INDEX_FILE:-}" ] || ! git diff --cached --quiet; then
	set -- --staged "$@"
fi
"$dir/kubectl-apl" validate "$@"
