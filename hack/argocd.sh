#!/bin/sh
# Puts what the end-to-end tests run beside the API server into a folder: Argo CD, its CRDs, the Helm and the Kustomize that it
# ships with, and a kube-controller-manager. Usage, through make: hack/argocd.sh current|older DIR
set -eu
[ $# -eq 2 ] || { echo "usage: $0 current|older DIR" >&2; exit 2; }
mkdir -p "$2/crds"
out=$(cd "$2" && pwd)
go=${GO:-go}
argocd=github.com/argoproj/argo-cd/v3
export GOOS='' GOARCH=''

# pinned MODULE prints the version that hack/controlplane has.
pinned() { "$go" -C hack/controlplane list -m -f '{{.Version}}' "$1"; }

# build PROGRAM PACKAGE [LINKER FLAGS] builds a tool of hack/controlplane.
build() { "$go" -C hack/controlplane build -ldflags "-s -w ${3:-}" -o "$out/$1" "$2"; }

# link PROGRAM NAME links a program of hack/tools.sh. All clones share the folder, so no link leads through this one.
link() { ln -sf "$(realpath "$(command -v "$1")")" "$out/$2"; }

build kube-controller-manager k8s.io/kubernetes/cmd/kube-controller-manager
case $1 in
current) # App Platform v6.6 and v7 ship this one.
	version=$(pinned $argocd)
	build helm helm.sh/helm/v4/cmd/helm "-X helm.sh/helm/v4/internal/version.version=$(pinned helm.sh/helm/v4)"
	build argocd.new $argocd/cmd "-X $argocd/common.version=${version#v}"
	# It does not compile with the libraries of Kubernetes in hack/controlplane.
	GOBIN=$out "$go" install sigs.k8s.io/kustomize/kustomize/v5@v5.8.3
	;;
older)
	hack/tools.sh older-argocd older-helm kustomize
	version=$(older-argocd version --client --short | sed 's/^argocd: //; s/+.*//')
	link older-helm helm
	link kustomize kustomize
	link older-argocd argocd.new
	;;
esac

# The program has no CRDs. Its Go module has them, and is fetched outside ours so that go.sum stays as it is.
"$go" -C / mod download "$argocd@$version"
module=$("$go" env GOMODCACHE)/$argocd@$version
install -m 644 "$module"/manifests/crds/*-crd.yaml "$out/crds"
install -m 755 "$module/hack/git-verify-wrapper.sh" "$out"

# make looks for argocd, so that comes last.
mv "$out/argocd.new" "$out/argocd"
