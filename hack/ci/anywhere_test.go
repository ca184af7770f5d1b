//go:build e2e

package ci

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const (
	plainApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: shop}
  source: {repoURL: '%s', path: shop}
`
	// plainDeployment has its replicas on line 5.
	plainDeployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: %s
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web}]}
`
	plainClaim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n"
	oldError   = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  ports: [{port: 0}]\n"
)

// plainRepository returns the files of an Argo CD repository that is no values repo, and that has an error.
func plainRepository(url string) files {
	return files{
		"shop.yaml": fmt.Sprintf(plainApplication, url), "shop/web.yaml": fmt.Sprintf(plainDeployment, "1"),
		"shop/service.yaml": oldError, "shop/claim.yaml": plainClaim,
	}
}

// plainChange is a change of that repository, with the place and the rule of the error that it adds, if any.
type plainChange struct {
	change           files
	file, line, rule string
	// heading is how its comment begins.
	heading string
}

// isBlocked reports whether the manual's workflow has to fail for the change.
func (c plainChange) isBlocked() bool { return strings.HasPrefix(c.heading, "❌") }

func plainChanges() map[string]plainChange {
	login := "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData:\n  password: " + secret + "\n"
	return map[string]plainChange{
		"secret":   {files{"shop/login.yaml": login}, "shop/login.yaml", "5", "values-secret", "❌ Error in `shop/login.yaml:5"},
		"replicas": {files{"shop/web.yaml": fmt.Sprintf(plainDeployment, "two")}, "shop/web.yaml", "5", "object-refused", `❌ The sync of the app "shop" will fail on the `},
		"sound":    {change: files{"shop/web.yaml": fmt.Sprintf(plainDeployment, "2")}, heading: "✅ This change updates the Deployment shop/web"},
		"claim":    {change: files{"shop/claim.yaml": "# It is gone.\n"}, heading: "❌ This change may delete the PersistentVolumeClaim shop/data with its data"},
	}
}

// checkComment checks that a comment has one heading, which shows the worst. The new finding has to stand above the diff, and the
// old one in the last block.
func (c plainChange) checkComment(t *testing.T, body string) {
	t.Helper()
	const oldFindings = "<details><summary>1 finding already existed before this change</summary>"
	main, old, _ := strings.Cut(body, oldFindings)
	contains(t, main, "### "+c.heading, ".\n\n1 app: 1 changed.")
	if c.rule == "values-secret" { // The heading is that of validate, and the words of the preview are a paragraph of their own.
		contains(t, main, "\n\nThis change adds the Secret")
	}
	contains(t, old, "shop/service.yaml:5")
	lacks(t, main, "service.yaml")
	lacks(t, body, secret)
	if aboveDiff, _, _ := strings.Cut(body, "<details"); c.rule != "" {
		contains(t, aboveDiff, "`"+c.file+":"+c.line, c.rule)
	}
	if count := strings.Count(body, "\n### "); count != 1 {
		t.Errorf("got %d headings:\n%s", count, body)
	}
}

// proposePlain returns a pull request in a new such repository. Its clones need the flag.
func (m *machine) proposePlain(change files) (pr pullRequest, flag string) {
	const url = "https://git.example.test/team/deploy.git"
	repo := m.t.TempDir()
	m.git(repo, "init", "--quiet", "--initial-branch=main")
	m.commit(repo, plainRepository(url))
	return m.propose(repo, change), "--repo-map=" + url + "=."
}

// TestActionInAPlainRepository has the inputs beside those that TestFindingsOnGitea takes from the manual.
func TestActionInAPlainRepository(t *testing.T) {
	t.Parallel()
	const own = "title=kubectl-apl::"
	for name, c := range map[string]struct {
		change, event string
		inputs        files
		fails         bool
		commands      []string
		heading       string
	}{
		"no validation":       {change: "secret", inputs: files{"validate": "false", "validate-fail-on": "error"}, heading: "### ✅ This change adds the Secret"},
		"a scheduled run":     {change: "sound", event: "schedule", inputs: files{}, fails: true, commands: []string{"::error file=shop/service.yaml"}},
		"an old warning":      {change: "sound", inputs: files{"validate-fail-on": "warning"}, heading: "### ✅ This change updates"},
		"a misspelt severity": {change: "sound", inputs: files{"validate-fail-on": "errors"}, fails: true, commands: []string{"::error " + own + "the input validate-fail-on"}},
		"the way back for a finding": {
			change: "secret", inputs: files{"validate-fail-on": "never"}, commands: []string{"::error file=shop/login.yaml"}, heading: "### ❌ Error in",
		},
		"the way back for a risk": {change: "claim", inputs: files{"fail-on": "never"}, heading: "### ❌ This change may delete"},
		"validate-args checks everything": {
			change: "sound", inputs: files{"validate-args": "--skip-charts"}, fails: true, commands: []string{"::error file=shop/service.yaml"}, heading: "### ✅ This change updates",
		},
		"unless only new findings count": {
			change: "sound", inputs: files{"validate-args": "--skip-charts", "validate-fail-on": "error"}, heading: "### ✅ This change updates",
		},
		"a flag that only diff has": {
			change: "sound", inputs: files{"args": "--merge-base", "validate-fail-on": "never"},
			commands: []string{"::warning " + own + "validate could not"}, heading: "### ⚠️ validate could not check the change",
		},
		"the same, if findings block": {
			change: "sound", inputs: files{"args": "--merge-base"}, fails: true,
			commands: []string{"::error " + own + "validate could not"}, heading: "### ❌ validate could not check the change",
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			pr, flag := m.proposePlain(plainChanges()[c.change].change)
			c.inputs["args"] += " " + flag
			j := newJob(m, startAPI(t), pr, c.inputs)
			if c.event != "" {
				j.event = c.event
			}
			r := j.ends(!c.fails)
			r.annotates(t, c.commands...)
			contains(t, r.summary, c.heading)
		})
	}
}

// The entry that the blocked job prints lets the same pull request pass, and no later one.
func TestActionAcceptsALossThatIsMeant(t *testing.T) {
	t.Parallel()
	m := newMachine(t)
	removal := plainChanges()["claim"].change
	pr, flag := m.proposePlain(removal)
	run := func(pr pullRequest, passes bool) string {
		return newJob(m, startAPI(t), pr, files{"args": flag}).ends(passes).summary
	}
	printed := regexp.MustCompile(`preview: \{dataLoss: .*`).FindString(run(pr, false))

	// A reader copies the line from the page, which shows no backslashes, and gives it a reason.
	accepting := files{".apl.yaml": strings.NewReplacer(`\`, "", "...", "The orders have moved.").Replace(printed) + "\n"}
	maps.Copy(accepting, removal)
	contains(t, run(m.propose(pr.repo, accepting), true), "with its data", "The orders have moved")

	m.git(pr.repo, "checkout", "--quiet", "main")
	m.commit(pr.repo, files{".apl.yaml": accepting[".apl.yaml"]})
	run(m.propose(pr.repo, removal), false)
}

func TestActionFetchesFromTheHostsOfTheBase(t *testing.T) {
	t.Parallel()
	m := newMachine(t)
	app := func(name string, server *gitserver.Server) files {
		server.Commit(t, "Add "+name, files{name + "/all.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}\n"})
		return files{name + ".yaml": strings.ReplaceAll(fmt.Sprintf(plainApplication, server.URL), "shop", name)}
	}
	known, other := gitserver.Start(t, gitserver.Options{}), gitserver.Start(t, gitserver.Options{})
	pr, flag := m.proposePlain(nil)
	m.git(pr.repo, "checkout", "--quiet", "main")
	m.commit(pr.repo, app("mail", known))
	run := func(change files, args string, passes bool) result {
		return newJob(m, startAPI(t), m.propose(pr.repo, change), files{"args": flag + args}).ends(passes)
	}
	contains(t, run(app("blog", known), "", true).summary, "ConfigMap blog/blog")

	fromNewHost := app("wiki", other)
	r := run(fromNewHost, "", false)
	contains(t, r.log, "add --fetch to the input args")
	lacks(t, r.summary, "ConfigMap wiki/wiki")
	contains(t, run(fromNewHost, " --fetch", true).summary, "ConfigMap wiki/wiki")
}

// The scripts and kubectl-apl take the same folders for a values repo.
func TestKindOfRepository(t *testing.T) {
	t.Parallel()
	for file, isValuesRepo := range map[string]bool{
		"env/settings/a.yaml": true, "env/manifests/namespaces/a/b.yaml": true, "env/manifests/global/a.yaml": true, "env/values/a/b/values.custom.yaml": true,
		"env/values/prod.yaml": false, "env/manifests/a.yaml": false,
	} {
		m, repo := newMachine(t), t.TempDir()
		m.git(repo, "init", "--quiet")
		write(t, repo, files{file: "{}\n"})
		m.commit(repo, plainRepository("https://git.example.test/team/deploy.git"))
		library := filepath.Join(must(os.Getwd()), root, "ci/lib.sh")
		_, code := m.with("APL_PATH=.").run(repo, "sh", "-c", `. "$1" && is_values_repo`, "sh", library)
		out, _ := m.run(repo, "kubectl-apl", "validate", "--changed-since=HEAD", "--only-new")
		if isRefused := strings.Contains(out, "does not apply to a values repo"); isRefused != isValuesRepo || (code == 0) != isValuesRepo {
			t.Errorf("%s: the script exits %d, and kubectl-apl prints %s", file, code, out)
		}
	}
}
