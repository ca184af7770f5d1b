package plugin_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	podSpec       = "spec.template.spec."
	mainContainer = podSpec + "containers[0]."
)

// promise says that a field of an object, as helm template renders it, matches a pattern.
type promise struct{ app, chart, object, field, pattern string }

var recipePromises = map[string]promise{
	"More memory":             {"harbor/harbor", "harbor", "Deployment/harbor-core", mainContainer + "resources.limits.memory", `^"2Gi"$`},
	"A node pool":             {"harbor/harbor", "harbor", "StatefulSet/harbor-trivy", podSpec + "nodeSelector", `"lke.linode.com/pool-id":"1234"`},
	"No CPU limit":            {"argocd/argocd", "argocd", "Deployment/argocd-repo-server", mainContainer + "resources.limits", `^\{"memory":"\w+"\}$`},
	"An environment variable": {"harbor/harbor", "harbor", "Deployment/harbor-core", mainContainer + "env[name=LOG_LEVEL].value", `^"debug"$`},
	"An annotation with dots": {"cert-manager/cert-manager", "cert-manager", "Deployment/cert-manager", "spec.template.metadata.annotations", `"example.com/owner":"platform"`},
	"A mirror":                {"cert-manager/cert-manager", "cert-manager", "Deployment/cert-manager", mainContainer + "image", `^"registry.example.com/jetstack/`},
	"A line of configuration": {"argocd/argocd", "argocd", "ConfigMap/argocd-rbac-cm", `data["policy.csv"]`, `role:image-updater.*\\ng, auditors, role:readonly`},
	// This is "legacy.example.com" in base64, at each of its three offsets.
	"A scrape job": {
		"monitoring/prometheus-operator", "kube-prometheus-stack", "Secret/po-prometheus-scrape-confg", "data",
		"ZWdhY3kuZXhhbXBsZS5j|Z2FjeS5leGFtcGxlLmNv|bGVnYWN5LmV4YW1wbGUu",
	},
	"A larger volume":   {"harbor/harbor", "harbor", "StatefulSet/harbor-trivy", "spec.volumeClaimTemplates[0].spec.resources.requests.storage", `^"10Gi"$`},
	"An extra manifest": {"argocd/argocd", "argocd", "ConfigMap/contacts", "data.team", `^"platform"$`},
	"An undo":           {"cert-manager/cert-manager", "cert-manager", "Deployment/cert-manager", mainContainer + "image", `^"quay.io/jetstack/`},
	"The next upgrade":  {"harbor/harbor", "harbor", "Deployment/harbor-core", mainContainer + "resources.limits.memory", `^"2Gi"$`},
}

// recipe is a section of docs/guide/recipes.md.
type recipe struct{ title, commands string }

func readRecipes(tb testing.TB) (recipes []recipe) {
	tb.Helper()
	page, err := os.ReadFile(filepath.Join("..", "docs", "guide", "recipes.md"))
	if err != nil {
		tb.Fatal(err)
	}
	for _, section := range strings.Split(string(page), "\n## ")[1:] {
		title, text, _ := strings.Cut(section, "\n")
		_, commands, _ := strings.Cut(text, "```sh\n")
		commands, _, _ = strings.Cut(commands, "```")
		recipes = append(recipes, recipe{title, commands})
	}
	return recipes
}

// prepareForRecipes gives a values repo its charts, a remote, and an editor that adds a line.
func prepareForRecipes(tb testing.TB, r *platformRepo) {
	tb.Helper()
	inClone(tb, r, `echo "inputs: {charts: `+r.charts+`}" >>.apl.yaml; git commit -qam 'Name the charts'
		git clone -q --bare . ../values.git; git remote add origin ../values.git; git push -qu origin main
		echo 'grep -q auditors "$1" || echo "  g, auditors, role:readonly" >>"$1"' >../editor.sh`)
}

// inClone runs commands in the values repo, stops at the first that fails, and returns their output.
func inClone(tb testing.TB, r *platformRepo, commands string) string {
	tb.Helper()
	out, _ := timedInClone(tb, r, "kubectl-apl", commands)
	return out
}

// timedInClone is like inClone with a given program for kubectl apl. It also returns the CPU time of the commands.
func timedInClone(tb testing.TB, r *platformRepo, program, commands string) (string, time.Duration) {
	tb.Helper()
	cmd := exec.CommandContext(tb.Context(), "sh", "-ec", strings.ReplaceAll(commands, "kubectl apl ", finding.ShellQuote(program)+" "))
	cmd.Dir = r.dir
	cmd.Env = []string{"EDITOR=sh " + filepath.Join(r.dir, "..", "editor.sh")}
	for name, value := range quietEnv(tb) {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		tb.Fatalf("%s: %v\n%.4000s", commands, err, out)
	}
	return string(out), spentCPU(cmd)
}
