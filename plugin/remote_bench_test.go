package plugin_test

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/test/chartserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// remoteBench is a repository whose apps have their charts on ten Helm repositories and a registry.
type remoteBench struct {
	platformRepo
	apps    []remoteApp
	servers []*chartserver.Server // The last is the registry.
	cache   string
	// forHelm has a folder for each app, with the package in its charts/.
	forHelm platformRepo
}

// largeCharts returns folders of apl-core's charts that a cluster has once. The first three are for the apps that are asked about.
func largeCharts() []string {
	return strings.Fields(strings.Repeat("cert-manager ", 3) + `harbor argocd external-secrets kube-prometheus-stack kyverno gitea
		cloudnative-pg istio-base istiod otel-operator trivy-operator sealed-secrets metrics-server rabbitmq knative-operator`)
}

func smallCharts() []string {
	return strings.Fields("oauth2-proxy keycloak external-dns policy-reporter prometheus-blackbox-exporter")
}

// benchChart loads a chart of apl-core. Without APL_CORE, it returns what helm create writes.
func benchChart(b *testing.B, folder string) *chart.Chart {
	b.Helper()
	dir := filepath.Join(os.Getenv("APL_CORE"), "charts", folder)
	if os.Getenv("APL_CORE") == "" {
		dir, _ = chartutil.Create(folder, b.TempDir()) // Loading it then fails.
	}
	c, err := loader.Load(dir)
	if err != nil {
		b.Fatal(err)
	}
	return c
}

// newRemoteBench gives the first apps the named charts, and the others small ones. No two apps have the same package.
func newRemoteBench(b *testing.B, apps int, first []string) *remoteBench {
	b.Helper()
	r := &remoteBench{dir: b.TempDir(), cache: b.TempDir(), forHelm: platformRepo{dir: b.TempDir()}}
	for range 11 {
		r.servers = append(r.servers, chartserver.New(b))
	}
	forms := []chartForm{asWrapper, asPinned, asHelmCharts, asWrapper}
	for i, folder := range slices.Concat(first, slices.Repeat(smallCharts(), apps))[:apps] {
		c, server := benchChart(b, folder), r.servers[i%len(r.servers)]
		c.Metadata.Version = fmt.Sprintf("1.%d.0", i)
		a := remoteApp{
			name: fmt.Sprint("app-", i), form: forms[i%len(forms)], repository: server.URL, chart: c.Name(), version: c.Metadata.Version,
			values: "resources:\n  limits:\n    memory: 4Gi",
		}
		if _, hasKey := c.Values["resources"]; !hasKey {
			a.values = "{}"
		}
		if server == r.servers[10] {
			a.repository = "oci://" + server.Registry
		}
		r.apps = append(r.apps, a)
		r.writeAll(b, a.files())
		r.forHelm.writeAll(b, a.files())
		r.forHelm.write(b, r.packageOf(a), string(server.Add(b, c)))
	}
	r.writeAll(b, map[string]string{"root.yaml": teamApplication("root", folderSource("apps")), "README.md": "# Apps\n"})
	commitAll(b, r.dir)
	addOrigin(b, r.dir, teamRepoURL)
	return r
}

func (r *remoteBench) packageOf(a remoteApp) string {
	return r.forHelm.path(fmt.Sprintf("%s/charts/%s-%s.tgz", a.name, a.chart, a.version))
}

func (r *remoteBench) args(command string) []string {
	return append(strings.Fields(command), "--repo", r.dir, "--charts-cache", r.cache, "--kube-version", benchKubernetes)
}

// run returns the CPU time of a command, whose output must match a pattern.
func (r *remoteBench) run(b *testing.B, command, want string) time.Duration {
	b.Helper()
	out, took := cpuOf(b, "../bin/kubectl-apl", r.args(command)...)
	if !regexp.MustCompile(want).Match(out) {
		b.Fatalf("%s: want %q:\n%.2000s", command, want, out)
	}
	return took
}

func (r *remoteBench) requests() (paths []string) {
	for _, server := range r.servers {
		paths = append(paths, server.Requests()...)
	}
	return paths
}

// helmTemplate returns the CPU time of helm template for some apps, whose packages are on disk.
func (r *remoteBench) helmTemplate(b *testing.B, apps ...remoteApp) (sum time.Duration) {
	b.Helper()
	for _, a := range apps {
		input := []string{r.packageOf(a), "--values", r.forHelm.path(a.name + "/values.yaml")}
		if a.form == asWrapper {
			input = []string{r.forHelm.path(a.name)}
		}
		args := []string{"template", "--namespace", a.name, "--include-crds", "--kube-version", benchKubernetes, a.name}
		_, took := cpuOf(b, helmProgram(b), slices.Concat(args, input)...)
		sum += took
	}
	return sum
}

// helmPull returns the CPU time of helm repo add for each repository, and of helm pull for each app.
func (r *remoteBench) helmPull(b *testing.B) (sum time.Duration) {
	b.Helper()
	dir := b.TempDir()
	helm := func(args ...string) {
		_, took := cpuOf(b, helmProgram(b), append(args, "--repository-config", filepath.Join(dir, "repositories.yaml"), "--repository-cache", dir)...)
		sum += took
	}
	names := map[string]string{}
	for i, server := range r.servers[:10] {
		names[server.URL] = fmt.Sprint("repo-", i)
		helm("repo", "add", names[server.URL], server.URL)
	}
	for _, a := range r.apps {
		helm("pull", cmp.Or(names[a.repository], a.repository)+"/"+a.chart, "--version", a.version, "--plain-http", "--destination", dir)
	}
	return sum
}

// stage stages files until the benchmark ends.
func (r *remoteBench) stage(b *testing.B, files map[string]string) {
	b.Helper()
	git := func(args ...string) {
		cmd := exec.CommandContext(context.WithoutCancel(b.Context()), "git", append([]string{"-C", r.dir}, args...)...)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
	}
	r.writeAll(b, files)
	git("add", "-A")
	b.Cleanup(func() { git("reset", "--hard") })
}

// BenchmarkRemote compares the CPU time of commands in a repository of 80 apps with remote charts with that of Helm.
//
//bench:bound
func BenchmarkRemote(b *testing.B) {
	r := newRemoteBench(b, 80, largeCharts())
	r.servers[0].PadIndex(20e6)
	for _, server := range r.servers[1:10] {
		server.PadIndex(1e6)
	}
	const validateAll, allChecked = "validate --fetch", `\b81 apps`
	r.run(b, validateAll, allChecked)

	wrapper, pinned, kustomized := r.apps[0], r.apps[1], r.apps[2]
	edited, raised := wrapper, wrapper
	edited.values = strings.Replace(wrapper.values, "4Gi", "5Gi", 1)
	raised.version = "2.0.0"
	next := benchChart(b, wrapper.chart)
	next.Metadata.Version = raised.version
	r.servers[0].Add(b, next)

	renderAll := sync.OnceValue(func() time.Duration { return r.helmTemplate(b, r.apps...) }) // A sum of 80 runs varies little.
	twice := func(a remoteApp) []remoteApp { return []remoteApp{a, a} }
	set := func(a remoteApp) string {
		return fmt.Sprintf("set resources deployment/%s-cert-manager --limits=memory=5Gi --app %[1]s", a.name)
	}
	const why = "why deployment/app-0-cert-manager resources.limits.memory --app app-0"
	for _, tc := range []struct {
		name, command, want string
		staged              map[string]string
		rendered            []remoteApp // by Helm, or nil for all
		bound               float64
	}{
		{"Set", set(wrapper), "changes 1 object", nil, twice(wrapper), 4},
		{"SetFetch", set(wrapper) + " --fetch", "changes 1 object", nil, twice(wrapper), 4},
		{"SetPinned", set(pinned), "changes 1 object", nil, twice(pinned), 4},
		{"SetHelmCharts", set(kustomized), "changes 1 object", nil, twice(kustomized), 6.4},
		{"Why", why, "app-0/values.yaml:4", nil, twice(wrapper), 4},
		{"WhyFetch", why + " --fetch", "app-0/values.yaml:4", nil, twice(wrapper), 4},
		{"Staged", "validate --staged", `\b1 app\b`, edited.files(), twice(wrapper), 4},
		{"Diff", "diff --base HEAD --fetch --fail-on failed", "cert-manager-2.0.0", raised.files(), twice(wrapper), 6},
		{"Get", "get", "app-79", nil, nil, 0.1},
		{"StagedReadme", "validate --staged", "Nothing to check", map[string]string{"README.md": "# Our apps\n"}, nil, 0.1},
	} {
		b.Run(tc.name, func(b *testing.B) {
			r.stage(b, tc.staged)
			ours := func() time.Duration { return r.run(b, tc.command, tc.want) }
			ours() // The raised version is not in the cache yet.
			r.requests()
			rival := func() time.Duration { return r.helmTemplate(b, tc.rendered...) }
			if tc.rendered == nil {
				rival = renderAll
			}
			speed.HoldToRatio(b, tc.bound, "x-helm", ours, rival)
			if paths := r.requests(); paths != nil {
				b.Errorf("the servers got %d requests with a warm cache, such as %s", len(paths), paths[0])
			}
		})
	}

	b.Run("FirstValidate", func(b *testing.B) {
		ours := func() time.Duration {
			r.cache = b.TempDir()
			return r.run(b, validateAll, allChecked)
		}
		speed.HoldToRatio(b, 1, "x-helm", ours, sync.OnceValue(func() time.Duration { return r.helmPull(b) + renderAll() }))
		r.cache = b.TempDir()
		peak := peakOf(b, r.args(validateAll)) >> 20
		b.ReportMetric(float64(peak), "peak-MB")
		if peak >= 600 {
			b.Errorf("validate takes %d MB, want under 600", peak)
		}
	})
}

// BenchmarkWorkloadsGrowth compares the CPU time of get --workloads for 400 apps with that for 40.
//
//bench:bound
func BenchmarkWorkloadsGrowth(b *testing.B) {
	b.Run("Remote", func(b *testing.B) {
		listOf := func(apps int) func() time.Duration {
			r := newRemoteBench(b, apps, nil)
			last := fmt.Sprintf("deployment/app-%d-", apps-1)
			r.run(b, "get --workloads --fetch", last)
			return func() time.Duration { return r.run(b, "get --workloads", last) }
		}
		speed.HoldToRatio(b, 13, "x-40-apps", listOf(400), listOf(40))
	})
	b.Run("ValuesRepo", func(b *testing.B) {
		charts := b.TempDir()
		if _, err := chartutil.Create("web", charts); err != nil {
			b.Fatal(err)
		}
		listOf := func(apps int) func() time.Duration {
			return cpuTimer(b, "../bin/kubectl-apl", "get", "--workloads", "--repo", generatedRepo(b, apps, 1).Dir, "--charts", charts)
		}
		speed.HoldToRatio(b, 13, "x-40-apps", listOf(400), listOf(40))
	})
}
