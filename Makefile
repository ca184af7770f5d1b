# What a machine needs: Go, git and make; redis-server for Argo CD, docker-registry for test-all, and Chromium for test-e2e. Some targets need the programs of hack/tools.sh.
# Everything else is fetched as Go modules, on the first use of a target.

include release.env
export REPOSITORY REGISTRY

GO ?= go
BIN := bin/kubectl-apl
IMAGE_ARCH ?= $(shell $(GO) env GOARCH)
VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)

# One set of build flags for the product, its tests, the linter and the tools, so that Go compiles each package once. They
# are the flags of a release. With -trimpath, the build cache also serves other clones.
export GOFLAGS := $(sort $(shell $(GO) env GOFLAGS) -trimpath)
export CGO_ENABLED := 0

# A built plugin that a test or a demo runs asks no registry for an image.
export KUBECTL_APL_REGISTRIES := none

# .cache links to a folder that all clones share. Each tool's name holds its version, so clones cannot disagree on one.
TOOLS ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/kubectl-apl-tools
$(shell test -e .cache || { rm -f .cache; mkdir -p '$(TOOLS)' 2>/dev/null && ln -s '$(TOOLS)' .cache; })

# Where hack/tools.sh links the programs that it installs. They come first, since the machine can have other versions.
export PATH := $(CURDIR)/bin/tools:$(PATH)
SNAPSHOT := --snapshot --clean --parallelism 2 --timeout 80m
RELEASE_SKIP ?= sign
CHART_DIR ?= bin/chart
comma := ,

# The one place that names the version of golangci-lint.
GOLANGCI_VERSION := v2.16.0
GOLANGCI := .cache/bin/golangci-lint-$(GOLANGCI_VERSION)

GOVULNCHECK_VERSION := v1.11.0
GOVULNCHECK := .cache/bin/govulncheck-$(GOVULNCHECK_VERSION)

DEADCODE_VERSION := v0.54.0
DEADCODE := .cache/bin/deadcode-$(DEADCODE_VERSION)

# It draws the picture of a terminal.
FREEZE_VERSION := v0.2.2
FREEZE := .cache/bin/freeze-$(FREEZE_VERSION)

# What users install plugins by, and the kubectl that they run them by, built from the Go modules that hack/kubectl pins.
KREW_VERSION := v0.5.0
KREW := .cache/bin/krew-$(KREW_VERSION)
KUBECTL_MODULE := hack/kubectl
KUBECTL_VERSION := $(shell sed -n 's|^.*k8s.io/kubernetes \(v[^ ]*\).*|\1|p' $(KUBECTL_MODULE)/go.mod)
KUBECTL := .cache/bin/kubectl-$(KUBECTL_VERSION)
HOST_PLATFORM = $(shell $(GO) env GOHOSTOS)/$(shell $(GO) env GOHOSTARCH)
KREW_PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64 windows/arm64

# A real API server for the tests, built from the Go modules that hack/controlplane pins. The folder's name holds all that
# decides on the binaries, so that another version is another folder; internal/test/testcluster looks for the same name.
CONTROLPLANE_MODULE := hack/controlplane
CONTROLPLANE_VERSION := $(shell sed -n 's|^[[:space:]]*k8s.io/kubernetes \(v[^ ]*\).*|\1|p' $(CONTROLPLANE_MODULE)/go.mod)
CONTROLPLANE_HOST := $(subst $() ,-,$(shell $(GO) env GOHOSTOS GOHOSTARCH))
CONTROLPLANE_SUM := $(shell cd $(CONTROLPLANE_MODULE) && cat go.mod go.sum build.sh | git hash-object --stdin | cut -c 1-12)
CONTROLPLANE := .cache/controlplane/kubernetes-$(CONTROLPLANE_VERSION)-$(CONTROLPLANE_HOST)-$(CONTROLPLANE_SUM)
ASSETS := KUBEBUILDER_ASSETS='$(CURDIR)/$(CONTROLPLANE)'

# A real Argo CD, with the Helm and the Kustomize that it runs. The current one is 3.6.3 with Helm 4, and the older one 3.4.3 with Helm 3.
ARGOCD_RELEASE ?= current
ARGOCD_SUM := $(shell cat hack/argocd.sh hack/tools.sh | git hash-object --stdin | cut -c 1-12)
ARGOCDS := .cache/argocd/$(CONTROLPLANE_HOST)-$(CONTROLPLANE_SUM)-$(ARGOCD_SUM)
ARGOCD := $(ARGOCDS)/$(ARGOCD_RELEASE)

CONTROLLER_GEN_VERSION := v0.23.0
CONTROLLER_GEN := .cache/bin/controller-gen-$(CONTROLLER_GEN_VERSION)

# The CRDs of Flux, Velero and Argo Workflows, which the tests of internal/controller/instances install.
ENGINES := .cache/engines/.built-$(CONTROLLER_GEN_VERSION)-$(shell git hash-object hack/engines/crds.sh | cut -c 1-12)

# The race detector needs a C compiler; without one the tests run without it.
RACE ?= $(shell command -v $$($(GO) env CC) >/dev/null 2>&1 && echo -race)
FUZZTIME ?= 20s

.DEFAULT_GOAL := help

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "  %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

## Product

LDFLAGS = -X main.version=$(VERSION) -X $(MODULE)/internal/model/rules.Repository=$(REPOSITORY)
BUILD = $(GO) build -trimpath -ldflags '-s -w $(LDFLAGS)' -o $(dir $(BIN))

.PHONY: build
build: ## Build bin/kubectl-apl, bin/apl-webhook and bin/apl-controller
	$(BUILD) ./cmd/kubectl-apl ./cmd/apl-webhook ./cmd/apl-controller

.PHONY: plugin
plugin: ## Build only bin/kubectl-apl
	$(BUILD) ./cmd/kubectl-apl

# Static, since the image holds nothing else; one folder for each platform, as docker names them.
.PHONY: image-binary
image-binary: ## Build apl-webhook and apl-controller for the Dockerfile (IMAGE_ARCH="amd64 arm64")
	@for arch in $(IMAGE_ARCH); do \
		echo "building bin/image/linux/$$arch"; \
		CGO_ENABLED=0 GOOS=linux GOARCH=$$arch $(GO) build -trimpath -ldflags '-s -w $(LDFLAGS)' \
			-o "bin/image/linux/$$arch/" ./cmd/apl-webhook ./cmd/apl-controller || exit 1; \
	done
	$(GO) run ./hack/licenses bin/image/THIRD_PARTY_LICENSES ./cmd/apl-webhook ./cmd/apl-controller
	cp LICENSE bin/image/

# The nodes' architecture is seldom that of a laptop.
.PHONY: image
image: IMAGE_ARCH = amd64
image: ## Build the image and push it (IMAGE=registry.example.com/apl-webhook:v1, IMAGE_ARCH=amd64)
	@test -n '$(IMAGE)' || { echo 'name the image, with registry and tag: make image IMAGE=registry.example.com/apl-webhook:v1' >&2; exit 2; }
	@test $(words $(IMAGE_ARCH)) -eq 1 || { echo 'make image takes one IMAGE_ARCH; a release has an image for both' >&2; exit 2; }
	@$(MAKE) --no-print-directory image-binary IMAGE_ARCH=$(IMAGE_ARCH)
	hack/image.sh '$(IMAGE)' $(IMAGE_ARCH)

## Release

.PHONY: release-snapshot
release-snapshot: ## Build all that a tag publishes into dist/, without signatures (RELEASE_SKIP=sign,docker without Docker)
	@hack/tools.sh goreleaser syft
	DESCRIBED=$(VERSION) goreleaser release $(SNAPSHOT) --skip $(RELEASE_SKIP)
	@cp dist/krew/apl.yaml dist/
	@$(MAKE) --no-print-directory chart CHART_DIR=dist RELEASE=$$(sed -n 's/^  version: //p' dist/apl.yaml)

.PHONY: chart
chart: ## Package the Helm chart of a release, which names that release's image (RELEASE=v1.2.3, CHART_DIR=bin/chart)
	@test -n '$(RELEASE)' || { echo 'name the release: make chart RELEASE=v1.2.3' >&2; exit 2; }
	@hack/tools.sh helm
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && cp -R config/charts/apl "$$dir" && \
		sed 's|^  repository: ""|  repository: $(REGISTRY)/apl-webhook|' config/charts/apl/values.yaml >"$$dir/apl/values.yaml" && \
		helm package "$$dir/apl" --version '$(RELEASE:v%=%)' --app-version '$(RELEASE)' --destination '$(CHART_DIR)'

.PHONY: krew-archives
krew-archives: ## Build what krew installs into dist/: archives, checksums, manifest (KREW_PLATFORMS="linux/amd64")
	@hack/tools.sh goreleaser
	sed '/# KREW_PLATFORMS$$/s/\[.*\]/[$(addsuffix $(comma),$(subst /,_,$(KREW_PLATFORMS)))]/' .goreleaser.yaml | \
		DESCRIBED=$(VERSION) PLUGIN_ONLY=1 goreleaser release --config - $(SNAPSHOT) --skip docker,sbom,sign
	@cp dist/krew/apl.yaml dist/

.PHONY: krew
krew: krew-archives $(KREW) $(KUBECTL) ## Build what krew installs, install it with krew, and run it through kubectl, all in a scratch folder
	KREW='$(CURDIR)/$(KREW)' KUBECTL='$(CURDIR)/$(KUBECTL)' krew/try.sh dist $(HOST_PLATFORM)

.PHONY: check-krew
check-krew: ## Do what krew does, for this machine's platform alone
	@$(MAKE) --no-print-directory krew KREW_PLATFORMS=$(HOST_PLATFORM)

## Development

.PHONY: demo
demo: plugin ## Show a move, validate, an edit and a preview, in a scratch folder
	@BIN='$(CURDIR)/$(BIN)' hack/demo/demo.sh

# go test would give the demo no terminal, and would not wait for its cleanup after Ctrl-C.
DEMO_CLUSTER = cd hack/demo && $(ASSETS) KUBECTL='$(CURDIR)/$(KUBECTL)' exec ../../bin/demo-cluster

.PHONY: demo-programs
demo-programs: $(CONTROLPLANE)/kube-apiserver $(KUBECTL)
	$(BUILD) ./cmd/kubectl-apl ./cmd/apl-webhook
	$(GO) test -vet=off -tags e2e -c -o bin/demo-cluster ./hack/demo

.PHONY: demo-cluster
demo-cluster: demo-programs ## Show export, a move, the webhook's denials and a submission, on a scratch API server
	@$(DEMO_CLUSTER)

.PHONY: demo-shell
demo-shell: demo-programs ## Start the servers of demo-cluster, and a shell in which to type the commands
	@export DEMO_SHELL=$$(command -v bash || echo sh) && $(DEMO_CLUSTER)

.PHONY: check-readme
check-readme: demo-programs ## Run both demos, and fail when the output or the picture in the README is not what they print
	@PATH='$(CURDIR)/$(dir $(BIN))':"$$PATH" hack/demo/picture.sh check docs/set.svg
	@output=$$(BIN='$(CURDIR)/$(BIN)' hack/demo/demo.sh 2>&1) || { echo "$$output"; exit 1; }; \
	test $$(printf '%s\n' "$$output" | wc -l) -le 150 || { echo 'the demo prints more than 150 lines; move a step to testdata/script/demo_platform.txtar'; exit 1; }
	@output=$$($(DEMO_CLUSTER) 2>&1) || { echo "$$output"; exit 1; }; \
	printf '%s\n' "$$output" | hack/demo/check-readme.sh README.md

.PHONY: picture
picture: plugin $(FREEZE) ## Draw the README's picture again, from the demo
	PATH='$(CURDIR)/$(dir $(BIN))':"$$PATH" FREEZE='$(CURDIR)/$(FREEZE)' hack/demo/picture.sh draw docs/set.svg

.PHONY: generate
generate: $(CONTROLLER_GEN) ## Write again what is generated from code (the CRDs, and each go:generate line of the tree)
	$(CONTROLLER_GEN) object crd paths=./internal/instances/api/... output:crd:dir=config/instances
	hack/chart/generate.sh
	$(GO) generate ./...

.PHONY: clean
clean: ## Remove what was built, the tools that clones share too
	rm -rf bin dist .cache/* .cache

## Tests

.PHONY: controlplane
controlplane: $(CONTROLPLANE)/kube-apiserver $(ENGINES) ## Build the API server and the etcd that tests start, and fetch their CRDs, on first use

# A test says by its build tags what it needs: apiserver, or e2e for Argo CD and other programs. The tag long leaves it to
# ci-full. CONTRIBUTING.md describes the levels.

# Collecting less often saves tests, API servers and the compiler CPU time. test-long keeps the default, because it measures memory.
test test-all test-seeds test-draws test-apiserver test-race test-install test-release test-move test-argocd test-e2e: export GOGC ?= 400
argocd check-readme check-systems: export GOGC ?= 400

# The gate sets CHECK_SKIPS where the recorded data is. A test that skips then fails, unless hack/skips accepts its reason.
TEST = $(GO) $(if $(CHECK_SKIPS),run ./hack/skips,test)

# Many tests wait for a server, so more of them run at once than there are cores. On two busy cores, the package plugin
# can take more than half an hour.
GO_TEST = $(TEST) -vet=off -p 4 -parallel 4 -timeout 60m
MODULE := $(shell sed -n 's/^module //p' go.mod)

QUICK_TESTS := 1

# The packages that take longest start first, so that no core waits for them at the end.
.PHONY: test
test: ## Run the tests that need only Go and git, with few random draws, and without most scripts and the dearest tests
	QUICK_TESTS=$(QUICK_TESTS) $(GO_TEST) $(if $(TEST_TAGS),-tags $(TEST_TAGS)) -short ./plugin ./internal/git/gitrepo ./internal/move ./...
	@test -z '$(QUICK_TESTS)' || echo 'Passed. The next level is .ci/run: it adds the other scripts, the checks, an API server and Argo CD.'

# One run builds each package's tests once, and no core waits between two steps.
.PHONY: test-all
test-all: controlplane ## Run make test with all scripts, the dearest tests, and those that need an API server
	@hack/tools.sh helm older-helm
	@$(ASSETS) $(MAKE) --no-print-directory test QUICK_TESTS= TEST_TAGS=apiserver

.PHONY: test-short
test-short: test

.PHONY: test-apiserver
test-apiserver: controlplane ## Run only the tests that need an API server, with all random draws; the server is built on first use
	@hack/tools.sh helm older-helm
	$(ASSETS) hack/run-tests.sh apiserver '' $(GO_TEST)

# With cgo, which the detector needs, Kustomize's support for Go plugins takes the C linker and keeps all dead code.
.PHONY: test-race
test-race: controlplane ## Run the tests that are marked //test:race, with the race detector where there is a C compiler
	@test -n '$(RACE)' || echo 'no C compiler here: running without the race detector'
	$(if $(RACE),CGO_ENABLED=1) $(ASSETS) hack/run-tests.sh //test:race apiserver,kustomize_disable_go_plugin_support $(GO_TEST) -short $(RACE)

.PHONY: test-seeds
test-seeds: ## Run the tests that are marked //test:seeds, on all their generated repositories
	hack/run-tests.sh //test:seeds '' $(GO_TEST)

.PHONY: test-draws
test-draws: ## Run the tests of make test with all random draws, as go test ./... does
	$(GO_TEST) ./plugin ./...

.PHONY: test-long
test-long: controlplane ## Run the long sweeps: load, memory bounds, slow links, and inputs that are large on purpose
	$(ASSETS) hack/run-tests.sh long apiserver $(GO_TEST)

# Each check draws ten triples.
.PHONY: test-helm
test-helm: ## Compare 100,000 random triples of defaults, managed and live values with Helm 3 and Helm 4
	RAPID_CHECKS=10000 $(GO) test -count 1 -timeout 2h -run '^TestTriples' ./internal/render/chart

E2E_TEST = $(ASSETS) ARGOCD_ASSETS='$(CURDIR)/$(ARGOCD)' PATH='$(CURDIR)/bin':"$$PATH" $(TEST) -vet=off -count 1

.PHONY: argocd
argocd: build controlplane $(ARGOCD)/argocd
	@command -v redis-server >/dev/null || { echo 'redis-server not found; install it, Argo CD needs it'; exit 1; }
	@hack/tools.sh helm older-helm

KUSTOMIZE_TEST = PATH='$(CURDIR)/$(ARGOCD)':"$$PATH" $(TEST) -vet=off -count 1 -tags e2e -run '^TestKustomizeProgram' ./internal/render

# Each test has its own Argo CD, and mostly waits for its polls. inParallel limits how many run at once.
.PHONY: test-move test-argocd
test-move: argocd ## Move a platform, override a value and roll back on a real Argo CD, which is installed on first use
test-argocd: argocd ## Do the same, and also run the controller, the edits and a short judge on it
test-move: ARGOCD_TESTS := -run '^TestMove$$'
test-move test-argocd:
	$(KUSTOMIZE_TEST)
	$(E2E_TEST) -tags e2e -short -parallel 16 -timeout 35m $(ARGOCD_TESTS) ./internal/test/e2e

.PHONY: test-e2e
test-e2e: argocd $(KUBECTL) ## Run all tests on a real Argo CD and its Helm
	KUBECTL='$(CURDIR)/$(KUBECTL)' $(E2E_TEST) -tags e2e,long -parallel 16 -timeout 35m ./internal/test/e2e
	HELM='$(CURDIR)/$(ARGOCD)/helm' $(E2E_TEST) -tags e2e,long -run '^TestHelmProgram' ./internal/render/chart
	$(KUSTOMIZE_TEST)

.PHONY: test-e2e-older
test-e2e-older: ## Do what test-e2e does on Argo CD 3.4.3 with Helm 3, as in App Platform before v6.4
	@$(MAKE) --no-print-directory test-e2e ARGOCD_RELEASE=older

.PHONY: test-judge
test-judge: argocd ## Hold diff --base to a real Argo CD on generated changes (JUDGE_CHANGES=300, JUDGE_SEED=1, JUDGE_DIR=DIR)
	JUDGE_CHANGES=$(or $(JUDGE_CHANGES),300) JUDGE_DIR='$(abspath $(JUDGE_DIR))' JUDGE_PLUGIN='$(abspath $(JUDGE_PLUGIN))' \
		$(E2E_TEST) -tags e2e,long -timeout 0 -v -run '^TestJudge' ./internal/test/e2e

.PHONY: test-install
test-install: build controlplane ## Install and upgrade the chart with Helm, and run the Action, the GitLab template and the hook
	@hack/tools.sh gitea helm pre-commit
	$(E2E_TEST) -tags e2e -parallel 4 -timeout 20m ./hack/chart ./hack/ci

.PHONY: test-release
test-release: build controlplane ## Do what test-install does, and check the workflows, the packaged chart, its alerts and the installer
	@hack/tools.sh actionlint shellcheck gitea helm promtool pre-commit
	env actionlint # env, because make before 4.4 looks up a plain command in the PATH that it started with
	$(E2E_TEST) -tags e2e,long -parallel 4 -timeout 20m ./hack/chart ./hack/ci

# PODS_LOAD is a command that loads an image archive into the cluster. PODS_RUN is a command that starts a cluster and runs
# its arguments, perhaps without a network, so everything is built before. PODS_BUSYBOX is the image of the commands that it runs.
PODS_BUSYBOX ?= busybox:1.37
PODS_IMAGE := localhost/apl-webhook:test-$(shell date +%s)

.PHONY: test-pods
test-pods: build image-binary $(KUBECTL) ## Build the image, and run webhook, controller and commands on the empty cluster of KUBECONFIG
	@hack/tools.sh helm
	@mkdir -p bin/pods && ln -sf '$(CURDIR)/$(KUBECTL)' bin/pods/kubectl
	hack/image.sh $(PODS_IMAGE) $(firstword $(IMAGE_ARCH)) bin/pods/image.tar
	$(GO) test -tags e2e,long -c -o bin/pods/pods.test ./hack/pods
	$(if $(PODS_LOAD),$(PODS_LOAD) bin/pods/image.tar)
	IMAGE=$(PODS_IMAGE) BUSYBOX=$(PODS_BUSYBOX) PATH='$(CURDIR)/bin:$(CURDIR)/bin/pods':"$$PATH" $(PODS_RUN) sh -c 'cd hack/pods && exec pods.test -test.v -test.parallel 10 -test.timeout 15m'

# Without BENCH, it runs the benchmarks whose comment ends with the line //bench:bound.
BENCH_FILES = $(shell grep -rl --include='*_test.go' '^$(if $(BENCH),func Benchmark,//bench:bound)' .)
BOUND_BENCHMARKS = $(shell sed -n '\|^//bench:bound$$|{n;s/^func \([A-Za-z]*\).*/\1/p;}' $(BENCH_FILES) | paste -s -d '|' -)

.PHONY: bench
bench: build controlplane $(KUBECTL) ## Run the benchmarks that have a bound, one package after the other (BENCH=regexp for others)
	@hack/tools.sh kustomize older-helm
	KUBECTL='$(CURDIR)/$(KUBECTL)' HELM="$$(command -v older-helm)" $(GO) test -vet=off -tags apiserver -p 1 -run '^$$' \
		-bench '$(or $(BENCH),^($(BOUND_BENCHMARKS))$$)' -benchmem -timeout 30m $(sort $(dir $(BENCH_FILES)))

# Go fuzzes one target at a time.
.PHONY: fuzz
fuzz: ## Run each fuzz target for FUZZTIME (20s)
	@grep -rl --include='*_test.go' '^func Fuzz' . | sort | while read -r file; do \
		for target in $$(sed -n 's/^func \(Fuzz[A-Za-z0-9_]*\)(.*/\1/p' "$$file"); do \
			echo "== $$target in $$(dirname "$$file")"; \
			$(GO) test -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) "$$(dirname "$$file")" || exit 1; \
		done; \
	done

## Checks

.PHONY: fmt
fmt: ## Format the code
	gofmt -w .

.PHONY: check-fmt
check-fmt: ## Fail when a file is not gofmt-ed
	@files=$$(gofmt -l .) && test -z "$$files" || { echo "not gofmt-ed (make fmt): $$files"; exit 1; }

# The linter runs go vet's checks with all build tags. With the tags of make bench, one package has other files.
.PHONY: vet
vet: ## Run go vet on what the linter does not see
	$(GO) vet -tags apiserver ./internal/test/e2e
	$(GO) vet -tags e2e ./internal/test/e2e

# A release runs go vet on these systems.
.PHONY: check-systems
check-systems: ## Fail when our code or its tests do not compile for Windows or macOS
	$(GO) run ./hack/typecheck windows darwin

.PHONY: lint
lint: $(GOLANGCI) ## Run golangci-lint, which is installed on first use
	$(GOLANGCI) run --allow-serial-runners ./...

# A function that only tests call belongs into a test file. deadcode exits with 0 whatever it finds.
.PHONY: check-dead
check-dead: $(DEADCODE) ## Fail when no program can reach a function
	@dead=$$($(DEADCODE) ./cmd/... ./hack/...) && test -z "$$dead" || { echo "$$dead"; exit 1; }

# It needs Go's vulnerability database, so the gate does not run it. govulncheck cannot accept a report; hack/vulncheck does.
.PHONY: vulncheck
vulncheck: $(GOVULNCHECK) ## Fail when a program calls code with a known vulnerability (VULNDB=DIR or URL, for a copy of the database)
	@report=$$(mktemp) && trap 'rm -f "$$report"' EXIT && \
		$(GOVULNCHECK) $(if $(VULNDB),-db '$(if $(findstring ://,$(VULNDB)),$(VULNDB),file://$(abspath $(VULNDB)))') -format json ./cmd/... >"$$report" && \
		$(GO) run ./hack/vulncheck <"$$report"

# A replace directive would break `go install`.
.PHONY: check-mod
check-mod: ## Fail when go.mod is not tidy or replaces a module
	@for dir in . $(CONTROLPLANE_MODULE) $(KUBECTL_MODULE); do \
		diff=$$($(GO) -C $$dir mod tidy -diff 2>&1) || { echo "$$diff" | head -n 60; echo "$$dir/go.mod or go.sum is not tidy (go mod tidy)"; exit 1; }; \
		! grep -nE '^[[:space:]]*replace|=>' $$dir/go.mod || { echo "$$dir/go.mod has a replace directive"; exit 1; }; \
	done

# Compares two snapshots of the work tree, made with an index and an object folder of their own: uncommitted work is no
# hindrance, and the repository is left as it is.
.PHONY: check-generated
check-generated: ## Fail when a generated file is not current
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && mkdir "$$dir/objects" && \
	objects=$$(cd "$$(git rev-parse --git-path objects)" && pwd) && \
	own() { GIT_INDEX_FILE="$$dir/index" GIT_OBJECT_DIRECTORY="$$dir/objects" GIT_ALTERNATE_OBJECT_DIRECTORIES="$$objects" git "$$@"; } && \
	own add -A . && before=$$(own write-tree) && \
	$(MAKE) --no-print-directory generate && \
	own add -A . && after=$$(own write-tree) && \
	own diff --exit-code "$$before" "$$after" || { echo 'generated files are not current (make generate)'; exit 1; }

CHECKS := check-fmt check-mod check-systems lint vet check-dead check-generated

# The gate runs each of these steps only if its inputs have changed. The inputs are pathspecs of git.
GATE_INPUTS := Makefile .ci go.mod ':(glob)hack/*.sh'
INPUTS_check-dead := '*.go' ':!*_test.go'
INPUTS_check-readme := README.md docs/set.svg hack/demo hack/kubectl testdata/demo testdata/platform testdata/two \
	internal/report plugin/cli webhook
INPUTS_test-install := action.yml .pre-commit-hooks.yaml ci config hack/chart hack/ci testdata/compat \
	docs/guide/ci.md docs/guide/deploy.md plugin/apps/diff_exit.go internal/check/admission testdata/demo
INPUTS_test-argocd := cmd/apl-controller config hack/controlplane internal/cluster internal/controller internal/move \
	internal/check/syncrisk internal/model/syncrules internal/preview/relations internal/test/e2e internal/test/judge

# if-changed returns a step if its inputs or the gate itself have changed, and otherwise its second argument.
if-changed = $(if $(shell hack/changed.sh $(GATE_INPUTS) $(INPUTS_$1) && echo yes),$1,$2)

# Cheap steps come first. check-readme runs the demos.
ALL_CI_STEPS := $(CHECKS) check-readme test-argocd test-all test-install
CI_STEPS = $(patsubst check-dead,$(call if-changed,check-dead),$(CHECKS)) $(call if-changed,check-readme) \
	$(call if-changed,test-argocd,test-move) test-all $(call if-changed,test-install)

# test-draws and test-apiserver run all that test-all and test-seeds do. test-release includes test-install, and test-e2e test-argocd.
FULL_STEPS := $(CHECKS) check-readme test-draws test-apiserver test-release test-race test-long check-krew test-e2e test-e2e-older test-pods

# The tests on Argo CD mostly wait, so they run beside the steps after them. The target argocd first builds what they share.
define steps
@MAKE='$(MAKE)' hack/steps.sh $(foreach step,$1,$(if $(filter test-move test-argocd,$(step)),argocd '$(step)&',$(step)))
endef

.PHONY: check
check: ## Check format, go.mod, other systems, lint, vet, dead code and generated files, without running tests
	+$(call steps,$(CHECKS))

# These fixed numbers give a commit the same result each time. The test targets alone let rapid draw at random.
ci ci-full: export RAPID_SEED ?= 1
ci: export SEED_GROUP ?= $(shell git rev-parse HEAD^{tree} | cut -c 1-6)
ci ci-full: export CHECK_SKIPS ?= $(wildcard ../shared/corpus)

# CHECKED_COMMIT is the commit that a run of the gate checks. It is empty if the work tree has changes, or if you choose the steps.
CHOOSES_STEPS = $(SKIP)$(filter-out file,$(origin CI_STEPS))
CHECKED_COMMIT = $(if $(CHOOSES_STEPS)$(shell git status --porcelain),,$(shell git rev-parse HEAD))

.PHONY: ci
ci: ## Run the steps of the project's gate, some of them only if their inputs have changed (SKIP="STEP...")
	@echo 'left out: $(or $(filter-out $(filter-out $(SKIP),$(CI_STEPS)),$(ALL_CI_STEPS)),nothing)'
	+$(call steps,$(filter-out $(SKIP),$(CI_STEPS)))
	-$(if $(CHECKED_COMMIT),git update-ref refs/gate/passed $(CHECKED_COMMIT))

# PODS_NODE is a script that starts a node with an image, and runs a command beside it. Where there is one, ci-full uses it.
PODS_NODE ?= $(if $(PODS_LOAD),,$(wildcard ../shared/node/run))
ifneq ($(PODS_NODE),)
ci-full: export PODS_RUN ?= $(PODS_NODE) --image bin/pods/image.tar --
ci-full: export PODS_BUSYBOX := localhost/busybox:1
endif

.PHONY: ci-full
ci-full: ## Run the gate, the long sweeps, all end-to-end tests, pods, krew and the release's checks (SKIP="STEP...")
	@test -n '$(if $(PODS_LOAD)$(PODS_RUN),yes)$(filter test-pods,$(SKIP))' || \
		{ echo 'test-pods needs an empty cluster: pass PODS_LOAD as CONTRIBUTING.md shows, or SKIP=test-pods' >&2; exit 2; }
	+$(call steps,$(filter-out $(SKIP),$(FULL_STEPS)))

# .github/workflows/ci.yaml runs each of these as a job, whatever has changed. It has a job of its own for test-pods.
.PHONY: ci-jobs ci-full-jobs
ci-jobs:
	@echo check $(filter-out $(CHECKS),$(ALL_CI_STEPS))
ci-full-jobs:
	@echo check $(filter-out $(CHECKS) test-pods,$(FULL_STEPS))

$(GOLANGCI):
	GO='$(GO)' hack/golangci-lint.sh $(GOLANGCI_VERSION) '$(CURDIR)/$@'

# The version is in the file's name, so a new version is a new file. GOBIN is a folder of its own because go install
# chooses the file's name; the rename comes last, so that a build that was stopped leaves no half file.
# krew's validator of manifests comes along, because there is no release of it.
$(KREW):
	@rm -rf '$@.tmp' && mkdir -p '$@.tmp'
	GOBIN='$(CURDIR)/$@.tmp' GOOS= GOARCH= $(GO) install sigs.k8s.io/krew/cmd/krew@$(KREW_VERSION) sigs.k8s.io/krew/cmd/validate-krew-manifest@$(KREW_VERSION)
	@mv '$@.tmp/validate-krew-manifest' '$@-validate' && mv '$@.tmp/krew' '$@' && rmdir '$@.tmp'

$(KUBECTL):
	CGO_ENABLED=0 GOOS= GOARCH= $(GO) -C $(KUBECTL_MODULE) build -trimpath -ldflags '-X k8s.io/component-base/version.gitVersion=$(KUBECTL_VERSION)' \
		-o '$(CURDIR)/$@.tmp' k8s.io/kubernetes/cmd/kubectl
	@mv '$@.tmp' '$@'

$(CONTROLPLANE)/kube-apiserver:
	@echo "building kube-apiserver and etcd, once; this takes some minutes"
	GO='$(GO)' $(CONTROLPLANE_MODULE)/build.sh '$(@D)'

$(ARGOCDS)/%/argocd:
	@echo "building Argo CD and kube-controller-manager, once; this takes some minutes"
	GO='$(GO)' hack/argocd.sh $* '$(@D)'

$(ENGINES): | $(CONTROLLER_GEN)
	GO='$(GO)' hack/engines/crds.sh '$(CURDIR)/$(@D)' '$(CURDIR)/$(CONTROLLER_GEN)'
	@touch '$@'

$(FREEZE):
	@rm -rf '$@.tmp' && mkdir -p '$@.tmp'
	GOBIN='$(CURDIR)/$@.tmp' GOOS= GOARCH= $(GO) install github.com/charmbracelet/freeze@$(FREEZE_VERSION)
	@mv '$@.tmp/freeze' '$@' && rmdir '$@.tmp'

$(DEADCODE):
	@rm -rf '$@.tmp' && mkdir -p '$@.tmp'
	GOBIN='$(CURDIR)/$@.tmp' GOOS= GOARCH= $(GO) install golang.org/x/tools/cmd/deadcode@$(DEADCODE_VERSION)
	@mv '$@.tmp/deadcode' '$@' && rmdir '$@.tmp'

$(GOVULNCHECK):
	@rm -rf '$@.tmp' && mkdir -p '$@.tmp'
	GOBIN='$(CURDIR)/$@.tmp' GOOS= GOARCH= $(GO) install golang.org/x/vuln/cmd/govulncheck@$(GOVULNCHECK_VERSION)
	@mv '$@.tmp/govulncheck' '$@' && rmdir '$@.tmp'

$(CONTROLLER_GEN):
	@rm -rf '$@.tmp' && mkdir -p '$@.tmp'
	GOBIN='$(CURDIR)/$@.tmp' GOOS= GOARCH= $(GO) install sigs.k8s.io/controller-tools/cmd/controller-gen@$(CONTROLLER_GEN_VERSION)
	@mv '$@.tmp/controller-gen' '$@' && rmdir '$@.tmp'
