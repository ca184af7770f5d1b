#!/bin/sh
# Usage: crds.sh FOLDER CONTROLLER_GEN
# Puts the CRDs of Flux, Velero and Argo Workflows into FOLDER, from their Go modules, for the tests of internal/controller/instances.
set -eu

out=$1 generate=$2 go=${GO:-go}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p crds/flux
"$go" mod init engines 2>/dev/null

# Flux's modules have only the types.
helm=github.com/fluxcd/helm-controller/api/v2 source=github.com/fluxcd/source-controller/api/v1
"$go" mod edit -require "${helm%/*}@v1.7.3" -require "${source%/*}@v1.10.3"
"$go" list -mod=mod -deps "$helm" "$source" >/dev/null
"$generate" crd paths="$helm" paths="$source" output:crd:dir=flux
cp flux/*_helmreleases.yaml flux/*_helmrepositories.yaml flux/*_ocirepositories.yaml crds/flux

take() {
	"$go" mod download "$1"
	install -m 644 "$("$go" list -m -f '{{.Dir}}' "$1")/$2" crds
}
velero=github.com/vmware-tanzu/velero@v1.18.5
take $velero config/crd/v1/bases/velero.io_backups.yaml
take $velero config/crd/v1/bases/velero.io_restores.yaml
take github.com/argoproj/argo-workflows/v4@v4.1.8 manifests/base/crds/full/argoproj.io_workflows.yaml

# make looks for the folder, so it comes last.
rm -rf "$out" "$out.tmp"
cp -R crds "$out.tmp"
mv "$out.tmp" "$out"
