# How code of kubectl-apl is held to its shape. The version of golangci-lint stands in the Makefile, nowhere else.
#
# The import rules ("depguard") are the architecture. Three kinds:
#   layers        nouns < edges < rules < views < moves < workflows < commands; no import runs upward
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
        # --- Layers ---------------------------------------------------------------------------------------------
        # The rule of a layer keeps the layers below from importing its packages. A new package goes into the deny list
        # of its layer, and into the layer's folders in no-layer; hack/docs holds both to docs/design/architecture.md.
        no-layer:
          list-mode: strict
          files:
            - "${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**"
            - "!$test"
            - &nouns "!${config-path}/{pkg/app,pkg/argocd,pkg/artifact,pkg/config,pkg/finding,pkg/layout,pkg/manifest,pkg/schema,pkg/secret,pkg/settings,pkg/stream,pkg/submission,pkg/valuefile,pkg/values,internal/argo,internal/argo/compareoptions,internal/argo/syncrules,internal/argo/fieldtypes,internal/controller/manifests,internal/helm,internal/helm/valuesinput,internal/instances/api/apps,internal/instances/api/ops,internal/kube,internal/kube/apitypes,internal/kube/dryrun,internal/kube/refusal,internal/limit,internal/merge,internal/platform,internal/platform/appname,internal/platform/artifactapps,internal/platform/githost,internal/platform/itempath,internal/platform/excepted,internal/platform/rawvalues,internal/redact,internal/redact/marker,internal/redact/mask,internal/text/charset,internal/text/flow,internal/text/jsonnum,internal/text/phrase,internal/text/suggest,internal/trust}/*.go"
            - &edges "!${config-path}/{pkg/backup,pkg/chart,pkg/cluster,pkg/gitrepo,pkg/gitrepo/internal/gitconfig,internal/git/gitmatch,pkg/live,pkg/release,internal/argo/arrival,internal/argo/jsonnet,internal/argo/jsonnet/vm,internal/argo/kustomize,internal/argo/liveapps,internal/argo/pause,internal/argo/render,internal/argo/render/random,internal/controller/state,internal/git/filelog,internal/git/gitcmd,internal/git/procgroup,internal/git/stall,internal/helm/checkout,internal/helm/engine,internal/helm/sdk,internal/platform/operator,internal/platform/repofiles,internal/platform/valuesrepo,internal/preview/source}/*.go"
            - &rules "!${config-path}/{pkg/admission,pkg/catalog,pkg/check,pkg/inventory,pkg/scan,internal/helm/gate,internal/helm/helmdiff,internal/helm/trial,internal/instances,internal/kube/apicheck,internal/platform/appgate,internal/platform/confignames,internal/platform/overrides,internal/platform/repotree}/*.go"
            - &views "!${config-path}/{pkg/compare,pkg/drift,pkg/origin,pkg/preflight,pkg/status,internal/helm/proof,internal/platform/applied,internal/platform/applist,internal/platform/customedit,internal/platform/history,internal/platform/secretvalues}/*.go"
            - &moves "!${config-path}/{pkg/bootstrap,pkg/collect,pkg/export,pkg/handoff,pkg/handover,pkg/migrate,pkg/publish,pkg/reconcile,pkg/remove,pkg/rollback,internal/argo/appset,internal/argo/rootapp,internal/environments,internal/git,internal/git/clone,internal/instances/controller,internal/instances/run,internal/kube/steps,internal/preview,internal/preview/operator}/*.go"
            - &workflows "!${config-path}/{internal/editor,internal/workflow,internal/workflow/recording}/*.go"
            - &commands "!${config-path}/{cmd/apl-controller,cmd/apl-webhook,cmd/kubectl-apl,internal/kube/notranslations,config,internal/controller,internal/report,internal/report/rules,internal/report/view,plugin,plugin/printer,webhook}/*.go"
            - &tests "!${config-path}/{internal/test/await,internal/test/gittest,internal/test/e2e,internal/test/gitserver,internal/test/judge,internal/test/testcluster}/*.go"
          allow:
            - give-this-package-a-layer-in-.golangci.yml
        edges:
          list-mode: lax
          files: [&all "${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!$test", *edges, *rules, *views, *moves, *workflows, *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/backup$, desc: &upward "a layer imports only itself and the layers below it"}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/chart$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/cluster$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/gitrepo$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/gitrepo/internal/gitconfig$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/gitmatch$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/filelog$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/live$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/release$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/arrival$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/jsonnet$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/jsonnet/vm$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/kustomize$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/pause$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/render$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/procgroup$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/stall$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/checkout$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/engine$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/render/random$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/sdk$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/operator$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/valuesrepo$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/preview/source$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/controller/state$, desc: *upward}
        rules:
          list-mode: lax
          files: [*all, "!$test", *rules, *views, *moves, *workflows, *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/admission$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/catalog$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/check$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/inventory$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/scan$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/gate$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/helmdiff$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/trial$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/instances$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/appgate$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/confignames$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/overrides$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/repotree$, desc: *upward}
        views:
          list-mode: lax
          files: [*all, "!$test", *views, *moves, *workflows, *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/compare$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/drift$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/origin$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/preflight$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/status$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/helm/proof$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/applied$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/customedit$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/applist$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/history$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues$, desc: *upward}
        moves:
          list-mode: lax
          files: [*all, "!$test", *moves, *workflows, *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/bootstrap$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/collect$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/export$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/handoff$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/handover$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/migrate$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/publish$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/reconcile$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/remove$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/pkg/rollback$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/appset$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/argo/rootapp$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/environments$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/git/clone$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/instances/controller$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/instances/run$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/kube/steps$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/preview$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/preview/operator$, desc: *upward}
        workflows:
          list-mode: lax
          files: [*all, "!$test", *workflows, *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/editor$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/workflow$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/workflow/recording$, desc: *upward}
        commands:
          list-mode: lax
          files: [*all, "!$test", *commands, *tests]
          deny:
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/report$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/report/rules$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/report/view$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/config$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/plugin$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/plugin/printer$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/webhook$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/controller$, desc: *upward}
            - {pkg: github.com/kubectl-apl/kubectl-apl/internal/kube/notranslations$, desc: *upward}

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
            - "!${config-path}/{internal/platform/valuesrepo,pkg/config,pkg/secret,pkg/values}/**"
            - "!${config-path}/internal/argo/appset/functions.go" # toYaml and fromYaml, as Argo CD has them
            - "!${config-path}/internal/helm/engine/functions.go" # the same, as Helm has them
            - "!${config-path}/internal/limit/yaml.go" # measures aliases
            - "!${config-path}/internal/merge/structure.go" # YAML inside a text; pkg/values imports this package
            - "!${config-path}/internal/argo/render/directory.go" # manifests, with the decoder of Argo CD
            - "!${config-path}/internal/argo/kustomize/parse.go" # plugins and values, with the decoder of Kustomize
            - "!$test"
          deny:
            - {pkg: go.yaml.in/yaml, desc: &yaml "YAML is read and written by pkg/values only; pkg/config and pkg/secret read nodes, for places and for embedded documents; internal/platform/valuesrepo reads YAML 1.2"}
            - {pkg: k8s.io/apimachinery/pkg/util/yaml, desc: *yaml}
            - {pkg: sigs.k8s.io/yaml, desc: *yaml}
        jsonschema:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/schema/**"]
          deny:
            - {pkg: github.com/santhosh-tekuri/jsonschema, desc: "jsonschema only in pkg/schema"}
        jsonnet:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/internal/argo/jsonnet/vm/**"]
          deny:
            - {pkg: github.com/google/go-jsonnet, desc: "go-jsonnet only in internal/argo/jsonnet/vm, which the webhook does not link"}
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
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/{internal/argo/syncrules,pkg/manifest}/**"]
          deny:
            - {pkg: github.com/argoproj/gitops-engine, desc: "gitops-engine only in pkg/manifest and internal/argo/syncrules"}
        oci:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/pkg/chart/**"]
          deny:
            - {pkg: oras.land/oras-go, desc: &oci "registries only in pkg/chart"}
            - {pkg: github.com/opencontainers/image-spec, desc: *oci}
        go-git:
          list-mode: lax
          files: ["${config-path}/{cmd,config,internal,pkg,plugin,webhook}/**", "!${config-path}/{internal/git/clone,internal/git/filelog,pkg/gitrepo}/**"]
          deny:
            - {pkg: github.com/go-git, desc: "go-git and go-billy only in pkg/gitrepo, internal/git/clone and internal/git/filelog"}
        client-go:
          list-mode: lax
          files:
            - "${config-path}/{cmd/kubectl-apl,config,internal,pkg,plugin/printer}/**"
            - "!${config-path}/{internal/controller,internal/kube/apicheck,internal/kube/apitypes,internal/instances/controller,internal/instances/run,pkg/cluster}/**" # apicheck and apitypes take the API's types from it
            - "!${config-path}/internal/kube/notranslations/**"
          deny:
            - {pkg: k8s.io/cli-runtime, desc: &client "client-go only in pkg/cluster, and in plugin's and webhook's wiring"}
            - {pkg: k8s.io/client-go, desc: *client}
            - {pkg: k8s.io/kubectl, desc: *client}
        apiserver:
          list-mode: lax
          files: [*all, "!${config-path}/internal/kube/apicheck/**", "!$test"]
          deny:
            - {pkg: k8s.io/apiextensions-apiserver, desc: &apiserver "the API server's code only in internal/kube/apicheck"}
            - {pkg: k8s.io/apiserver, desc: *apiserver}
            - {pkg: k8s.io/kubernetes, desc: *apiserver}
        controller-runtime:
          list-mode: lax
          files: ["${config-path}/{cmd/kubectl-apl,config,internal,pkg,plugin}/**", "!${config-path}/internal/{controller,instances/controller}/**", "!$test"]
          deny:
            - {pkg: sigs.k8s.io/controller-runtime, desc: "controller-runtime only in webhook and the two controllers"}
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
            - github.com/bmatcuk/doublestar/v4 # patterns of value files, as Argo CD has them
            - github.com/BurntSushi/toml # toToml and fromToml, as Helm has them
            - github.com/evanphx/json-patch/v5 # the valuesPatch of an Upgrade
            - github.com/go-git/
            - github.com/go-logr/logr # gitops-engine's diff takes a logger
            - github.com/Masterminds/semver/v3 # ranges of versions as Helm and Argo CD take them
            - github.com/Masterminds/sprig/v3 # the functions of templates, in charts and ApplicationSets
            - github.com/gobwas/glob # Argo CD's patterns
            - github.com/google/go-jsonnet # the version that Argo CD has
            - github.com/itchyny/gojq # the paths of jq in an Application's ignoreDifferences
            - github.com/mattn/go-runewidth # how many columns of a terminal a character takes
            - github.com/open-policy-agent/cert-controller # keeps the webhook's certificate
            - github.com/opencontainers/image-spec
            - github.com/prometheus/client_golang # the webhook's metrics
            - github.com/pelletier/go-toml/v2 # gitleaks' rules are TOML
            - github.com/santhosh-tekuri/jsonschema/v5
            - github.com/spf13/cobra
            - github.com/spf13/pflag
            - github.com/tailscale/hujson # edits the settings of VS Code, which can have comments
            - github.com/zricethezav/gitleaks/v8
            - go.yaml.in/yaml/v2 # the parser under sigs.k8s.io/yaml: how Helm reads one scalar
            - go.yaml.in/yaml/v3
            - golang.org/x/
            - gopkg.in/evanphx/json-patch.v4 # Kustomize's JSON patches, to limit what they copy
            - helm.sh/helm/v3
            - helm.sh/helm/v4
            - k8s.io/api/
            - k8s.io/apiextensions-apiserver # validates custom resources
            - k8s.io/apimachinery
            - k8s.io/apiserver/pkg/apis/cel # the limits of CEL rules
            - k8s.io/cli-runtime
            - k8s.io/client-go
            - k8s.io/klog/v2 # client-go's log
            - k8s.io/kubectl
            - k8s.io/kubernetes/pkg/ # validates built-in kinds
            - oras.land/oras-go/v2
            - sigs.k8s.io/controller-runtime
            - sigs.k8s.io/json # decodes objects as the API server does
            - sigs.k8s.io/kustomize # config/ as one stream of manifests, and the kustomizations of a preview
            - sigs.k8s.io/structured-merge-diff/v6/schema # the keys of lists, for server-side apply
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
      - path: ^internal/test/ # harnesses are no part of the product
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
