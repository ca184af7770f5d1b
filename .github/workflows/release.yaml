# Publishes a tag: archives, checksums, SBOMs and the krew manifest as a release, and the image and the chart in the registry.
# release.env names both places. A registry other than GitHub's needs the secrets REGISTRY_USERNAME and REGISTRY_PASSWORD.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+", "v[0-9]+.[0-9]+.[0-9]+-*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  gate:
    uses: ./.github/workflows/ci.yaml
    with:
      full: true # with make vulncheck

  release:
    needs: gate
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # the release
      packages: write # the image and the chart
      id-token: write # the signatures
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the release notes list the commits since the last tag
          persist-credentials: false
      - name: Read release.env
        run: |
          source release.env
          if [ "${REPOSITORY,,}" != "${GITHUB_SERVER_URL,,}/${GITHUB_REPOSITORY,,}" ]; then
            echo "::error file=release.env::REPOSITORY is $REPOSITORY; set it and REGISTRY to your own, and tag that commit"
            exit 1
          fi
          printf '%s\n' "REPOSITORY=$REPOSITORY" "REGISTRY=$REGISTRY" "REGISTRY_HOST=${REGISTRY%%/*}" >> "$GITHUB_ENV"
      - uses: ./.github/actions/setup # without a cache: a release is built from source alone
      - name: Install the programs, and package the chart
        run: |
          make chart RELEASE="$GITHUB_REF_NAME"
          hack/tools.sh goreleaser syft cosign
          echo "$PWD/bin/tools" >> "$GITHUB_PATH"
      - uses: docker/login-action@v4
        with:
          registry: ${{ env.REGISTRY_HOST }}
          username: ${{ secrets.REGISTRY_USERNAME || github.actor }}
          password: ${{ secrets.REGISTRY_PASSWORD || (env.REGISTRY_HOST == 'ghcr.io' && github.token) || '' }}
      - name: Push the image, and draft the release
        run: goreleaser release --clean --timeout 80m
        env:
          GITHUB_TOKEN: ${{ github.token }}
          GORELEASER_CURRENT_TAG: ${{ github.ref_name }} # the commit can have a release candidate's tag too
      - name: Push and sign the chart
        run: |
          chart=bin/chart/apl-${GITHUB_REF_NAME#v}.tgz
          helm push "$chart" "oci://$REGISTRY/charts" 2>&1 | tee "$RUNNER_TEMP/pushed"
          cosign sign --yes "$REGISTRY/charts/apl@$(sed -n 's/^Digest: //p' "$RUNNER_TEMP/pushed")"
          cosign sign-blob --yes --bundle "$chart.sigstore.json" "$chart"
      - name: Publish the release
        run: |
          gh release upload "$GITHUB_REF_NAME" bin/chart/* --clobber
          gh release edit "$GITHUB_REF_NAME" --draft=false
        env:
          GH_TOKEN: ${{ github.token }}
