#!/bin/sh
# Puts what the end-to-end tests run beside the API server into a folder. Usage, through make: hack/argocd.sh DIR
set -eu
[ $# -eq 1 ] || { echo "usage: $0 DIR" >&2; exit 2; }
mkdir -p "$1/crds"
out=$(cd "$1" && pwd)
go=${GO:-go}

hack/tools.sh platform-argocd platform-helm
GOOS='' GOARCH='' "$go" -C hack/controlplane build -ldflags '-s -w' -o "$out/" k8s.io/kubernetes/cmd/kube-controller-manager

# The program has no CRDs. Its Go module has them, and is fetched outside ours so that go.sum stays as it is.
version=$(platform-argocd version --client --short | sed 's/^argocd: //; s/+.*//')
module=github.com/argoproj/argo-cd/v3@$version
"$go" -C / mod download "$module"
install -m 644 "$("$go" env GOMODCACHE)/$module"/manifests/crds/*-crd.yaml "$out/crds"

# All clones share the folder, so no link leads through this one. make looks for argocd, so that comes last.
for program in helm argocd; do
	ln -sf "$(realpath "$(command -v "platform-$program")")" "$out/$program"
done
