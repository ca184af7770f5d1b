package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// The large repository has 62 components, each with a base and 20 overlays. Six installations of Argo CD patch their sets.
const largeComponents, largeOverlays, largeInstallations = 62, 20, 6

// componentSet is the ApplicationSet of a component. A patch chooses its overlay, and a list has the clusters with their own.
const componentSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: NAME}
spec:
  generators:
  - merge:
      mergeKeys: [nameNormalized]
      generators:
      - clusters:
          values: {overlay: site-0}
      - list:
          elements:
          - {nameNormalized: east, values.overlay: site-18}
          - {nameNormalized: west, values.overlay: site-19}
  template:
    metadata: {name: 'NAME-{{nameNormalized}}'}
    spec:
      project: default
      source: {repoURL: '` + teamRepoURL + `', targetRevision: main, path: 'components/NAME/{{values.overlay}}'}
      destination: {server: '{{server}}', namespace: NAME}
      syncPolicy:
        automated: {prune: true, selfHeal: true}
        syncOptions: [CreateNamespace=true]
        retry: {limit: 50, backoff: {duration: 10s, factor: 2, maxDuration: 3m}}
`

const componentObjects = `apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      serviceAccountName: NAME
      containers:
      - {name: main, image: 'NAME:v1', resources: {limits: {memory: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 80}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: NAME}
`

const componentOverlay = "resources: [../base]\nimages: [{name: NAME, newTag: v2}]\n"

// setsPatch is an entry of patches for all sets.
const setsPatch = "- target: {kind: ApplicationSet}\n  patch: '- {op: add, path: /spec/%s, value: %s}'\n"

func largeRepoFiles() map[string]string {
	files := map[string]string{"argocd/base/kustomization.yaml": "resources:\n"}
	for i := range largeComponents {
		name := fmt.Sprint("part-", i)
		named := strings.NewReplacer("NAME", name).Replace
		files["argocd/base/kustomization.yaml"] += "- " + name + ".yaml\n"
		files["argocd/base/"+name+".yaml"] = named(componentSet)
		files["components/"+name+"/base/kustomization.yaml"] = "resources: [objects.yaml]\n"
		files["components/"+name+"/base/objects.yaml"] = named(componentObjects)
		for site := range largeOverlays {
			files[fmt.Sprintf("components/%s/site-%d/kustomization.yaml", name, site)] = named(componentOverlay)
		}
	}
	for i := range largeInstallations {
		files[fmt.Sprintf("argocd/site-%d/kustomization.yaml", i)] = fmt.Sprintf("namespace: argocd-%d\nresources: [../base]\npatches:\n", i) +
			fmt.Sprintf(setsPatch, "generators/0/merge/generators/0/clusters/values/overlay", fmt.Sprint("site-", i)) +
			fmt.Sprintf(setsPatch, "syncPolicy", "{preserveResourcesOnDeletion: true}") +
			fmt.Sprintf(setsPatch, "template/spec/revisionHistoryLimit", "3")
	}
	return files
}

// outputTimer is like cpuTimer for the plugin. It takes any exit code, but wants a text in the output, and at most 400 MB.
func outputTimer(b *testing.B, want string, args ...string) func() time.Duration {
	return func() time.Duration {
		cmd := exec.CommandContext(b.Context(), "kubectl-apl", args...)
		cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH")}
		peak := watchMemory(b, cmd)
		if out, err := cmd.CombinedOutput(); !strings.Contains(string(out), want) {
			b.Fatalf("%q: %v; want %q in:\n%.2000s", args, err, want, out)
		}
		if megabytes := peak() >> 20; megabytes >= 400 {
			b.Errorf("%q takes %d MB, want under 400", args, megabytes)
		}
		return spentCPU(cmd)
	}
}

// BenchmarkLargeRepo compares the CPU time of commands in a repository of 1,300 kustomizations with kustomize build. For a question
// about one app, that builds the overlays of the sets, which no answer can do without, and the app twice. For validate, it builds
// each app once.
//
//bench:bound
func BenchmarkLargeRepo(b *testing.B) {
	const overlay, app = "components/part-7/site-2", "part-7-in-cluster@2"
	r := &platformRepo{dir: b.TempDir()}
	files := largeRepoFiles()
	r.writeAll(b, files)
	commitAll(b, r.dir)
	addOrigin(b, r.dir, teamRepoURL)
	build := func(format string, args ...any) time.Duration {
		_, took := cpuOf(b, "kustomize", "build", r.path(fmt.Sprintf(format, args...)))
		return took
	}
	setsAndApp := func() time.Duration {
		sum := build(overlay) + build(overlay)
		for i := range largeInstallations {
			sum += build("argocd/site-%d", i)
		}
		return sum
	}
	allApps := sync.OnceValue(func() (sum time.Duration) {
		for i := range largeComponents * largeInstallations {
			sum += build("components/part-%d/site-%d", i/largeInstallations, i%largeInstallations)
		}
		return sum
	})
	hold := func(name string, bound float64, rival func() time.Duration, want, command string) {
		b.Run(name, func(b *testing.B) {
			speed.HoldToRatio(b, bound, "x-kustomize", outputTimer(b, want, append(strings.Fields(command), "--repo", r.dir)...), rival)
		})
	}
	hold("Why", 1.5, setsAndApp, overlay+"/kustomization.yaml:2", "why deployment/part-7 image --app "+app)
	hold("Set", 2, setsAndApp, "part-7:v3", "set image deployment/part-7 main=part-7:v3 --app "+app+" --file "+overlay+"/kustomization.yaml")
	hold("Validate", 2.5, allApps, "Rendered 372 of 372 apps", "validate")
	r.write(b, r.path(overlay+"/kustomization.yaml"), strings.Replace(files[overlay+"/kustomization.yaml"], "v2", "v3", 1))
	cpuOf(b, "git", "-C", r.dir, "add", "-A")
	hold("Staged", 1.5, setsAndApp, "PASSED", "validate --staged")
	hold("Diff", 1.5, setsAndApp, "part-7:v3", "diff --base HEAD")
}
