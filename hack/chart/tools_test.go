//go:build e2e && long

package chart

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const setEverything = "mode=enforce,controller.enabled=true,controller.moveNew=true,instances.enabled=true,certManager.enabled=true," + setMonitoring

// TestHelmProgram packages the chart as a release does. The program must render from it what the library renders from the folder.
func TestHelmProgram(t *testing.T) {
	run(t, "helm", "lint", "--strict", chartDir, "--set", setImage+","+setEverything)
	dir := t.TempDir()
	run(t, "helm", "package", chartDir, "--version", "1.2.3", "--app-version", "v1.2.3", "--destination", dir)
	out := run(t, "helm", "template", "apl", filepath.Join(dir, "apl-1.2.3.tgz"), "--kube-version", "1.30.0", "--set", setImage+",image.tag=,"+setEverything)
	if diff := cmp.Diff(render(t, "", "image.tag=v1.2.3,"+setEverything), decode(t, out)); diff != "" {
		t.Errorf("(-library +program):\n%s", diff)
	}
}

// writeJSON writes a file for promtool, which reads JSON as YAML.
func writeJSON(t *testing.T, dir, name string, value any) string {
	t.Helper()
	file := filepath.Join(dir, name)
	if err := os.WriteFile(file, []byte(phrase.JSON(value)), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestAlerts(t *testing.T) {
	all, dir := render(t, "", setEverything), t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata")); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"apl-webhook", "apl-controller"} {
		rules := writeJSON(t, dir, name+".json", all["PrometheusRule "+name+"/"+name]["spec"])
		run(t, "promtool", "check", "rules", "--lint-fatal", rules)
		run(t, "promtool", "test", "rules", filepath.Join(dir, name+".yaml"))
	}
}

// TestDashboard has promtool parse each query. The packages webhook and internal/controller check the names of their metrics.
func TestDashboard(t *testing.T) {
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	text := kubefields.NestedString(render(t, "", setMonitoring)["ConfigMap apl-webhook/apl-dashboard"], "data", "kubectl-apl.json")
	if err := json.Unmarshal([]byte(text), &dashboard); err != nil || len(dashboard.Panels) == 0 {
		t.Fatalf("the dashboard has no panels: %v", err)
	}
	var rules []object
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			if !regexp.MustCompile(`\bapl_(webhook|controller)_`).MatchString(target.Expr) {
				t.Errorf("%s shows no metric of ours: %s", panel.Title, target.Expr)
			}
			rules = append(rules, object{"record": "panel", "expr": strings.ReplaceAll(target.Expr, "$__rate_interval", "5m")})
		}
	}
	run(t, "promtool", "check", "rules", "--lint=none", writeJSON(t, t.TempDir(), "panels.json", object{"groups": []object{{"name": "panels", "rules": rules}}}))
}
