#!/bin/sh
# Copies the manifests of the webhook and the controller into the chart, which can read only its own files.
set -eu
cd "$(dirname "$0")/../../config"
to=charts/apl/generated
rm -rf "$to"

copy() {
	mkdir -p "$(dirname "$to/$2")"
	{ echo "# Generated from $1 by make generate. Do not edit."; sed '1{/^---$/d;}' "../$1"; } >"$to/$2"
}

for file in base/*.yaml default/*.yaml cert-manager/*.yaml instances/*.yaml; do
	[ "${file#*/}" = kustomization.yaml ] || copy "config/$file" "$file"
done
cp ../internal/controller/manifests/manifests.yaml.tmpl "$to/"
