# The version of golangci-lint is in the Makefile. The depguard rules confine each heavy library to a few packages, and list
# what may be imported at all. The layers are a table in docs/design/architecture.md, which a test of hack/docs enforces.
#
# depguard compares an import with one entry of a list only, the last one that sorts before it. So an entry that ends in
# "$" hides a shorter prefix that sorts before it.
version: "2"

run:
  build-tags: [apiserver, e2e, long]

linters:
  default: none
  enable:
    - bodyclose
    - depguard
    - dupword
    - errcheck
    - errname
    - errorlint
    - forbidigo
    - gochecknoglobals # lets sentinel errors, compiled regexps and embedded files be
    - gochecknoinits
    - godox
    - govet
    - ineffassign
    - misspell
    - nilerr
    - noctx
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usestdlibvars
    - usetesting
    - wastedassign

  settings:
    depguard:
      rules:
        helm:
          files:
            - &all "${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**"
            - "!$test"
            - "!**/internal/render/helmsdk/*.go"
            - "!**/internal/render/chart/*.go"
            - "!**/pkg/values/*.go"
          deny: [{pkg: helm.sh/helm, desc: &confined ".golangci.yml confines this library to other packages"}]
        helm-in-values: # It takes Helm's merge and coalescing. Loading and rendering belong to internal/render/chart.
          list-mode: lax
          files: ["**/pkg/values/*.go", "!$test"]
          deny: [{pkg: helm.sh/helm, desc: *confined}]
          allow: [helm.sh/helm/v3/pkg/chart$, helm.sh/helm/v3/pkg/chartutil, helm.sh/helm/v3/pkg/strvals]
        yaml: # pkg/values reads YAML as Helm does. The others need nodes, YAML 1.2, or the decoder of the tool that they imitate.
          files:
            - *all
            - "!$test"
            - "!**/internal/valuesrepo/helmfileinput/*.go"
            - "!**/pkg/yamltext/*.go"
            - "!**/internal/model/config/*.go"
            - "!**/internal/model/secret/*.go"
            - "!**/pkg/values/*.go"
            - "!**/internal/render/appset/functions.go"
            - "!**/internal/render/kustomize/parse.go"
            - "!**/internal/render/directory.go"
            - "!**/internal/render/helmengine/functions.go"
            - "!**/internal/lib/limit/yaml.go"
            - "!**/internal/model/anchors/anchors.go"
            - "!**/pkg/treediff/structure.go"
            - "!**/internal/model/manifest/split.go"
            - "!**/internal/kube/objectpatch/objectpatch.go"
          deny:
            - {pkg: go.yaml.in/yaml, desc: *confined}
            - {pkg: k8s.io/apimachinery/pkg/util/yaml, desc: *confined}
            - {pkg: sigs.k8s.io/yaml, desc: *confined}
        jsonschema:
          files: [*all, "!**/internal/model/schema/*.go"]
          deny: [{pkg: github.com/santhosh-tekuri/jsonschema, desc: *confined}]
        errgroup:
          files: [*all, "!$test", "!**/internal/lib/concurrent/*.go"]
          deny: [{pkg: golang.org/x/sync/errgroup, desc: "concurrent.Group passes a panic on to the caller"}]
        jsonnet:
          files: [*all, "!**/internal/render/runner/*.go"]
          deny: [{pkg: github.com/google/go-jsonnet, desc: *confined}]
        gitleaks:
          files: [*all, "!**/internal/model/secret/*.go"]
          deny: [{pkg: github.com/zricethezav/gitleaks, desc: *confined}, {pkg: github.com/pelletier/go-toml, desc: *confined}]
        gitleaks-engine:
          files: ["**/internal/model/secret/*.go", "!$test"]
          deny: [{pkg: github.com/zricethezav/gitleaks/v8/detect, desc: "only tests run the engine; see docs/design/secrets.md"}]
        gitops-engine:
          files: [*all, "!**/internal/model/manifest/*.go", "!**/internal/model/syncrules/*.go"]
          deny: [{pkg: github.com/argoproj/argo-cd/gitops-engine/v3, desc: *confined}]
        oci:
          files: [*all, "!**/internal/render/chart/*.go", "!**/internal/render/registry/*.go"]
          deny: [{pkg: oras.land/oras-go, desc: *confined}, {pkg: github.com/opencontainers/image-spec, desc: *confined}]
        go-git:
          files:
            - *all
            - "!**/internal/controller/clone/**"
            - "!**/internal/git/filelog/**"
            - "!**/internal/git/gitrepo/**"
          deny: [{pkg: github.com/go-git, desc: *confined}]
        client-go:
          files:
            - "${config-path}/{cmd/kubectl-apl,config,internal,pkg}/**"
            - "**/plugin/cli/print*.go"
            - "!**/internal/instances/run/**"
            - "!**/internal/cluster/*.go"
            - "!**/internal/controller/*.go"
            - "!**/internal/controller/instances/*.go"
            - "!**/internal/kube/apicheck/*.go"
            - "!**/internal/model/apitypes/*.go"
            - "!**/internal/lib/notranslations/*.go"
          deny: [{pkg: k8s.io/cli-runtime, desc: *confined}, {pkg: k8s.io/client-go, desc: *confined}, {pkg: k8s.io/kubectl, desc: *confined}]
        apiserver:
          files:
            - *all
            - "!$test"
            - "!**/internal/kube/apicheck/*.go"
            - "!**/internal/kube/limitrange/*.go"
          deny:
            - {pkg: k8s.io/apiextensions-apiserver, desc: *confined}
            - {pkg: k8s.io/apiserver, desc: *confined}
            - {pkg: k8s.io/kubernetes, desc: *confined}
        controller-runtime:
          files:
            - "${config-path}/{cmd/kubectl-apl,config,internal,pkg,plugin}/**"
            - "!$test"
            - "!**/internal/controller/*.go"
            - "!**/internal/controller/instances/*.go"
          deny: [{pkg: sigs.k8s.io/controller-runtime, desc: *confined}]
        unsafe: # go:linkname needs this import too.
          files: [$all, "!**/*_windows.go"]
          deny: [{pkg: unsafe, desc: "use a library's public API; only a system call on Windows may need unsafe"}]
        cobra:
          files: ["${config-path}/{config,internal,pkg,webhook}/**", "**/plugin/cli/print*.go"]
          deny: [{pkg: github.com/spf13/cobra, desc: *confined}, {pkg: github.com/spf13/pflag, desc: *confined}]
        # A new dependency is a line here, and its reason a line in docs/design/dependencies.md.
        dependencies:
          list-mode: strict
          files: [*all, "!$test"]
          allow:
            - $gostd
            - go/ # of $gostd too, but go.yaml.in hides it
            - github.com/kubectl-apl/kubectl-apl
            - github.com/argoproj/argo-cd/gitops-engine/v3
            - github.com/aymanbagabas/go-udiff
            - github.com/bmatcuk/doublestar/v4
            - github.com/BurntSushi/toml
            - github.com/distribution/reference
            - github.com/evanphx/json-patch/v5
            - gopkg.in/evanphx/json-patch.v4
            - github.com/go-git/
            - github.com/go-logr/logr
            - github.com/Masterminds/semver/v3
            - github.com/Masterminds/sprig/v3
            - github.com/gobwas/glob
            - github.com/google/go-jsonnet
            - github.com/itchyny/gojq
            - github.com/mattn/go-runewidth
            - github.com/moby/sys/atomicwriter
            - github.com/open-policy-agent/cert-controller
            - github.com/opencontainers/image-spec
            - github.com/prometheus/client_golang
            - github.com/pelletier/go-toml/v2
            - github.com/santhosh-tekuri/jsonschema/v5
            - github.com/spf13/cobra
            - github.com/spf13/pflag
            - github.com/tailscale/hujson
            - github.com/zricethezav/gitleaks/v8
            - go.yaml.in/yaml/v2
            - go.yaml.in/yaml/v3
            - golang.org/x/
            - helm.sh/helm/v3
            - helm.sh/helm/v4
            - k8s.io/api/
            - k8s.io/apiextensions-apiserver
            - k8s.io/apimachinery
            - k8s.io/apiserver/pkg/apis/cel
            - k8s.io/cli-runtime
            - k8s.io/client-go
            - k8s.io/klog/v2
            - k8s.io/kubectl
            - k8s.io/kubernetes/pkg/
            - k8s.io/kubernetes/plugin/pkg/admission/limitranger
            - k8s.io/pod-security-admission
            - oras.land/oras-go/v2
            - sigs.k8s.io/controller-runtime
            - sigs.k8s.io/json
            - sigs.k8s.io/kustomize
            - sigs.k8s.io/structured-merge-diff/v6/fieldpath
            - sigs.k8s.io/structured-merge-diff/v6/schema
            - sigs.k8s.io/yaml
          deny:
            - {pkg: testing, desc: &test "for tests only"}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/test, desc: *test}
        pure:
          files:
            - "**/internal/check/admission/*.go"
            - "**/pkg/app/*.go"
            - "**/internal/model/argocd/*.go"
            - "**/internal/model/artifact/*.go"
            - "**/internal/render/catalog/*.go"
            - "**/internal/check/*.go"
            - "**/internal/model/config/*.go"
            - "**/internal/check/drift/*.go"
            - "**/pkg/finding/*.go"
            - "**/internal/valuesrepo/inventory/*.go"
            - "**/pkg/layout/*.go"
            - "**/internal/valuesrepo/origin/*.go"
            - "**/internal/cluster/preflight/*.go"
            - "**/internal/valuesrepo/scan/*.go"
            - "**/internal/model/schema/*.go"
            - "**/internal/model/secret/*.go"
            - "**/internal/valuesrepo/settings/*.go"
            - "**/internal/model/stream/*.go"
            - "**/internal/model/submission/*.go"
            - "**/internal/valuesrepo/valuefile/*.go"
            - "**/pkg/values/*.go"
            - "**/pkg/treediff/*.go"
            - "**/pkg/yamltext/*.go"
            - "!$test"
          deny:
            - {pkg: log, desc: &pure "this package only takes and returns values"}
            - {pkg: net$, desc: *pure}
            - {pkg: net/http, desc: *pure}
            - {pkg: os, desc: *pure}
            - {pkg: path/filepath, desc: "a path in a values repo is a slash path: use package path"}
            - {pkg: syscall, desc: *pure}

    errcheck:
      exclude-functions:
        - fmt.Fprint # to a stream that closed early: noticed where the command ends
        - fmt.Fprintf
        - fmt.Fprintln
        - (io.ReadCloser).Close # what was only read cannot lose anything
        - (io/fs.File).Close
    forbidigo:
      analyze-types: true
      forbid:
        - {pattern: '^os\.(Stdin|Stdout|Stderr)$', msg: "below cmd/, streams are arguments"}
        - {pattern: '^(fmt\.Print(f|ln)?|print|println)$', msg: "below cmd/, streams are arguments"}
        - {pattern: '^(os\.Exit|log\.Fatal(f|ln)?|panic)$', msg: "return an error; cmd/ turns it into an exit code"}
        - {pattern: '^time\.Now$', msg: "the clock is an argument; cmd/ hands it in"}
        - {pattern: '^argocd\.Application\.HasSyncOption$', msg: "package syncrules says what a sync option means"}
        - {pattern: '^dryrun\.(Judge|Ask)$', msg: "package assess judges the objects of an app"}
    godox:
      keywords: [FIXME, TODO, XXX]
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: context-as-argument
        - name: exported
        - name: file-length-limit
          arguments: [{max: 400}]
        - name: package-comments
        - name: var-naming
    staticcheck:
      # The defaults (revive looks at comments and names), without rewritings of code that is right as it is.
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -QF*]

  exclusions:
    warn-unused: false
    rules:
      - path: ^internal/test/ # harnesses are no part of the product
        linters: [depguard]
      - path: ^(internal/model/syncrules|internal/cluster/preflight)/
        linters: [forbidigo]
        text: HasSyncOption
      # Besides package assess: the manifests of Applications, plain manifests, and the live diff.
      - path: ^(internal/kube/dryrun/answer|internal/check/syncrisk/dryrun|internal/preview/rendered/declarations|internal/check/manifest_judge|internal/check/compare/refusals)\.go$
        linters: [forbidigo]
        text: package assess
      - path: ^(cmd|hack)/
        linters: [forbidigo]
      - path: _test\.go$
        linters: [forbidigo, gochecknoglobals, unparam]
      - path: _test\.go$
        linters: [revive]
        text: file-length-limit

formatters:
  enable: [gofmt]

issues:
  uniq-by-line: false
  max-issues-per-linter: 0
  max-same-issues: 0
