//go:build long

package plugin_test

import (
	"bytes"
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// recipeOutputs holds a pattern for all that a recipe prints, if the recipe changes nothing.
var recipeOutputs = map[string]string{"Containers without limits": `\A(\S+/\S+ +\w+/\S+ .* <none>\n)+\z`}

// recipeLines limits what the recipes for one field or one list item print without --push.
var recipeLines = map[string]int{
	"More memory": 14, "No CPU limit": 14, "An annotation with dots": 14,
	"An environment variable": 20, "A scrape job": 20, "An extra manifest": 20,
}

// TestRecipes types the commands of docs/guide/recipes.md, one recipe after the other, on the recorded platform.
func TestRecipes(t *testing.T) {
	r, _ := realPlatform(t)
	helm, err := exec.LookPath(cmp.Or(os.Getenv("HELM"), "helm"))
	if err != nil {
		t.Skip("neither HELM nor the PATH has the helm program")
	}
	prepareForRecipes(t, r)
	recipes := readRecipes(t)
	if known := len(recipePromises) + len(recipeOutputs); len(recipes) != known {
		t.Fatalf("the page has %d recipes, and the test %d", len(recipes), known)
	}
	for _, one := range recipes {
		title, commands := one.title, one.commands
		t.Run(title, func(t *testing.T) {
			if count := strings.Count(commands, "\n") - strings.Count(commands, "\\\n"); count > 2 {
				t.Errorf("the recipe has %d commands", count)
			}
			if pattern, onlyReads := recipeOutputs[title]; onlyReads {
				if shown := inClone(t, r, commands); !regexp.MustCompile(pattern).MatchString(shown) {
					t.Errorf("the output does not match %s:\n%s", pattern, shown)
				}
				return
			}
			if most, isLimited := recipeLines[title]; isLimited {
				shown := inClone(t, r, strings.ReplaceAll(commands, " --push", ""))
				if strings.Count(shown, "\n") > most {
					t.Errorf("the report has more than %d lines:\n%s", most, shown)
				}
			}
			want, charts := recipePromises[title], r.charts
			if strings.Contains(commands, "--helmfile") {
				charts = previewUpgrade(t, r, commands)
			} else {
				t.Log(inClone(t, r, commands+"git diff --exit-code origin/main"))
			}
			if got := templatedField(t, r, helm, charts, want); !regexp.MustCompile(want.pattern).MatchString(got) {
				t.Errorf("%s of %s is %.300s, want %s", want.field, want.object, got, want.pattern)
			}
		})
	}
}

// previewUpgrade runs that recipe, and returns the folder with the charts of the new version.
func previewUpgrade(t *testing.T, r *platformRepo, commands string) string {
	t.Helper()
	if _, err := exec.LookPath("helmfile"); err != nil {
		t.Skip("helmfile is not on the PATH")
	}
	inClone(t, r, "ln -s "+finding.ShellQuote(os.Getenv("APL_CORE"))+` ../apl-core; mkdir ../next; git -C ../apl-core archive v6.2.1 charts/harbor | tar -x -C ../next
		git rm -q .apl.yaml; sed -i 's/version: main/version: v6.2.0/' env/settings/otomi.yaml; git commit -qam 'Run a release'`)
	out := inClone(t, r, strings.TrimSpace(commands)+" || [ $? = 1 ]")
	verdict := regexp.MustCompile(`\nAll \d+ overrides still apply.\n$`).FindString(out)
	if verdict == "" {
		t.Errorf("the preview does not end with the verdict:\n%s", out)
	}
	t.Log(verdict)
	return filepath.Join(r.dir, "..", "next")
}

// templatedField returns the field of a promise as JSON, from the output of the helm program.
func templatedField(t *testing.T, r *platformRepo, helm, charts string, p promise) string {
	t.Helper()
	namespace, release, _ := strings.Cut(p.app, "/")
	files := r.path("env/values/" + p.app + "/values.")
	cmd := exec.CommandContext(t.Context(), helm, "template", release, filepath.Join(charts, "charts", p.chart), "-n", namespace,
		"--kube-version", benchKubernetes, "-f", files+"managed.yaml", "-f", files+"custom.yaml")
	out, err := cmd.Output()
	path, errPath := itempath.Parse(p.field)
	if err != nil || errPath != nil {
		t.Fatalf("helm template: %v; the path: %v", err, errPath)
	}
	for document := range bytes.SplitSeq(out, []byte("\n---\n")) {
		object, _ := values.DecodeObject("", document) // A template can print nothing but comments.
		if kubefields.NestedString(object, "kind")+"/"+kubefields.NestedString(object, "metadata", "name") == p.object {
			return phrase.JSON(treediff.At(object, path))
		}
	}
	t.Fatalf("%s has no %s", p.app, p.object)
	return ""
}
