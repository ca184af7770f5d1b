package plugin_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// TestNoCommandShowsASecretInAnyRepo is like TestNoCommandShowsASecret, with a secret in each kind of layer of an app that is
// not the platform's. A later layer overrides some of them.
func TestNoCommandShowsASecretInAnyRepo(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	archive, err := txtar.ParseFile(filepath.Join("testdata", "leak.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	const (
		application = `apiVersion: argoproj.io/v1alpha1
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
		mine = "smtp: {login: mine}\ndb: {password: mine}\n"
	)
	for name, planted := range map[string]map[string]string{
		"a value file":           {"last.yaml": "smtp: {login: SECRET}\n"},
		"an overridden file":     {"first.yaml": "smtp: {login: SECRET}\ndb: {password: SECRETx}\n", "last.yaml": mine},
		"a generated file":       {"last.yaml": "# Do not edit.\nhooks: [SECRET]\n", "app.yaml": "      parameters: [{name: 'hooks[1]', value: a}]\n"},
		"the chart's values":     {"shop/values.yaml": "hooks: [SECRET]\n"},
		"valuesObject":           {"app.yaml": "      valuesObject:\n        smtp: {login: SECRET, host: mail}\n"},
		"values":                 {"app.yaml": "      values: |\n        smtp: {login: SECRET, host: mail}\n"},
		"a parameter":            {"app.yaml": "      parameters: [{name: smtp.login, value: SECRET}, {name: smtp.host, value: mail}]\n"},
		"an overridden password": {"app.yaml": "      valuesObject: {db: {password: SECRET}, smtp: {host: a}}\n      parameters: [{name: db.password, value: ''}]\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			secrets := madeUpSecrets(len(name))
			files := map[string]string{"app.yaml": application, "first.yaml": "", "last.yaml": ""}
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
			apl := newCommandRunner(t)
			for _, command := range []string{
				"get", "validate", "values shop", "values shop --search o", "why configmap/shop data.smtp", "why configmap/shop data.db",
				"set replicas shop 2", "values shop --set smtp.host=relay", "values shop --unset smtp.login", "values shop --append hooks=b",
				"values shop --set smtp.login=" + secrets[1], "values shop --set smtp.login=" + secrets[1] + " --file first.yaml",
				"values shop --set db.password=" + secrets[1] + ",fail=true",
			} {
				searchOutputs(t, apl, repo.Dir, command, secrets)
			}
		})
	}
}
