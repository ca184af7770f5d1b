#!/bin/sh
# Sets up an ordinary Argo CD repository, whose one app runs in two environments, and prints its path.
#
# Usage: hack/demo/own.sh [DIR]
set -eu

files=$(CDPATH='' cd -- "$(dirname -- "$0")/../../testdata/two-environments" && pwd)
dir=${1:-$(mktemp -d)}
mkdir -p -- "$dir"
CDPATH='' cd -- "$dir"
[ ! -e deploy ] || { echo "$dir/deploy already exists; use an empty directory" >&2; exit 2; }
cp -R "$files" deploy
cd deploy

# Commits must go to this repository, and work without a git identity or signing key.
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE
git init -q -b main --template=
git config user.name Demo
git config user.email demo@example.test
git config commit.gpgSign false
# The remote tells which sources are in this repository. Nothing connects to it.
git remote add origin https://git.example.test/shop/deploy.git
git add -A
git commit -q -m 'Deploy the shop to staging and prod'
pwd
