#!/bin/sh
# Installs kubectl-apl into DIR: a release, after verifying its checksum, or else a build of the source around this file.
#
# Usage: ci/install.sh DIR [vX.Y.Z | source]
# Releases come from the REPOSITORY of release.env, or from KUBECTL_APL_REPOSITORY: a fork, or a mirror with the same paths.
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
# shellcheck source=ci/lib.sh
. "$root/ci/lib.sh"

get() {
	curl --fail --silent --show-error --location --proto-redir =https --connect-timeout 20 --max-time 300 --retry 3 \
		--output "$tmp/$1" --url "$url/$1" ||
		fail "cannot download $shown/$1; check that the release exists and is public, or use the version \"source\""
}

download() {
	need curl 'installing a release'
	url=${KUBECTL_APL_REPOSITORY:-$(sed -n 's/^REPOSITORY=//p' "$root/release.env" | tr -d '\r')}
	url=${url%/}/releases/download/$version
	shown=$(printf '%s\n' "$url" | sed 's|//[^/]*@|//|') # without a password
	archive=kubectl-apl_${version}_${os}_$arch.tar.gz

	get checksums.txt
	want=$(tr -d '\r' <"$tmp/checksums.txt" | awk -v name="$archive" '$2 == name || $2 == "*" name { print $1 }')
	[ -n "$want" ] || fail "$shown/checksums.txt has no line for $archive, so it cannot be verified; use another release"
	get "$archive"
	if command -v sha256sum >/dev/null; then
		got=$(sha256sum <"$tmp/$archive")
	else
		command -v shasum >/dev/null || fail 'verifying a release needs sha256sum or shasum; install one of them'
		got=$(shasum -a 256 <"$tmp/$archive")
	fi
	[ "${got%% *}" = "$want" ] ||
		fail "$shown/$archive does not match checksums.txt; try again, and tell the release's owner if it stays so"
	tar -xzf "$tmp/$archive" -C "$tmp" kubectl-apl || fail "cannot unpack kubectl-apl from $shown/$archive; use another release"
}

build() {
	command -v go >/dev/null || fail 'building kubectl-apl needs Go; install it, or use a release (vX.Y.Z)'
	echo 'Building kubectl-apl from source. The first build takes several minutes.' >&2
	# The caller's Go settings may be meant for another module or platform.
	CGO_ENABLED=0 GOWORK=off GOOS='' GOARCH='' go -C "$root" build -trimpath -buildvcs=false -o "$tmp/kubectl-apl" ./cmd/kubectl-apl ||
		fail "cannot build kubectl-apl in $root; see Go's message above, or use a release (vX.Y.Z)"
}

if [ $# -lt 1 ] || [ $# -gt 2 ] || [ -z "$1" ]; then
	fail 'usage: install.sh DIR [vX.Y.Z | source]'
fi
dir=$1 version=${2:-source}

case $(uname -s) in
Linux) os=linux ;;
Darwin) os=darwin ;;
*) fail "this script supports Linux and macOS, not $(uname -s); install kubectl-apl as docs/guide/install.md says" ;;
esac
case $(uname -m) in
x86_64 | amd64) arch=amd64 ;;
aarch64 | arm64) arch=arm64 ;;
*) fail "this script supports amd64 and arm64, not $(uname -m); install kubectl-apl as docs/guide/install.md says" ;;
esac

if [ "$version" = source ]; then
	build
elif is_release "$version"; then
	download
else
	fail "\"$version\" is not a version; write it as v1.2.3, or as \"source\" for a build"
fi

# A rename is atomic only within one file system, so copy the program beside its place first.
[ ! -d "$dir/kubectl-apl" ] || fail "$dir/kubectl-apl is a folder; choose another place"
if ! mkdir -p -- "$dir" || ! new=$(mktemp -- "$dir/.kubectl-apl.XXXXXX"); then
	fail "cannot write to $dir; choose another folder"
fi
trap 'rm -rf -- "$tmp" "$new"' EXIT
cp -- "$tmp/kubectl-apl" "$new"
chmod -- 755 "$new"
mv -f -- "$new" "$dir/kubectl-apl"
printf 'Installed kubectl-apl (%s) in %s.\n' "$version" "$dir" >&2
