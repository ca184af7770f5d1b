package plugin_test

import (
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

const plainShop = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  project: default
  destination: {name: in-cluster, namespace: shop}
  source:
    repoURL: https://git.example.test/deploy.git
    path: shop
    helm:
      valueFiles: [/first.yaml, /last.yaml]
`

// inPlainLayers returns the texts that the planting appends to the files of a plain repository, by the layer that gets the
// secret. It returns none for a planting outside Helm values, or about following.
func (p planting) inPlainLayers() map[string]map[string]string {
	switch {
	case p.choices != "":
		return nil
	case p.file == shopManaged:
		return map[string]map[string]string{"the first file": {"first.yaml": p.text, "last.yaml": p.custom}}
	case p.custom != "":
		return map[string]map[string]string{"the chart": {"shop/values.yaml": p.text}, "a generated file": {"last.yaml": "# Do not edit.\n" + p.text}}
	case p.file != shopCustom:
		return nil
	case p.parameters == "":
		return map[string]map[string]string{"the last file": {"last.yaml": p.text}}
	}
	return map[string]map[string]string{
		"the last file":         {"last.yaml": p.text},
		"valuesObject":          {"app.yaml": "      valuesObject:\n        " + p.text},
		"values":                {"app.yaml": "      values: |\n        " + p.text},
		"a parameter":           {"app.yaml": "      parameters: " + p.parameters + "\n"},
		"a hidden valuesObject": {"app.yaml": "      valuesObject:\n        " + p.text + "      parameters: " + strings.Replace(p.parameters, "SECRET", "''", 1) + "\n"},
		"valuesInline":          {"kustomization.yaml": "helmGlobals: {chartHome: .}\nhelmCharts:\n- name: shop\n  valuesFile: first.yaml\n  valuesInline:\n    " + p.text},
	}
}

// searchPlainRepo appends texts to the files of a plain repository, and searches the output of each command for their secret.
func searchPlainRepo(t *testing.T, archive *txtar.Archive, planted map[string]string, secrets []string) {
	files := map[string]string{"app.yaml": plainShop, "first.yaml": "", "last.yaml": ""}
	if planted["kustomization.yaml"] != "" {
		start, _, _ := strings.Cut(plainShop, "path: shop")
		files["app.yaml"] = start + "path: .\n"
		files["first.yaml"] = "fail: false\n"
	}
	for _, file := range archive.Files {
		if inChart, isOfChart := strings.CutPrefix(file.Name, "core/charts/"); isOfChart {
			files[inChart] = string(file.Data)
		}
	}
	for file, text := range planted {
		files[file] += strings.ReplaceAll(text, "SECRET", secrets[0])
	}
	repo := gittest.New(t)
	repo.Git(t, "remote", "add", "origin", "https://git.example.test/deploy.git")
	repo.Commit(t, files)
	commands := []string{
		"get", "get --workloads", "validate", "values shop", "values shop --search o", "values shop --set smtp.host=relay", "values shop --unset smtp.login",
		"values shop --set smtp.login=" + secrets[1], "values shop --set smtp.login=" + secrets[1] + " --file first.yaml",
		"values shop --set db.password=" + secrets[1] + ",fail=true",
	}
	all := phrase.JSON(planted)
	if !strings.Contains(all, "fail: true") {
		commands = append(commands, "why configmap/shop data.smtp", "why configmap/shop data.db", "set replicas shop 2")
	}
	if strings.Contains(all, "hooks: [") {
		commands = append(commands, "values shop --append hooks=b")
	}
	for _, command := range commands {
		searchOutputs(t, repo.Dir, command, secrets)
	}
}
