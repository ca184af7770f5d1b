# What a tag publishes. make release-snapshot builds it into dist/ without publishing; docs/design/dependencies.md has the steps.
# make exports REPOSITORY and REGISTRY from release.env. The defaults below only serve a snapshot that is made without make.
version: 2
project_name: kubectl-apl

env:
  - CGO_ENABLED=0
  - IMAGE={{ envOrDefault "REGISTRY" "localhost" }}/apl-webhook
  - HOMEPAGE={{ envOrDefault "REPOSITORY" "https://localhost" }}

# git describe, as a semantic version. make passes it, because goreleaser reads nothing from a repository without a remote.
snapshot:
  version_template: >-
    {{ $described := envOrDefault "DESCRIBED" .Summary -}}
    {{ if filter $described "^v" }}{{ trimprefix $described "v" }}{{ else }}0.0.0-g{{ $described }}{{ end }}

before:
  hooks:
    - go run ./hack/licenses bin/licenses/plugin/THIRD_PARTY_LICENSES ./cmd/kubectl-apl
    - go run ./hack/licenses bin/licenses/image/THIRD_PARTY_LICENSES ./cmd/apl-webhook ./cmd/apl-controller

builds:
  - id: kubectl-apl
    main: ./cmd/kubectl-apl
    binary: kubectl-apl
    # make krew-archives replaces this list with KREW_PLATFORMS.
    targets: [linux_amd64, linux_arm64, darwin_amd64, darwin_arm64, windows_amd64, windows_arm64] # KREW_PLATFORMS
    flags: &flags [-trimpath, -buildvcs=true]
    ldflags: &ldflags
      - -s -w -X main.version=v{{ .Version }}
      - -X github.com/kubectl-apl/kubectl-apl/internal/model/rules.Repository={{ .Env.HOMEPAGE }}
    mod_timestamp: '{{ .CommitTimestamp }}'
  - &server
    id: apl-webhook
    main: ./cmd/apl-webhook
    binary: apl-webhook
    targets: [linux_amd64, linux_arm64]
    flags: *flags
    ldflags: *ldflags
    mod_timestamp: '{{ .CommitTimestamp }}'
    skip: '{{ isEnvSet "PLUGIN_ONLY" }}'
  - <<: *server
    id: apl-controller
    main: ./cmd/apl-controller
    binary: apl-controller

# ci/ downloads these by name. Fixed owners and times make the archives of a commit identical.
archives:
  - id: kubectl-apl
    ids: [kubectl-apl]
    formats: [tar.gz]
    name_template: kubectl-apl_v{{ .Version }}_{{ .Os }}_{{ .Arch }}
    builds_info: {owner: root, group: root, mode: 0o755, mtime: '{{ .CommitDate }}'}
    files:
      - src: LICENSE
        info: &text {owner: root, group: root, mode: 0o644, mtime: '{{ .CommitDate }}'}
      - src: bin/licenses/plugin/THIRD_PARTY_LICENSES
        strip_parent: true
        info: *text

checksum:
  name_template: checksums.txt

sboms:
  - id: archives
    artifacts: archive
    env: &syft [SYFT_CHECK_FOR_APP_UPDATE=false]
    args: &spdx [$artifact, --output, spdx-json=$document]
  - id: image # it holds no other programs
    artifacts: binary
    ids: [apl-webhook, apl-controller]
    documents: ['{{ .Binary }}_v{{ .Version }}_{{ .Os }}_{{ .Arch }}.sbom.json']
    env: *syft
    args: *spdx

# The manifest is an asset of the release. Adding it to an index is a pull request there.
krews:
  - name: apl
    ids: [kubectl-apl]
    skip_upload: true
    homepage: '{{ .Env.HOMEPAGE }}'
    url_template: '{{ .Env.HOMEPAGE }}/releases/download/v{{ .Version }}/{{ .ArtifactName }}'
    short_description: Move an Akamai App Platform to git, app by app
    description: |
      Moves the Helm values of a live Akamai App Platform to git, without
      changing what runs (migrate, status, rollback), and exports live
      resources (export). In any Argo CD repository, it finds and changes a
      value (get, why, set, edit), checks all apps (validate), and shows what a
      change does before it merges (diff --base).
    caveats: |
      For completion in your shell, link the plugin by the name that kubectl
      looks for:
        ln -s kubectl-apl "$(dirname "$(command -v kubectl-apl)")/kubectl_complete-apl"

dockers:
  - &image
    goarch: amd64
    ids: [apl-webhook, apl-controller]
    use: buildx
    extra_files: [LICENSE, bin/licenses/image/THIRD_PARTY_LICENSES]
    image_templates: ['{{ .Env.IMAGE }}:v{{ .Version }}-amd64']
    build_flag_templates:
      - --platform=linux/amd64
      - &binaries --build-arg=BINARIES=.
      - &licenses --build-arg=LICENSES=bin/licenses/image
      - &single --provenance=false # docker manifest cannot join images that have attestations
      - &source --label=org.opencontainers.image.source={{ .Env.HOMEPAGE }}
      - &version --label=org.opencontainers.image.version=v{{ .Version }}
      - &revision --label=org.opencontainers.image.revision={{ .FullCommit }}
  - <<: *image
    goarch: arm64
    image_templates: ['{{ .Env.IMAGE }}:v{{ .Version }}-arm64']
    build_flag_templates: [--platform=linux/arm64, *binaries, *licenses, *single, *source, *version, *revision]

docker_manifests:
  - name_template: '{{ .Env.IMAGE }}:v{{ .Version }}'
    image_templates: ['{{ .Env.IMAGE }}:v{{ .Version }}-amd64', '{{ .Env.IMAGE }}:v{{ .Version }}-arm64']

# Keyless: the signer is the release workflow. checksums.txt covers the archives and the SBOMs.
signs:
  - cmd: cosign
    artifacts: checksum
    signature: ${artifact}.sigstore.json
    args: [sign-blob, --yes, '--bundle=${signature}', '${artifact}']

docker_signs:
  - cmd: cosign
    artifacts: all
    args: [sign, --yes, '${artifact}@${digest}']

# The workflow adds the chart, and then publishes the draft.
release:
  draft: true
  replace_existing_draft: true
  prerelease: auto
  extra_files:
    - glob: dist/krew/apl.yaml
