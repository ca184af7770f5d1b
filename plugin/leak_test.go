package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// planting puts a secret into one kind of input. SECRET stands for it.
type planting struct {
	// file gets text appended.
	file, text string
	// breaks is a file that gets a line appended with which the app does not render, or "".
	breaks string
	// needsChart is true if only a render shows that the value is secret.
	needsChart bool
	// custom and choices are the overrides of a planting in the managed file, and the keys that follow. They are committed
	// with the first secret, so the second makes them stale.
	custom, choices string
	// parameters has the text as helm.parameters. Such a planting is made in each kind of layer, and any other in value files.
	parameters string
}

const (
	shopCustom  = "env/values/shop/shop/values.custom.yaml"
	shopManaged = "env/values/shop/shop/values.managed.yaml"
	shopApp     = "env/manifests/namespaces/argocd/applications/shop-shop.yaml"
)

func plantings() map[string]planting {
	const (
		patch     = "    kustomize: {patches: [{target: {kind: Secret}, patch: '[{op: add, path: /stringData, value: {login: SECRET}}]'}]}\n"
		variable  = "    directory: {jsonnet: {extVars: [{name: login, value: SECRET}]}}\n"
		elsewhere = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: more}, spec: {project: default,\n" +
			" destination: {name: in-cluster}, source: {repoURL: 'https://git.example.test/more.git', path: more, %s}}}\n"
		failingSet = "{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: more}, spec: {\n" +
			" generators: [{matrix: {generators: [{list: {elements: [{login: SECRET}]}}, {scmProvider: {}}]}}],\n" +
			" template: {metadata: {name: more}, spec: {source: {plugin: {env: [{name: LOGIN, value: '{{login}}'}]}}}}}}\n"
	)
	return map[string]planting{
		"a password":                       {file: shopCustom, text: "db: {password: SECRET}\n", parameters: "[{name: db.password, value: SECRET}]"},
		"a URL":                            {file: shopCustom, text: "db: {url: 'postgres://shop:SECRET@db/shop'}\n"},
		"a value for a Secret":             {file: shopCustom, text: "smtp: {login: SECRET, host: mail}\n", needsChart: true, parameters: "[{name: smtp.login, value: SECRET}]"},
		"a value of an app that fails":     {file: shopCustom, text: "smtp: {login: SECRET}\nfail: true\n", needsChart: true},
		"a Secret only for some API":       {file: shopCustom, text: "probe: {login: SECRET}\n", needsChart: true},
		"an overridden value":              {file: shopManaged, text: "smtp: {login: SECRET}\n", custom: "smtp: {login: mine}\n"},
		"an override of a managed value":   {file: shopManaged, text: "smtp: {login: theirs-SECRET}\n", custom: "smtp: {login: SECRET}\n"},
		"an overridden item":               {file: shopManaged, text: "hooks: [a, SECRET]\n", custom: "hooks: [a, SECRET, mine]\n"},
		"an overridden line":               {file: shopManaged, text: "hooks: |\n  a\n  id SECRET\n", custom: "hooks: |\n  a\n  mine\n"},
		"an overridden key":                {file: shopManaged, text: "hooks: {SECRET: [a]}\n", custom: "hooks: {SECRET: [mine]}\n"},
		"a value for an override's Secret": {file: shopManaged, text: "relay: {id: SECRET}\n", custom: "relay: {id: mine, enabled: true}\n"},
		"an item in conflict": {
			file: shopManaged, text: "hooks: [{name: SECRET, to: a}]\n", custom: "hooks: [{name: SECRET, to: b}]\n",
			choices: "version: 1\nfollow:\n  hooks[name=SECRET].to: {set: b, was: a}\n",
		},
		"a line in conflict": {
			file: shopManaged, text: "hooks: |\n  a\n  id SECRET\n", custom: "hooks: |\n  a\n  id SECRET mine\n",
			choices: "version: 1\nfollow:\n  hooks: {lines: [{remove: [id SECRET], add: [id SECRET mine]}]}\n",
		},
		"a removed key":                    {file: shopManaged, text: "smtp: {login: SECRET}\n", custom: "smtp: {host: mine}\n", choices: "version: 2\nremove: [smtp.login]\n"},
		"an overridden default":            {file: "core/charts/shop/values.yaml", text: "hooks: [SECRET]\n", custom: "hooks: [mine]\n"},
		"a Secret":                         {file: "web/secret.yaml", text: "stringData: {login: SECRET}\n"},
		"a patch":                          {file: "apps/web.yaml", text: patch},
		"a patch of an app that fails":     {file: "apps/web.yaml", text: patch, breaks: "web/kustomization.yaml"},
		"a variable":                       {file: "apps/jobs.yaml", text: variable},
		"a variable of an app that fails":  {file: "apps/jobs.yaml", text: variable, breaks: "jobs/main.jsonnet"},
		"the environment of a plugin":      {file: "apps/jobs.yaml", text: "    plugin: {env: [{name: LOGIN, value: SECRET}]}\n"},
		"a patch of an app elsewhere":      {file: "apps/more.yaml", text: fmt.Sprintf(elsewhere, "kustomize: {patches: [{patch: 'login: SECRET'}]}")},
		"a value of an app elsewhere":      {file: "apps/more.yaml", text: fmt.Sprintf(elsewhere, "helm: {valuesObject: {SECRET: {login: SECRET}}}")},
		"an element of a set that fails":   {file: "apps/more.yaml", text: failingSet},
		"a line of an env file":            {file: "web/db.env", text: "LOGIN=SECRET\n"},
		"a key over the lines of env file": {file: "web/db.env", text: "KEY=\"-----BEGIN KEY-----\nSECRET\nSECRETx==\n-----END KEY-----\"\n"},
		"a literal":                        {file: "web/kustomization.yaml", text: "  literals: [LOGIN=SECRET]\n"},
		"a literal under envs":             {file: "web/kustomization.yaml", text: "  - LOGIN=SECRET\n"},
		"a literal under files":            {file: "web/kustomization.yaml", text: "  files: [LOGIN=SECRET]\n"},
		"a URL under files":                {file: "web/kustomization.yaml", text: "  files: ['HOOK=https://hooks.example.test/SECRET']\n"},
		"a bare value under files":         {file: "web/kustomization.yaml", text: "  files: [SECRET]\n"},
	}
}

// TestNoCommandShowsASecret plants a made-up secret in each kind of input, commits it, and replaces it by another. No
// format of any command that works without a cluster may show either (cases XA2 to XA4). The plantings in Helm values
// are also made in a repository that is no values repo.
func TestNoCommandShowsASecret(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	archive, err := txtar.ParseFile(filepath.Join("testdata", "leak.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	t.Run("the edits of a kustomization", func(t *testing.T) {
		t.Parallel()
		searchOverlay(t, madeUpSecrets(1))
	})
	for name, p := range plantings() {
		for layer, planted := range p.inPlainLayers() {
			t.Run(name+" in "+layer, func(t *testing.T) {
				t.Parallel()
				searchPlainRepo(t, archive, planted, madeUpSecrets(len(name)))
			})
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := gittest.New(t)
			for _, file := range archive.Files {
				repo.Write(t, file.Name, string(file.Data))
			}
			repo.Git(t, "remote", "add", "origin", "https://git.example.test/values.git")
			secrets := madeUpSecrets(len(name))
			original, _ := os.ReadFile(filepath.Join(repo.Dir, p.file))
			plant := func(secret string) {
				text := string(original) + strings.ReplaceAll(p.text, "SECRET", secret)
				if p.file == shopManaged {
					text = managedFile(t, strings.ReplaceAll(p.text, "SECRET", secret))
				}
				if choices, _ := overridestate.Parse(app.ID{}, []byte(p.choices)); choices.Removed() != nil {
					without, _ := choices.ManagedFile([]byte(text)) // The file is intact.
					text = string(without)
				}
				repo.Write(t, p.file, text)
			}
			commit := func() {
				repo.Git(t, "add", "-A")
				repo.Git(t, "commit", "-qm", "Change")
			}
			commit()
			plant(secrets[0])
			if p.custom != "" {
				repo.Write(t, shopCustom, strings.ReplaceAll(p.custom, "SECRET", secrets[0]))
			}
			if p.choices != "" {
				repo.Write(t, "env/values/shop/shop/overrides.yaml", strings.ReplaceAll(p.choices, "SECRET", secrets[0]))
			}
			if p.breaks != "" {
				text, _ := os.ReadFile(filepath.Join(repo.Dir, p.breaks))
				repo.Write(t, p.breaks, string(text)+"components: [gone]\n")
			}
			commit()
			plant(secrets[1])
			commit()
			for _, command := range commandsFor(p, secrets[2]) {
				searchOutputs(t, repo.Dir, command, secrets)
			}
			if p.file == shopManaged {
				searchReconcile(t, repo, strings.ReplaceAll(p.text, "SECRET", secrets[2]), secrets)
			}
		})
	}
}

// managedFile returns a managed file with its header.
func managedFile(t *testing.T, text string) string {
	t.Helper()
	tree, err := values.DecodeObject("", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	body, err := values.Marshal(tree)
	if err != nil {
		t.Fatal(err)
	}
	file, _ := valuefile.Managed(body, valuefile.Inputs{})
	return string(file)
}

// searchReconcile lets the platform write other managed values. The controller's Events and state have the findings of
// the same plan.
func searchReconcile(t *testing.T, repo gittest.Repo, managed string, secrets []string) {
	t.Helper()
	moved, _ := os.ReadFile(filepath.Join(repo.Dir, shopApp))
	const source = "%s  source: {repoURL: 'https://git.example.test/core.git', path: charts/shop, targetRevision: v1.0.0, helm: {releaseName: shop, values: %q}}\n"
	live := filepath.Join(t.TempDir(), "live.yaml")
	if err := os.WriteFile(live, fmt.Appendf(nil, source, moved, managed), 0o600); err != nil {
		t.Fatal(err)
	}
	repo.Git(t, "config", "user.name", "Tester")
	repo.Git(t, "config", "user.email", "tester@example.test")
	for _, command := range []string{"status", "reconcile --dry-run --offline", "reconcile --dry-run --offline CHARTS", "reconcile --offline --accept-risks=shop"} {
		searchOutputs(t, repo.Dir, command+" -f "+live, secrets)
	}
	message := repo.Git(t, "log", "-1", "--format=%B")
	showsSecret := slices.ContainsFunc(secrets, func(secret string) bool { return holds(message, secret) })
	if showsSecret || !strings.Contains(message, "shop") {
		t.Errorf("reconcile has committed:\n%s", message)
	}
}

// madeUpSecrets returns three texts that look generated.
func madeUpSecrets(seed int) (secrets []string) {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	for range 3 {
		var text strings.Builder
		for range 5 {
			fmt.Fprintf(&text, "%c%c%d", 'A'+random.IntN(26), 'a'+random.IntN(26), random.IntN(10))
		}
		secrets = append(secrets, text.String())
	}
	return secrets
}

// commandsFor returns the commands that read a planting. CHARTS stands for the flag with the charts.
func commandsFor(p planting, typed string) []string {
	commands := []string{"diff --base HEAD~1 CHARTS", "diff --base HEAD~2 CHARTS", "render CHARTS", "render root CHARTS", "diff root --base HEAD~1 CHARTS"}
	if p.custom != "" {
		key, _, _ := strings.Cut(p.custom, ":")
		commands = append(commands, "history shop", "get shop", "values shop --unset "+key)
		for _, command := range []string{"validate", "get --overrides", "get --workloads", "values shop", "values shop --blame", "values shop --keep " + key, "values shop --unset " + key} {
			commands = append(commands, command+" CHARTS")
		}
		return append(commands, "validate --skip-charts", "get --overrides", "values shop --skip-charts")
	}
	if p.file != shopCustom {
		return commands
	}
	key := "db.password"
	if p.needsChart {
		key = "smtp.login"
	}
	commands = append(commands, "history shop", "values shop --blame CHARTS", "values shop --skip-charts", "get", "get --overrides")
	return append(commands, "validate CHARTS", "get --overrides CHARTS", "get --images CHARTS", "get --workloads CHARTS",
		"values shop CHARTS", "values shop --search login CHARTS",
		"values shop --set smtp.host=relay CHARTS", "values shop --unset "+key+" CHARTS", "values shop --unset "+key,
		"values shop --set "+key+"="+typed+" CHARTS", "values shop --set "+key+"="+typed+",fail=true CHARTS")
}

// searchOverlay has secrets on the lines that an edit of a kustomization changes: a password, a value that a Secret has too, and
// one that a patch hides.
func searchOverlay(t *testing.T, secrets []string) {
	t.Helper()
	files := overlayFiles("prod")
	const variables = "- {name: DB_PASSWORD, value: %s}\n        - name: LOGIN\n          value: %s\n        - {name: MODE, value: %s}\n        - name: LEVEL"
	files["base/web.yaml"] = strings.Replace(plainWeb, "- name: LEVEL", fmt.Sprintf(variables, secrets[0], secrets[1], secrets[2]), 1)
	files["prod/kustomization.yaml"] += "secretGenerator: [{name: db, literals: [LOGIN=" + secrets[1] + "]}]\npatches: [{path: a.json, target: {kind: Deployment}}]\n"
	files["prod/a.json"] = `[{"op": "add", "path": "/spec/template/spec/containers/0/env/2/value", "value": "fast"}, {"op": "add", "path": "/spec/replicas", "value": 3}, ` +
		`{"op": "add", "path": "/spec/template/spec/containers/0/env/0/value", "value": "x` + secrets[0] + `"}]`
	r := newRemoteRepo(t, files)
	for _, command := range []string{
		"why deployment/web env", "why deployment/web env[name=LOGIN].value", "set env deployment/web LOGIN=other", "set env deployment/web LOGIN-",
		"set env deployment/web DB_PASSWORD-", "set env deployment/web API_TOKEN=" + secrets[2], "set replicas deployment/web 5", "validate",
	} {
		searchOutputs(t, r.dir, command, secrets)
	}
}
