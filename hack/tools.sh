#!/bin/sh
# Provides the programs that a release and its tests need. One that is not on the PATH, or has another major version
# there, is installed into .cache, once, and linked into bin/tools, which make puts first on the PATH.
# Usage, through make: hack/tools.sh PROGRAM...
set -eu
cache=$(cd .cache && pwd -P)

# The one place that names the versions of these programs, as packages of conda-forge. The prefix older- keeps
# your own argocd or helm from being taken for those of App Platform before v6.4.
package() {
	case $1 in
	actionlint) echo actionlint=1.7.12 ;;
	cosign) echo cosign=3.0.4 ;;
	gitea) echo gitea=1.25.5 ;;
	goreleaser) echo goreleaser=2.11.2 ;;
	helm) echo kubernetes-helm=4.2.0 ;;
	kustomize) echo kustomize=5.8.1 ;; # as in Argo CD 3.4
	older-argocd) echo argocd-cli=3.4.3 ;; # as in App Platform v6.0; the program has the servers too
	older-helm) echo kubernetes-helm=3.19.0 ;; # Argo CD 3.4 ships 3.19.4, which treats values alike
	pre-commit) echo pre-commit=4.7.0 ;;
	shellcheck) echo shellcheck=0.11.0 ;;
	syft) echo syft=1.44.0 ;;
	esac
}

# has_major PROGRAM PACKAGE succeeds unless a program tells another major version than the package has. GitHub's runners
# come with Helm 3. Only the programs whose output the tests compare are asked.
has_major() {
	case $1 in helm | kustomize | older-helm) ;; *) return 0 ;; esac
	pinned=${2#*=}
	"$1" version 2>/dev/null | grep -Eo 'v[0-9]+\.' | head -n 1 | grep -qxF "v${pinned%%.*}."
}

missing() {
	echo "$1 is not on the PATH, or has another major version; install it$2" >&2
	exit 2
}

# conda-forge has no promtool. Debian's package is unpacked, because installing it would start a Prometheus server.
unpack_promtool() (
	command -v apt-get >/dev/null || missing promtool ', from a release of Prometheus'
	mkdir -p "$1" && cd "$1"
	apt-get download -q promtool 2>/dev/null || apt-get download -q prometheus || missing promtool ', or run apt-get update'
	dpkg --extract ./*.deb . && mv usr/bin bin
)

for program; do
	spec=$(package "$program")
	case $(command -v "$program" || true) in
	'' | */bin/tools/"$program") ;; # Our own link can lead to an earlier version.
	*) ! has_major "$program" "$spec" || continue ;;
	esac
	dir=$cache/programs/$(echo "${spec:-$program}" | tr '=' -)
	if [ ! -e "$dir/.complete" ]; then
		echo "installing ${spec:-$program}, once"
		rm -rf "$dir"
		if [ "$program" = promtool ]; then
			unpack_promtool "$dir"
		else
			command -v micromamba >/dev/null || missing "$program" " (tested with $spec), or install micromamba, with which make gets it"
			micromamba create --yes --quiet --prefix "$dir" --override-channels --channel conda-forge "$spec"
		fi
		touch "$dir/.complete"
	fi
	mkdir -p bin/tools
	ln -sf "$dir/bin/${program#older-}" "bin/tools/$program"
done
