#!/bin/sh
# Builds the Dockerfile from bin/image, and pushes the image, or saves it to an archive. Usage: image.sh IMAGE ARCH [ARCHIVE]
set -eu
image=$1 archive=${3:-}
set -- --build-arg "TARGETARCH=$2" --platform "linux/$2" -t "$image" -f Dockerfile bin/image
[ -z "$archive" ] || rm -f "$archive"
builder=${BUILDER:-$(command -v buildah || command -v podman || command -v docker || true)}
case ${builder##*/} in
buildah)
	# A scratch store with vfs and chroot works in a container too.
	store=$(mktemp -d)
	trap 'rm -rf "$store"' EXIT
	target=docker://$image
	[ -z "$archive" ] || target=docker-archive:$archive:$image
	"$builder" --root "$store" --storage-driver vfs build --quiet --isolation chroot "$@"
	"$builder" --root "$store" --storage-driver vfs push --quiet "$image" "$target"
	;;
podman | docker)
	"$builder" build "$@"
	if [ -n "$archive" ]; then
		"$builder" save -o "$archive" "$image"
	else
		"$builder" push "$image"
	fi
	;;
*)
	echo 'no image builder: install buildah, podman or docker, or set BUILDER to one of them' >&2
	exit 2
	;;
esac
