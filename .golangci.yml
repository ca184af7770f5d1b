# How code of kubectl-apl is held to its shape. The version of golangci-lint stands in the Makefile, nowhere else.
#
# The import rules ("depguard") are the architecture. Three kinds:
#   layers        nouns < edges < rules < views < moves (the rest of pkg/) < commands; no import runs upward
#   doors         the one package that may import a heavy dependency
#   dependencies  what may be imported at all, and what a pure package must not touch
#
# Test files: layers do not hold for them. The doors do, but three: Helm and YAML (Helm's own library is what we are
# measured by) and controller-runtime (its envtest starts a real API server).
#
# A surprise of depguard: an import is compared with one entry of a list only, the last one that sorts before it. So an
# entry that ends in "$" hides a shorter prefix that sorts before it.
version: "2"

run:
  build-tags: [e2e]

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
        # --- Layers ---------------------------------------------------------------------------------------------
        nouns:
          list-mode: lax
          files: ["${config-path}/pkg/{app,finding,config,layout,values,valuefile,schema,secret,manifest,artifact,stream,argocd,settings,submission}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg, desc: &upward "a layer imports itself and the layers below it"}
          allow:
            - github.com/kubectl-apl/kubectl-apl/pkg/app
            - github.com/kubectl-apl/kubectl-apl/pkg/argocd
            - github.com/kubectl-apl/kubectl-apl/pkg/artifact
            - github.com/kubectl-apl/kubectl-apl/pkg/config
            - github.com/kubectl-apl/kubectl-apl/pkg/finding
            - github.com/kubectl-apl/kubectl-apl/pkg/layout
            - github.com/kubectl-apl/kubectl-apl/pkg/manifest
            - github.com/kubectl-apl/kubectl-apl/pkg/schema
            - github.com/kubectl-apl/kubectl-apl/pkg/secret
            - github.com/kubectl-apl/kubectl-apl/pkg/settings
            - github.com/kubectl-apl/kubectl-apl/pkg/stream
            - github.com/kubectl-apl/kubectl-apl/pkg/submission
            - github.com/kubectl-apl/kubectl-apl/pkg/valuefile
            - github.com/kubectl-apl/kubectl-apl/pkg/values
        edges:
          list-mode: lax
          files: ["${config-path}/pkg/{gitrepo,cluster,chart,release,live,backup}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg, desc: *upward}
          allow:
            - github.com/kubectl-apl/kubectl-apl/pkg/app
            - github.com/kubectl-apl/kubectl-apl/pkg/argocd
            - github.com/kubectl-apl/kubectl-apl/pkg/artifact
            - github.com/kubectl-apl/kubectl-apl/pkg/backup
            - github.com/kubectl-apl/kubectl-apl/pkg/chart
            - github.com/kubectl-apl/kubectl-apl/pkg/cluster
            - github.com/kubectl-apl/kubectl-apl/pkg/config
            - github.com/kubectl-apl/kubectl-apl/pkg/finding
            - github.com/kubectl-apl/kubectl-apl/pkg/gitrepo
            - github.com/kubectl-apl/kubectl-apl/pkg/layout
            - github.com/kubectl-apl/kubectl-apl/pkg/live
            - github.com/kubectl-apl/kubectl-apl/pkg/manifest
            - github.com/kubectl-apl/kubectl-apl/pkg/release
            - github.com/kubectl-apl/kubectl-apl/pkg/schema
            - github.com/kubectl-apl/kubectl-apl/pkg/secret
            - github.com/kubectl-apl/kubectl-apl/pkg/settings
            - github.com/kubectl-apl/kubectl-apl/pkg/stream
            - github.com/kubectl-apl/kubectl-apl/pkg/submission
            - github.com/kubectl-apl/kubectl-apl/pkg/valuefile
            - github.com/kubectl-apl/kubectl-apl/pkg/values
        rules:
          list-mode: lax
          files: ["${config-path}/pkg/{check,admission,scan,inventory,catalog}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg, desc: *upward}
          allow:
            - github.com/kubectl-apl/kubectl-apl/pkg/admission
            - github.com/kubectl-apl/kubectl-apl/pkg/app
            - github.com/kubectl-apl/kubectl-apl/pkg/argocd
            - github.com/kubectl-apl/kubectl-apl/pkg/artifact
            - github.com/kubectl-apl/kubectl-apl/pkg/backup
            - github.com/kubectl-apl/kubectl-apl/pkg/catalog
            - github.com/kubectl-apl/kubectl-apl/pkg/chart
            - github.com/kubectl-apl/kubectl-apl/pkg/check
            - github.com/kubectl-apl/kubectl-apl/pkg/cluster
            - github.com/kubectl-apl/kubectl-apl/pkg/config
            - github.com/kubectl-apl/kubectl-apl/pkg/finding
            - github.com/kubectl-apl/kubectl-apl/pkg/gitrepo
            - github.com/kubectl-apl/kubectl-apl/pkg/inventory
            - github.com/kubectl-apl/kubectl-apl/pkg/layout
            - github.com/kubectl-apl/kubectl-apl/pkg/live
            - github.com/kubectl-apl/kubectl-apl/pkg/manifest
            - github.com/kubectl-apl/kubectl-apl/pkg/release
            - github.com/kubectl-apl/kubectl-apl/pkg/scan
            - github.com/kubectl-apl/kubectl-apl/pkg/schema
            - github.com/kubectl-apl/kubectl-apl/pkg/secret
            - github.com/kubectl-apl/kubectl-apl/pkg/settings
            - github.com/kubectl-apl/kubectl-apl/pkg/stream
            - github.com/kubectl-apl/kubectl-apl/pkg/submission
            - github.com/kubectl-apl/kubectl-apl/pkg/valuefile
            - github.com/kubectl-apl/kubectl-apl/pkg/values
        views:
          list-mode: lax
          files: ["${config-path}/pkg/{status,compare,origin,drift,preflight}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg, desc: *upward}
          allow:
            - github.com/kubectl-apl/kubectl-apl/pkg/admission
            - github.com/kubectl-apl/kubectl-apl/pkg/app
            - github.com/kubectl-apl/kubectl-apl/pkg/argocd
            - github.com/kubectl-apl/kubectl-apl/pkg/artifact
            - github.com/kubectl-apl/kubectl-apl/pkg/backup
            - github.com/kubectl-apl/kubectl-apl/pkg/catalog
            - github.com/kubectl-apl/kubectl-apl/pkg/chart
            - github.com/kubectl-apl/kubectl-apl/pkg/check
            - github.com/kubectl-apl/kubectl-apl/pkg/cluster
            - github.com/kubectl-apl/kubectl-apl/pkg/compare
            - github.com/kubectl-apl/kubectl-apl/pkg/config
            - github.com/kubectl-apl/kubectl-apl/pkg/drift
            - github.com/kubectl-apl/kubectl-apl/pkg/finding
            - github.com/kubectl-apl/kubectl-apl/pkg/gitrepo
            - github.com/kubectl-apl/kubectl-apl/pkg/inventory
            - github.com/kubectl-apl/kubectl-apl/pkg/layout
            - github.com/kubectl-apl/kubectl-apl/pkg/live
            - github.com/kubectl-apl/kubectl-apl/pkg/manifest
            - github.com/kubectl-apl/kubectl-apl/pkg/origin
            - github.com/kubectl-apl/kubectl-apl/pkg/preflight
            - github.com/kubectl-apl/kubectl-apl/pkg/release
            - github.com/kubectl-apl/kubectl-apl/pkg/scan
            - github.com/kubectl-apl/kubectl-apl/pkg/schema
            - github.com/kubectl-apl/kubectl-apl/pkg/secret
            - github.com/kubectl-apl/kubectl-apl/pkg/settings
            - github.com/kubectl-apl/kubectl-apl/pkg/status
            - github.com/kubectl-apl/kubectl-apl/pkg/stream
            - github.com/kubectl-apl/kubectl-apl/pkg/submission
            - github.com/kubectl-apl/kubectl-apl/pkg/valuefile
            - github.com/kubectl-apl/kubectl-apl/pkg/values
        commands:
          list-mode: lax
          files: ["${config-path}/{internal,pkg}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/config, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/plugin, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/webhook, desc: *upward}

        # --- Doors ----------------------------------------------------------------------------------------------
        testcluster:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!$test"]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/test, desc: "only tests import a test harness"}
        helm:
          list-mode: lax
          files:
            - "${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**"
            - "!${config-path}/{internal/helm/sdk,pkg/chart,pkg/values}/**"
            - "!$test"
          deny:
            - {pkg: helm.sh/helm, desc: "Helm only in pkg/values, pkg/chart and internal/helm/sdk"}
        helm-in-values:
          list-mode: lax
          files: ["${config-path}/pkg/values/**", "!$test"]
          deny:
            - {pkg: helm.sh/helm, desc: "pkg/values takes Helm's merge and coalescing; loading and rendering are pkg/chart's"}
          allow:
            - helm.sh/helm/v3/pkg/chart$ # the type that chartutil's functions take
            - helm.sh/helm/v3/pkg/chartutil
            - helm.sh/helm/v3/pkg/strvals
        yaml:
          list-mode: lax
          files:
            - "${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**"
            - "!${config-path}/{internal/valuesrepo,pkg/config,pkg/secret,pkg/values}/**"
            - "!$test"
          deny:
            - {pkg: go.yaml.in/yaml, desc: &yaml "YAML is read and written by pkg/values only; pkg/config and pkg/secret read nodes, for places and for embedded documents; internal/valuesrepo reads YAML 1.2"}
            - {pkg: k8s.io/apimachinery/pkg/util/yaml, desc: *yaml}
            - {pkg: sigs.k8s.io/yaml, desc: *yaml}
        jsonschema:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/schema/**"]
          deny:
            - {pkg: github.com/santhosh-tekuri/jsonschema, desc: "jsonschema only in pkg/schema"}
        gitleaks:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/secret/**"]
          deny:
            - {pkg: github.com/zricethezav/gitleaks, desc: "gitleaks only in pkg/secret"}
            - {pkg: github.com/pelletier/go-toml, desc: "go-toml reads gitleaks' rules, in pkg/secret"}
        gitleaks-engine:
          list-mode: lax
          files: ["${config-path}/pkg/secret/**", "!$test"]
          deny:
            - {pkg: github.com/zricethezav/gitleaks/v8/detect, desc: "gitleaks' rules only, docs/design/secrets.md; its engine is what tests measure them by"}
        gitops-engine:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/manifest/**"]
          deny:
            - {pkg: github.com/argoproj/gitops-engine, desc: "gitops-engine only in pkg/manifest"}
        oci:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/chart/**"]
          deny:
            - {pkg: oras.land/oras-go, desc: &oci "registries only in pkg/chart"}
            - {pkg: github.com/opencontainers/image-spec, desc: *oci}
        go-git:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/gitrepo/**"]
          deny:
            - {pkg: github.com/go-git, desc: "go-git and go-billy only in pkg/gitrepo"}
        client-go:
          list-mode: lax
          files:
            - "${config-path}/{cmd/kubectl-apl,config,internal,pkg,plugin/printer}/**"
            - "!${config-path}/{internal/apicheck,internal/controller,internal/run,pkg/cluster}/**" # apicheck takes the API's types from it
            - "!${config-path}/cmd/kubectl-apl/internal/notranslations/**"
          deny:
            - {pkg: k8s.io/cli-runtime, desc: &client "client-go only in pkg/cluster, and in plugin's and webhook's wiring"}
            - {pkg: k8s.io/client-go, desc: *client}
            - {pkg: k8s.io/kubectl, desc: *client}
        controller-runtime:
          list-mode: lax
          files: ["${config-path}/{cmd/kubectl-apl,config,internal,pkg,plugin}/**", "!${config-path}/internal/controller/**", "!$test"]
          deny:
            - {pkg: sigs.k8s.io/controller-runtime, desc: "controller-runtime only in webhook and internal/controller"}
        cobra:
          list-mode: lax
          files: ["${config-path}/{config,internal,pkg,plugin/printer,webhook}/**"]
          deny:
            - {pkg: github.com/spf13/cobra, desc: &flags "commands and flags only in plugin and cmd"}
            - {pkg: github.com/spf13/pflag, desc: *flags}

        # --- Dependencies ---------------------------------------------------------------------------------------
        # Everything that code (not tests) may import. A new dependency is a line here and in docs/design/dependencies.md.
        dependencies:
          list-mode: strict
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!$test"]
          allow:
            - $gostd
            - go/ # of $gostd too, but go.yaml.in hides it
            - github.com/kubectl-apl/kubectl-apl
            - github.com/argoproj/gitops-engine
            - github.com/aymanbagabas/go-udiff # which lines two texts do not have in common
            - github.com/evanphx/json-patch/v5 # the valuesPatch of an Upgrade
            - github.com/go-git/
            - github.com/go-logr/logr # gitops-engine's diff takes a logger
            - github.com/Masterminds/semver/v3 # ranges of versions as Helm and Argo CD take them
            - github.com/Masterminds/sprig/v3 # the functions of ApplicationSet templates
            - github.com/gobwas/glob # Argo CD's patterns
            - github.com/itchyny/gojq # the paths of jq in an Application's ignoreDifferences
            - github.com/mattn/go-runewidth # how many columns of a terminal a character takes
            - github.com/open-policy-agent/cert-controller # keeps the webhook's certificate
            - github.com/opencontainers/image-spec
            - github.com/prometheus/client_golang # the webhook's metrics
            - github.com/pelletier/go-toml/v2 # gitleaks' rules are TOML
            - github.com/santhosh-tekuri/jsonschema/v5
            - github.com/spf13/cobra
            - github.com/spf13/pflag
            - github.com/zricethezav/gitleaks/v8
            - go.yaml.in/yaml/v2 # the parser under sigs.k8s.io/yaml: how Helm reads one scalar
            - go.yaml.in/yaml/v3
            - golang.org/x/
            - helm.sh/helm/v3
            - helm.sh/helm/v4
            - k8s.io/api/
            - k8s.io/apimachinery
            - k8s.io/cli-runtime
            - k8s.io/client-go
            - k8s.io/klog/v2 # client-go's log
            - k8s.io/kubectl
            - oras.land/oras-go/v2
            - sigs.k8s.io/controller-runtime
            - sigs.k8s.io/json # decodes objects as the API server does
            - sigs.k8s.io/kustomize # config/ as one stream of manifests
            - sigs.k8s.io/yaml
          deny:
            - {pkg: testing, desc: &test "for tests only"}
            - {pkg: github.com/google/go-cmp, desc: *test}
            - {pkg: github.com/rogpeppe/go-internal, desc: *test}
            - {pkg: pgregory.net/rapid, desc: *test}
        # Only edges touch disk, processes, network and logs; a path in a values repo is a slash path everywhere.
        pure:
          list-mode: lax
          files:
            - "${config-path}/pkg/{admission,app,argocd,artifact,catalog,check,config,drift,finding,inventory,layout,origin,preflight,scan,schema,secret,settings,stream,submission,valuefile,values}/**"
            - "!$test"
          deny:
            - {pkg: log, desc: &pure "a pure stage takes and returns values; only edges touch the outside"}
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
      - path: ^internal/(e2e|test[a-z]+)/ # harnesses are no part of the product
        linters: [depguard]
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
