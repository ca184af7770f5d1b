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

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// planting puts a secret into one kind of input. SECRET stands for it.
type planting struct {
	// file gets text appended.
	file, text string
	// breaks is a file that gets a line appended with which the app does not render, or "".
	breaks string
	// needsChart is true if only a render shows that the value is secret, so that commands without charts cannot know.
	needsChart bool
}

const shopCustom = "env/values/shop/shop/values.custom.yaml"

func plantings() map[string]planting {
	const (
		patch    = "    kustomize: {patches: [{target: {kind: Secret}, patch: '[{op: add, path: /stringData, value: {login: SECRET}}]'}]}\n"
		variable = "    directory: {jsonnet: {extVars: [{name: login, value: SECRET}]}}\n"
	)
	return map[string]planting{
		"a password":                       {file: shopCustom, text: "db: {password: SECRET}\n"},
		"a URL":                            {file: shopCustom, text: "db: {url: 'postgres://shop:SECRET@db/shop'}\n"},
		"a value for a Secret":             {file: shopCustom, text: "smtp: {login: SECRET, host: mail}\n", needsChart: true},
		"a value of an app that fails":     {file: shopCustom, text: "smtp: {login: SECRET}\nfail: true\n", needsChart: true},
		"a Secret":                         {file: "web/secret.yaml", text: "stringData: {login: SECRET}\n"},
		"a patch":                          {file: "apps/web.yaml", text: patch},
		"a patch of an app that fails":     {file: "apps/web.yaml", text: patch, breaks: "web/kustomization.yaml"},
		"a variable":                       {file: "apps/jobs.yaml", text: variable},
		"a variable of an app that fails":  {file: "apps/jobs.yaml", text: variable, breaks: "jobs/main.jsonnet"},
		"the environment of a plugin":      {file: "apps/jobs.yaml", text: "    plugin: {env: [{name: LOGIN, value: SECRET}]}\n"},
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
// format of any command that works without a cluster may show either (cases XA2 to XA4).
func TestNoCommandShowsASecret(t *testing.T) {
	t.Parallel()
	archive, err := txtar.ParseFile(filepath.Join("testdata", "leak.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range plantings() {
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
				repo.Write(t, p.file, string(original)+strings.ReplaceAll(p.text, "SECRET", secret))
			}
			commit := func() {
				repo.Git(t, "add", "-A")
				repo.Git(t, "commit", "-qm", "Change")
			}
			commit()
			plant(secrets[0])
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
		})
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
	commands := []string{"diff --base HEAD~1 CHARTS", "diff --base HEAD~2 CHARTS", "render CHARTS"}
	if p.file != shopCustom {
		return commands
	}
	key := "db.password"
	if p.needsChart {
		key = "smtp.login"
	} else {
		commands = append(commands, "history shop", "values shop --blame CHARTS", "values shop --skip-charts", "get", "get --overrides")
	}
	return append(commands, "validate CHARTS", "get --overrides CHARTS", "get --images CHARTS", "values shop CHARTS", "values shop --search login CHARTS",
		"values shop --set smtp.host=relay CHARTS", "values shop --unset "+key+" CHARTS", "values shop --unset "+key,
		"values shop --set "+key+"="+typed+" CHARTS", "values shop --set "+key+"="+typed+",fail=true CHARTS")
}

// searchOutputs runs a command in each format that it takes.
func searchOutputs(t *testing.T, dir, command string, secrets []string) {
	t.Helper()
	args := strings.Fields(strings.ReplaceAll(command, "CHARTS", "--charts "+filepath.Join(dir, "core")))
	formats := []string{""}
	if args[0] != "render" { // It has only one.
		formats = formatsOf(t, args[0])
	}
	for _, format := range formats {
		flags := []string{"--repo", dir}
		if format != "" {
			flags = append(flags, "-o", format)
		}
		code, out, errOut := runMain(t, slices.Concat(args, flags)...)
		if code == plugin.ExitFailed && format == "wide" && out == "" {
			t.Errorf("%s fails: %s", command, errOut)
		}
		shows := func(secret string) bool {
			return holds(out+errOut, secret) || strings.Contains(out+errOut, strings.ToLower(secret))
		}
		if slices.ContainsFunc(secrets, shows) {
			t.Errorf("%s -o %s shows one of %q:\n%s%s", command, format, secrets, out, errOut)
			return
		}
	}
}

// formatsOf returns the values of -o that the shell completes for a command.
func formatsOf(t *testing.T, command string) (formats []string) {
	t.Helper()
	_, out, _ := runMain(t, "__complete", command, "-o", "")
	for line := range strings.Lines(out) {
		if format := strings.Fields(line)[0]; !strings.ContainsAny(format, ":=") {
			formats = append(formats, format)
		}
	}
	if !slices.Contains(formats, "wide") {
		t.Fatalf("%s has the formats %q", command, formats)
	}
	return formats
}
