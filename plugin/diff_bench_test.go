package plugin_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

const benchKubernetes = "1.34.0"

func aplCore(tb testing.TB) string {
	tb.Helper()
	if os.Getenv("APL_CORE") == "" {
		tb.Skip("APL_CORE names no folder with the charts of apl-core, which are not part of the project")
	}
	// Without its git folder, the checkout stands for every revision.
	dir := tb.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "charts"), os.DirFS(filepath.Join(os.Getenv("APL_CORE"), "charts"))); err != nil {
		tb.Fatal(err)
	}
	return dir
}

// timing is what a program took, by the clock and of the CPU.
type timing struct{ wall, cpu time.Duration }

// diffBase runs the built program, and returns its time and the number of apps for each result.
func diffBase(b *testing.B, repo, charts string, major helmversion.Major) (timing, map[string]int) {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), "../bin/kubectl-apl", "diff", "--base", "HEAD", "--repo", repo, "--charts", charts,
		"--helm", string(major), "--kube-version", benchKubernetes, "-o", "json")
	cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH")}
	start := time.Now()
	out, err := cmd.Output()
	took := time.Since(start)
	var report struct{ Apps []struct{ Result string } }
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != plugin.ExitFinding || json.Unmarshal(out, &report) != nil {
		b.Fatalf("want differences: %v; run make bench\n%.2000s", err, out)
	}
	results := map[string]int{}
	for _, a := range report.Apps {
		results[a.Result]++
	}
	return timing{wall: took, cpu: spentCPU(cmd)}, results
}

// diffOneApp is like diffBase for a repo in which one app was edited.
func diffOneApp(b *testing.B, repo, charts string, major helmversion.Major) timing {
	b.Helper()
	took, results := diffBase(b, repo, charts, major)
	if len(results) != 1 || results["changed"] != 1 {
		b.Fatalf("one app was edited, and the results are %v", results)
	}
	return took
}

func readTree(b *testing.B, name string) (tree map[string]any) {
	b.Helper()
	text, err := os.ReadFile(name)
	if err == nil {
		err = yaml.Unmarshal(text, &tree)
	}
	if err != nil {
		b.Fatal(err)
	}
	return tree
}

// moreMemory returns values that change every memory limit in a tree.
func moreMemory(tree map[string]any) map[string]any {
	out := map[string]any{}
	for key := range tree {
		child := kubefields.NestedMap(tree, key)
		if key == "limits" && child["memory"] != nil {
			out[key] = map[string]any{"memory": "7777Mi"}
		} else if below := moreMemory(child); len(below) > 0 {
			out[key] = below
		}
	}
	return out
}

// helmTemplate returns the arguments of helm for the app of an Application file without its custom file, and its two value files.
func helmTemplate(b *testing.B, r *platformRepo, charts, file string) (args []string, managed, custom string) {
	b.Helper()
	spec := kubefields.NestedMap(readTree(b, file), "spec")
	source := kubefields.NestedMap(kubefields.Nested[[]any](spec, "sources")[0])
	release, namespace := kubefields.NestedString(source, "helm", "releaseName"), kubefields.NestedString(spec, "destination", "namespace")
	dir := r.path(filepath.Join("env/values", namespace, release))
	managed, custom = filepath.Join(dir, "values.managed.yaml"), filepath.Join(dir, "values.custom.yaml")
	args = []string{"template", release, filepath.Join(charts, kubefields.NestedString(source, "path")),
		"--namespace", namespace, "--include-crds", "--kube-version", benchKubernetes, "--values", managed}
	return args, managed, custom
}

// changeAllApps edits each custom file of a migrated repo. It returns the arguments of helm for both sides of each app.
func changeAllApps(b *testing.B, r *platformRepo, charts string) (commands [][]string) {
	b.Helper()
	for _, file := range applicationFiles(r) {
		args, managed, custom := helmTemplate(b, r, charts, file)
		edit := moreMemory(readTree(b, managed))
		if len(edit) == 0 {
			edit["podAnnotations"] = map[string]any{"revision": "2"}
		}
		for i, tree := range []map[string]any{readTree(b, custom), values.Merge(readTree(b, custom), edit)} {
			text, _ := yaml.Marshal(tree)
			name := []string{filepath.Join(b.TempDir(), "before.yaml"), custom}[i]
			r.write(b, name, string(text))
			commands = append(commands, append(slices.Clone(args), "--values", name))
		}
	}
	return commands
}

// BenchmarkDiffAllApps compares the CPU time of diff --base, after a change to every app of a real platform, with two
// runs of helm template for each app.
//
//bench:bound
func BenchmarkDiffAllApps(b *testing.B) {
	charts, r := aplCore(b), migratedCorpus(b)
	commands := changeAllApps(b, r, charts)
	for _, major := range []helmversion.Major{helmversion.V3, helmversion.V4} {
		b.Run("Helm"+string(major), func(b *testing.B) {
			bin := b.TempDir()
			install := exec.CommandContext(b.Context(), "go", "install", "helm.sh/helm/v"+string(major)+"/cmd/helm@"+major.Version())
			install.Env = append(os.Environ(), "GOBIN="+bin)
			if out, err := install.CombinedOutput(); err != nil {
				b.Fatalf("build helm: %v\n%s", err, out)
			}
			ours := func() time.Duration {
				took, results := diffBase(b, r.dir, charts, major)
				if results["changed"]+results["same"] != len(commands)/2 || results["same"] > 5 {
					b.Fatalf("%d apps were edited, and the results are %v", len(commands)/2, results)
				}
				return took.cpu
			}
			speed.HoldToRatio(b, 0.75, "x-helm", ours, func() (sum time.Duration) {
				for _, args := range commands {
					_, cpu := cpuOf(b, filepath.Join(bin, "helm"), args...)
					sum += cpu
				}
				return sum
			})
		})
	}
}

// oneChangedApp returns a repo of n Applications of cert-manager's chart, each with a value file. One of those is edited.
func oneChangedApp(b *testing.B, n int) string {
	b.Helper()
	const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: app-%[1]d
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: app-%[1]d
  syncPolicy:
    automated:
      prune: true
  sources:
  - repoURL: https://git.example.test/apl-core.git
    path: charts/cert-manager
    targetRevision: v1.0.0
    helm:
      valueFiles:
      - $values/values/app-%[1]d.yaml
  - repoURL: https://git.example.test/apps.git
    targetRevision: HEAD
    ref: values
`
	managed, err := os.ReadFile(filepath.Join(shared.Corpus(b), "managed", "cert-manager-cert-manager.yaml"))
	if err != nil {
		b.Fatal(err)
	}
	r := &platformRepo{dir: b.TempDir()}
	for i := range n {
		r.write(b, r.path(fmt.Sprintf("apps/app-%d.yaml", i)), fmt.Sprintf(application, i))
		r.write(b, r.path(fmt.Sprintf("values/app-%d.yaml", i)), fmt.Sprintf("%s\npodLabels: {revision: r%d}\n", managed, i+1))
	}
	commitAll(b, r.dir)
	addOrigin(b, r.dir, "https://git.example.test/apps.git")
	r.write(b, r.path("values/app-7.yaml"), fmt.Sprintf("%s\npodLabels: {revision: new}\n", managed))
	return r.dir
}

// BenchmarkDiffOneApp compares diff --base for one changed app among 1,000 and among 10.
//
//bench:bound
func BenchmarkDiffOneApp(b *testing.B) {
	charts := aplCore(b)
	few, many := oneChangedApp(b, 10), oneChangedApp(b, 1000)
	for _, major := range []helmversion.Major{helmversion.V3, helmversion.V4} {
		b.Run("Helm"+string(major), func(b *testing.B) {
			diffIn := func(repo string) func() time.Duration {
				return func() time.Duration { return diffOneApp(b, repo, charts, major).wall }
			}
			speed.HoldToRatio(b, 3, "x-10-apps", diffIn(many), diffIn(few))
		})
	}
}

// BenchmarkSetOneApp compares the CPU time of set resources --app among 1,000 apps and among 10.
//
//bench:bound
func BenchmarkSetOneApp(b *testing.B) {
	charts := aplCore(b)
	few, many := oneChangedApp(b, 10), oneChangedApp(b, 1000)
	setIn := func(repo string) func() time.Duration {
		return func() time.Duration {
			out, took := cpuOf(b, "../bin/kubectl-apl", "set", "resources", "deployment/app-3-cert-manager", "--app", "app-3",
				"--limits=memory=777Mi", "--repo", repo, "--charts", charts, "--kube-version", benchKubernetes)
			if !strings.Contains(string(out), "changes 1 object of app-3") {
				b.Fatalf("want one changed object:\n%.2000s", out)
			}
			return took
		}
	}
	speed.HoldToRatio(b, 3, "x-10-apps", setIn(many), setIn(few))
}

// chartOfParts returns a repo whose chart reads many keys that only a value file has. One other line of that is edited.
func chartOfParts(b *testing.B, valueFile string) string {
	b.Helper()
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {project: default,
  destination: {name: in-cluster, namespace: shop}, source: {repoURL: "https://git.example.test/a", path: shop, helm: {valueFiles: [/%s]}}}}`
	r := &platformRepo{dir: b.TempDir()}
	r.write(b, r.path("app.yaml"), fmt.Sprintf(application, valueFile))
	r.write(b, r.path("shop/Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}")
	var defaults, parts strings.Builder
	for i := range 200 {
		const part = "{apiVersion: v1, kind: ConfigMap, metadata: {name: p%d}, data: {tag: {{ .Values.tag }}, mode: {{ .Values.p%[1]d.mode }} }}"
		r.write(b, r.path(fmt.Sprintf("shop/templates/p%d.yaml", i)), fmt.Sprintf(part, i))
		fmt.Fprintf(&defaults, "p%d: {enabled: true}\n", i)
		fmt.Fprintf(&parts, "p%d: {mode: a}\n", i)
	}
	r.write(b, r.path("shop/values.yaml"), defaults.String())
	r.write(b, r.path(valueFile), parts.String()+"tag: v1\n")
	commitAll(b, r.dir)
	addOrigin(b, r.dir, "https://git.example.test/a")
	r.write(b, r.path(valueFile), parts.String()+"tag: v2\n")
	return r.dir
}

func addOrigin(tb testing.TB, dir, url string) {
	tb.Helper()
	if out, err := exec.CommandContext(tb.Context(), "git", "-C", dir, "remote", "add", "origin", url).CombinedOutput(); err != nil {
		tb.Fatalf("%v: %s", err, out)
	}
}

// BenchmarkDiffFileInChart compares the CPU time for one line of a value file in a chart's folder with that for the same
// file outside it.
//
//bench:bound
func BenchmarkDiffFileInChart(b *testing.B) {
	diffOf := func(valueFile string) func() time.Duration {
		repo := chartOfParts(b, valueFile)
		return func() time.Duration { return diffOneApp(b, repo, b.TempDir(), helmversion.V3).cpu }
	}
	speed.HoldToRatio(b, 1.5, "x-outside", diffOf("shop/values-prod.yaml"), diffOf("values-prod.yaml"))
}
