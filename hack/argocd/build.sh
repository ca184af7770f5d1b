#!/bin/sh
# Builds what `make test-e2e` runs beside the API server into a folder: build.sh DIR.
set -eu
[ $# -eq 1 ] || { echo "usage: $0 DIR" >&2; exit 2; }
mkdir -p "$1"
out=$(cd "$1" && pwd)
cd "$(dirname "$0")"
go=${GO:-go}
module=github.com/argoproj/argo-cd/v3
version=$("$go" list -m -f '{{.Version}}' "$module")

export CGO_ENABLED=0 GOOS= GOARCH=
"$go" build -trimpath -ldflags "-s -w -X $module/common.version=${version#v}" -o "$out/argocd.tmp" "$module/cmd"
"$go" build -trimpath -ldflags '-s -w' -o "$out/helm" helm.sh/helm/v3/cmd/helm
"$go" -C ../controlplane build -trimpath -ldflags '-s -w' -o "$out/" k8s.io/kubernetes/cmd/kube-controller-manager
mkdir -p "$out/crds"
install -m 644 "$("$go" list -m -f '{{.Dir}}' "$module")"/manifests/crds/*-crd.yaml "$out/crds"

# make looks for this file, so it comes last: an interrupted build starts again.
mv "$out/argocd.tmp" "$out/argocd"
