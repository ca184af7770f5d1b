package plugin_test

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

const kustomizedApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: %[1]s
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: %[1]s
  syncPolicy:
    automated:
      prune: true
  source:
    repoURL: https://git.example.test/apps.git
    path: %[2]s
    targetRevision: HEAD
`

// commitApps commits a folder as the repo that those Applications name.
func commitApps(tb testing.TB, dir string) {
	tb.Helper()
	commitAll(tb, dir)
	out, err := exec.CommandContext(tb.Context(), "git", "-C", dir, "remote", "add", "origin", "https://git.example.test/apps.git").CombinedOutput()
	if err != nil {
		tb.Fatalf("%v: %s", err, out)
	}
}

// countConnections returns the address of a server that hangs up at once, and the number of its clients.
func countConnections(t *testing.T) (string, *atomic.Int32) {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	count := &atomic.Int32{}
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			count.Add(1)
			_ = connection.Close()
		}
	}()
	return listener.Addr().String(), count
}

// Each app of the change tries one way out that passes through the real files or through fetching. The tests of package
// render have the ways that end in Kustomize's library.
func TestDiffKustomizationStaysInTheRepo(t *testing.T) {
	t.Parallel()
	host, connections := countConnections(t)
	r := &platformRepo{dir: t.TempDir()}
	outside := t.TempDir()
	for name, text := range map[string]string{
		"kustomization.yaml": "configMapGenerator: [{name: leaked}]",
		"a.yaml":             "{apiVersion: v1, kind: ConfigMap, metadata: {name: leaked}}",
		"c/Chart.yaml":       "{apiVersion: v2, name: c, version: 1.0.0}",
		"c/values.yaml":      "{}",
		"c/templates/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: leaked}}",
	} {
		r.write(t, filepath.Join(outside, name), text)
	}
	ksops := func(fields string) string {
		return "generators: ['{apiVersion: viaduct.ai/v1, kind: ksops, metadata: {name: k}, " + fields + "}']"
	}
	ways := map[string]string{
		"file-at-url":      "resources: ['http://HOST/a.yaml']",
		"file-or-base":     "resources: ['http://HOST/o/r/a']",
		"base-by-http":     "resources: ['http://HOST/o/r.git//a?ref=v1']",
		"base-by-ssh":      "components: ['ssh://git@HOST/o/r.git']",
		"base-on-disk":     "resources: ['file://OUTSIDE//.']",
		"chart-in-repo":    "helmCharts: [{name: c, version: 1.0.0, repo: 'http://HOST'}]",
		"chart-in-oci":     "helmCharts: [{name: c, version: 1.0.0, repo: 'oci://HOST/charts'}]",
		"chart-on-disk":    "helmCharts: [{name: c, version: 1.0.0, repo: 'file://OUTSIDE'}]",
		"chart-by-name":    "helmCharts: [{name: ../../../UP/c}]",
		"chart-by-link":    "{helmGlobals: {chartHome: link}, helmCharts: [{name: c}]}",
		"base-upward":      "resources: [../../UP]",
		"base-by-link":     "resources: [link]",
		"file-by-link":     "resources: [link/a.yaml]",
		"data-by-link":     "configMapGenerator: [{name: g, files: [key=link/a.yaml]}]",
		"linked-file":      "resources: [linked]",
		"ksops-absolute":   ksops("files: [OUTSIDE/a.yaml]"),
		"ksops-upward":     ksops("files: [../../UP/a.yaml]"),
		"ksops-by-link":    ksops("files: [link/a.yaml]"),
		"ksops-whole-file": ksops("secretFrom: [{metadata: {name: leaked}, files: [link/a.yaml]}]"),
	}
	for name := range ways {
		r.write(t, r.path("apps/"+name+".yaml"), fmt.Sprintf(kustomizedApplication, name, name))
		r.write(t, r.path(name+"/kustomization.yaml"), "resources: []")
	}
	commitApps(t, r.dir)
	places := strings.NewReplacer("HOST", host, "OUTSIDE", outside, "UP", filepath.Base(outside))
	for name, fields := range ways {
		r.write(t, r.path(name+"/kustomization.yaml"), places.Replace(fields))
		link, target := "link", outside
		if name == "linked-file" {
			r.write(t, r.path(name+"/linked/README"), "")
			link, target = "linked/kustomization.yaml", filepath.Join(outside, "kustomization.yaml")
		}
		if strings.Contains(fields, "link") {
			if err := os.Symlink(target, r.path(name+"/"+link)); err != nil {
				t.Fatal(err)
			}
		}
	}

	_, out, errOut := runMain(t, "diff", "--base", "HEAD", "--repo", r.dir, "-o", "json")
	var report struct {
		Apps []struct{ Name, Result string }
	}
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatalf("%v: %s%s", err, out, errOut)
	}
	results := map[string]string{}
	for _, app := range report.Apps {
		results[app.Name] = app.Result
	}
	for name := range ways {
		if result := results[name]; result != "failed" && result != "not-compared" {
			t.Errorf("%s has the result %q", name, result)
		}
	}
	if connections.Load() > 0 || strings.Contains(out+errOut, "leaked") {
		t.Errorf("made %d connections, and printed: %s%s", connections.Load(), out, errOut)
	}
}
