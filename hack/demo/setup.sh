#!/bin/sh
# Copies the demo platform to DIR, or to a new temporary directory, and prints its path.
# The names are those of the manual's examples: live, releases.json, managed, apl-core and the git repository values.
#
# Usage: hack/demo/setup.sh [DIR]
set -eu

platform=$(CDPATH='' cd -- "$(dirname -- "$0")/../../testdata/platform" && pwd)
dir=${1:-$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-demo.XXXXXX")}
mkdir -p -- "$dir"
CDPATH='' cd -- "$dir"
for name in live releases.json managed apl-core values; do
	[ ! -e "$name" ] || { echo "$dir/$name already exists; use an empty directory" >&2; exit 2; }
done
mkdir apl-core
cp -R "$platform/live" "$platform/releases.json" "$platform/managed" .
cp -R "$platform/charts" apl-core
cp -R "$platform/values-repo" values
# Two overrides from the console, which the live Application has.
sed 's/_rawValues: {}/_rawValues: {collector: {replicas: 2, retention: {days: 45}}}/' "$platform/values-repo/env/apps/telemetry.yaml" >values/env/apps/telemetry.yaml
# The settings name the values repo that Argo CD reads.
sed '/before version 6/d; s|https://gitea.old.example.test|http://git.platform.svc.cluster.local|' "$platform/values-repo/env/settings/otomi.yaml" >values/env/settings/otomi.yaml

# Commits must go to this repository, and work without a git identity or signing key.
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE
git init -q -b main --template= values
git -C values config user.name Demo
git -C values config user.email demo@example.test
git -C values config commit.gpgSign false
git -C values add -A
git -C values commit -q -m "The values repo as the platform left it"
pwd
