#!/bin/sh
# Succeeds if the inputs of a step of the gate have changed: if one of them differs from HEAD, or if a new commit changes it.
# A commit is new unless a remote branch or refs/gate/passed has it. If git fails, the inputs count as changed.
#
#   hack/changed.sh PATHSPEC...
set -u
[ $# -gt 0 ] || { echo "usage: $0 PATHSPEC..." >&2; exit 2; }
uncommitted=$(git status --porcelain --untracked-files=normal -- "$@") || exit 0
commit=$(git rev-list --max-count=1 --full-history HEAD --not --remotes --glob=refs/gate -- "$@") || exit 0
[ -n "$uncommitted$commit" ]
