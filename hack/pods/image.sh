#!/bin/sh
# Builds the Dockerfile from bin/image, and saves the image to an archive. Usage: image.sh IMAGE ARCH ARCHIVE
set -eu
image=$1 archive=$3
set -- --build-arg "TARGETARCH=$2" --platform "linux/$2" -t "$image" -f Dockerfile bin/image
rm -f "$archive"
builder=${BUILDER:-$(command -v buildah || command -v podman || command -v docker || true)}
case ${builder##*/} in
buildah)
	# A scratch store with vfs and chroot works in a container too.
	store=$(mktemp -d)
	trap 'rm -rf "$store"' EXIT
	"$builder" --root "$store" --storage-driver vfs build --quiet --isolation chroot "$@"
	"$builder" --root "$store" --storage-driver vfs push --quiet "$image" "docker-archive:$archive:$image"
	;;
podman | docker)
	"$builder" build "$@"
	"$builder" save -o "$archive" "$image"
	;;
*)
	echo 'no image builder: install buildah, podman or docker, or set BUILDER to one of them' >&2
	exit 2
	;;
esac
