#!/bin/sh
# Does what users do with what `make krew` has built: krew judges the manifest and installs each archive, and kubectl runs the plugin: it
# tells its version, completes, and migrates the recorded platform of testdata/. It needs git and a POSIX shell, and no cluster, no
# plugin index and no network. It touches nothing outside a folder of its own, which it removes at its end.
#
# Usage: KREW=path KUBECTL=path krew/try.sh DIR OS/ARCH, where OS/ARCH is this machine's platform
set -eu
[ $# -eq 2 ] || { echo "usage: $0 DIR OS/ARCH" >&2; exit 2; }
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
dist=$(CDPATH='' cd -- "$1" && pwd)
host=$(echo "$2" | tr / _)

tmp=$(mktemp -d "${TMPDIR:-/tmp}/kubectl-apl-krew.XXXXXX")
trap 'rm -rf -- "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
fail() {
	echo "krew: $1" >&2
	exit 1
}

unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY GIT_COMMON_DIR GIT_NAMESPACE KUBECONFIG
export HOME="$tmp/home" XDG_CONFIG_HOME="$tmp/home/.config" XDG_CACHE_HOME="$tmp/home/.cache" GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
export GIT_AUTHOR_NAME=Krew GIT_AUTHOR_EMAIL=krew@example.test GIT_COMMITTER_NAME=Krew GIT_COMMITTER_EMAIL=krew@example.test
export KREW_ROOT="$tmp/krew" KREW_NO_UPGRADE_CHECK=1
mkdir -p "$HOME" "$tmp/bin" "$KREW_ROOT/bin"
ln -s "$KUBECTL" "$tmp/bin/kubectl"
ln -s "$KREW" "$tmp/bin/kubectl-krew"
PATH=$KREW_ROOT/bin:$tmp/bin:$PATH
cd "$tmp"

echo "# The manifest, as krew's own index judges it"
"$KREW-validate" -manifest "$dist/apl.yaml" -skip-install

echo "# Each archive, as krew installs it on its platform"
here=
for archive in "$dist"/*.tar.gz; do
	platform=$(basename "$archive" .tar.gz)
	arch=${platform##*_} os=${platform%_*} os=${os##*_}
	[ "${os}_$arch" != "$host" ] || here=yes
	KREW_ROOT="$tmp/other" KREW_OS=$os KREW_ARCH=$arch kubectl krew install --manifest="$dist/apl.yaml" --archive="$archive" </dev/null >said 2>&1 || { cat said; fail "krew does not install $archive"; }
	[ -s "$(echo "$tmp"/other/store/apl/*/LICENSE)" ] || fail "krew installs no license from $archive"
	tar -xzOf "$archive" THIRD_PARTY_LICENSES | grep -c '^==== helm.sh/helm' >/dev/null || fail "$archive lacks the licenses of the libraries"
	rm -rf "$tmp/other"
	echo "$os/$arch"
done
[ -n "$here" ] || fail "there is no archive for this machine, $2: name it in KREW_PLATFORMS"

# run CODE COMMAND... shows a command, runs it, and demands its exit code.
exec 3>&1
run() {
	want=$1
	shift
	echo "\$ $*" >&3
	got=0
	"$@" </dev/null || got=$?
	[ "$got" -eq "$want" ] || fail "'$*' ended with exit code $got, expected $want"
}

echo "# On this machine, as the install guide says"
sed -n '/^<!-- install:begin/,/^<!-- install:end/p' "$root/docs/guide/install.md" | grep -E '^(kubectl|ln) ' | sed "s/linux_amd64/$host/" >install.sh
[ "$(wc -l <install.sh)" -ge 3 ] || fail "the install guide has no lines to install the plugin by"
ln -s "$dist" dist
sh -eux install.sh </dev/null
version=$(sed -n 's/^  version: //p' "$dist/apl.yaml")
kubectl apl version | grep -qF "$version" || fail "the plugin says that it is another version than $version"
ln=$(grep '^ln ' install.sh)
grep -qF "$ln" "$dist/apl.yaml" || fail "the manifest's caveats have another line for completion than the install guide: $ln"

echo "# Completion"
cp -R "$root/testdata/platform" platform
run 0 kubectl __complete apl migrate -f platform/live mail/ >said 2>/dev/null
cat said
grep -qx mail/mailer said || fail "kubectl does not complete the names of apps"

echo "# A migrate, without the plan that it prints; exit code 1, since two apps stay blocked"
cp -R platform/values-repo values
git init -q -b main --template= values
git -C values add -A
git -C values commit -q -m "The values repo as the platform left it"
run 1 kubectl apl migrate -f platform/live --releases platform/releases.json --managed platform/managed --charts platform --repo values --keep-going --accept-introduced >/dev/null
[ "$(git -C values rev-list --count HEAD)" -eq 2 ] || fail "the migrate made no commit"
run 0 git -C values log --oneline
