package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	teamCustom  = "env/values/shop/web/values.custom.yaml"
	teamManaged = "env/values/shop/web/values.managed.yaml"
	teamChoices = "env/values/shop/web/overrides.yaml"
)

// team is a values repo with the app shop/web, and the clones of two people.
type team struct {
	t      *testing.T
	main   gittest.Repo
	people [2]gittest.Repo
	charts string
	// log holds what has been done, for the message of a failure.
	log []string
}

func newTeam(t *testing.T) *team {
	t.Helper()
	core := gittest.New(t)
	core.Commit(t, map[string]string{
		"charts/web/Chart.yaml":        "{apiVersion: v2, name: web, version: 1.0.0}\n",
		"charts/web/values.yaml":       "{env: [], hosts: [], moreEnv: ''}\n",
		"charts/web/templates/cm.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {all: {{ toJson .Values | quote }} }}\n",
	})
	core.Git(t, "remote", "add", "origin", "https://git.example.test/core.git")
	core.Git(t, "tag", "v1")
	m := &team{t: t, main: newNamedRepo(t), charts: core.Dir}
	m.main.Commit(t, map[string]string{"env/.keep": ""})
	m.mustRun(m.main, "migrate", "-f", m.live(firstPlatform()), "--backup", "none",
		"--values-repo-url", "https://git.example.test/values.git", "--values-revision", "main")
	for i := range m.people {
		m.people[i] = newNamedRepo(t)
	}
	return m
}

func newNamedRepo(t *testing.T) gittest.Repo {
	t.Helper()
	return gittest.NewPrepared(t, "a repo with a user", func(repo gittest.Repo) {
		repo.Git(t, "config", "user.name", "Tester")
		repo.Git(t, "config", "user.email", "tester@example.test")
		repo.Git(t, "config", "maintenance.auto", "false") // Each commit and fetch would start one more process.
	})
}

func (m *team) fail(format string, args ...any) {
	m.t.Helper()
	history := m.main.Git(m.t, "log", "-12", "--first-parent", "--patch", "--format=%n== %s", "--", teamCustom, teamChoices)
	m.t.Fatalf(format+"\nafter:\n%s\n%s", append(args, strings.Join(m.log, "\n"), history)...)
}

// run runs the plugin in a clone. MODEL_PLUGIN names another build of it, such as that of a release.
func (m *team) run(repo gittest.Repo, args ...string) (code int, out string) {
	all := append(slices.Clone(args), "--repo", repo.Dir, "--offline")
	if i := slices.Index(all, "--skip-charts"); i >= 0 { // The states that need no chart are enough.
		all = slices.Delete(all, i, i+1)
	} else {
		all = append(all, "--charts", m.charts)
	}
	var errOut string
	if program := os.Getenv("MODEL_PLUGIN"); program != "" {
		cmd := exec.CommandContext(m.t.Context(), program, all...)
		text, _ := cmd.Output() // The exit code tells.
		code, out = cmd.ProcessState.ExitCode(), string(text)
	} else {
		code, out, errOut = runMain(m.t, all...)
	}
	if args[0] != "get" {
		m.log = append(m.log, fmt.Sprintf("%s: exit %d %.200s", strings.Join(args, " "), code, strings.TrimSpace(errOut)))
	}
	return code, out
}

func (m *team) mustRun(repo gittest.Repo, args ...string) {
	m.t.Helper()
	if code, out := m.run(repo, args...); code != 0 {
		m.fail("%v: exit %d\n%s", args, code, out)
	}
}

// tryGit reports whether a git command succeeds.
func (m *team) tryGit(repo gittest.Repo, args ...string) bool {
	cmd := exec.CommandContext(m.t.Context(), "git", append([]string{"-C", repo.Dir}, args...)...)
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1", "GIT_EDITOR=true")
	err := cmd.Run()
	m.log = append(m.log, fmt.Sprintf("git %s: %v", args[:2], err))
	return err == nil
}

// live returns a file with the Application that the operator writes.
func (m *team) live(platform map[string]items) string {
	tree := map[string]any{}
	for key, list := range platform {
		var entries []any
		for _, name := range sortedKeys(list) {
			entries = append(entries, entryOf(key, name, list[name]))
		}
		tree[key] = m.valueOf(key, entries)
	}
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop-web, namespace: argocd, labels: {otomi.io/app: managed}},
  spec: {project: default, destination: {server: 'https://kubernetes.default.svc', namespace: shop},
  source: {repoURL: 'https://git.example.test/core.git', path: charts/web, targetRevision: v1, helm: {releaseName: web, values: %q}}}}
`
	file := filepath.Join(m.t.TempDir(), "live.yaml")
	if err := os.WriteFile(file, fmt.Appendf(nil, application, m.marshal(tree)), 0o600); err != nil {
		m.t.Fatal(err)
	}
	return file
}

func (m *team) marshal(value any) string {
	text, err := values.Marshal(value)
	if err != nil {
		m.t.Fatal(err)
	}
	return string(text)
}

func entryOf(key, name, value string) any {
	if key == "hosts" {
		return name
	}
	return map[string]any{"name": name, "value": value}
}

func nameOf(entry any) (name, value string) {
	if fields, isMap := entry.(map[string]any); isMap {
		return fmt.Sprint(fields["name"]), fmt.Sprint(fields["value"])
	}
	return fmt.Sprint(entry), ""
}

// valueOf returns the value of a key with some entries. That of moreEnv is a text.
func (m *team) valueOf(key string, entries []any) any {
	if key == "moreEnv" {
		return m.marshal(entries)
	}
	return entries
}

func (m *team) read(repo gittest.Repo, file string) (text []byte, tree map[string]any) {
	text, _ = os.ReadFile(filepath.Join(repo.Dir, file)) // Both value files exist.
	tree, err := values.DecodeObject(file, text)
	if err != nil {
		m.fail("%v", err)
	}
	return text, tree
}

// entries returns the list that the app has at a key, and whether it is from the custom file.
func (m *team) entries(repo gittest.Repo, key string) (entries []any, isOverridden bool) {
	_, managed := m.read(repo, teamManaged)
	_, custom := m.read(repo, teamCustom)
	value := values.Merge(managed, custom)[key]
	if text, isText := value.(string); isText {
		holder, _ := values.DecodeObject("", []byte("list:\n"+text)) // A broken text has no entries, which no model wants.
		value = holder["list"]
	}
	entries, _ = value.([]any)
	return entries, custom[key] != nil
}

func (m *team) effective(repo gittest.Repo, key string) (list items, isOverridden bool) {
	entries, isOverridden := m.entries(repo, key)
	list = items{}
	for _, entry := range entries {
		name, value := nameOf(entry)
		list[name] = value
	}
	if len(list) < len(entries) {
		list["a repeated item"] = fmt.Sprint(entries)
	}
	return list, isOverridden
}

func (m *team) startBranch(person int) {
	m.people[person].Git(m.t, "fetch", "-q", m.main.Dir, "main")
	m.people[person].Git(m.t, "checkout", "-qf", "-B", "topic", "FETCH_HEAD")
	m.log = append(m.log, fmt.Sprint("person ", person, " starts a branch"))
}

// editByCommand reports whether the plugin has accepted an edit.
func (m *team) editByCommand(person int, w wish, exists bool) bool {
	flag, argument := "--append", w.key+"="+w.name
	switch {
	case w.isRemoval:
		flag = "--remove"
	case exists:
		flag, argument = "--set", fmt.Sprintf("%s[name=%s].value=%s", w.key, w.name, w.value)
	case w.key != "hosts":
		flag, argument = "--append-json", fmt.Sprintf(`%s={"name":%q,"value":%q}`, w.key, w.name, w.value)
	}
	code, _ := m.run(m.people[person], "values", "web", flag, argument, "--write", "-m", fmt.Sprint("by ", person))
	return code == 0
}

func (m *team) editByHand(person int, w wish) {
	repo := m.people[person]
	entries, _ := m.entries(repo, w.key)
	i := slices.IndexFunc(entries, func(entry any) bool {
		name, _ := nameOf(entry)
		return name == w.name
	})
	switch {
	case w.isRemoval:
		entries = slices.Delete(entries, i, i+1)
	case i >= 0:
		entries[i] = entryOf(w.key, w.name, w.value)
	default:
		entries = append(entries, entryOf(w.key, w.name, w.value))
	}
	text, custom := m.read(repo, teamCustom)
	edited, err := values.Revise(teamCustom, text, values.Merge(custom, map[string]any{w.key: m.valueOf(w.key, entries)}))
	if err != nil {
		m.fail("%v", err)
	}
	repo.Commit(m.t, map[string]string{teamCustom: string(edited)})
	m.log = append(m.log, fmt.Sprintf("person %d edits by hand: %+v", person, w))
}

// landBranch brings a person's branch to main by merge, squash or rebase. It returns the arguments that revert that, if one
// command can, and reports false after a conflict.
func (m *team) landBranch(person int, way string) (revert []string, ok bool) {
	repo := m.people[person]
	if way == "rebase" {
		repo.Git(m.t, "fetch", "-q", m.main.Dir, "main")
		if !m.tryGit(repo, "rebase", "FETCH_HEAD") {
			repo.Git(m.t, "rebase", "--abort")
			return nil, false
		}
	}
	m.main.Git(m.t, "fetch", "-q", repo.Dir, "topic")
	flag := map[string]string{"merge": "--no-ff", "squash": "--squash", "rebase": "--ff-only"}[way]
	before := m.headOf(m.main)
	ok = m.tryGit(m.main, "merge", flag, "FETCH_HEAD") && (way != "squash" || m.tryGit(m.main, "commit", "-m", "Squash"))
	if !ok || m.hasKeyTwice(teamCustom) || m.hasKeyTwice(teamChoices) {
		m.main.Git(m.t, "reset", "-q", "--hard", before)
		return nil, false
	}
	head := m.headOf(m.main)
	return map[string][]string{"merge": {"-m1", head}, "squash": {head}}[way], true
}

func (m *team) headOf(repo gittest.Repo) string {
	return strings.TrimSpace(repo.Git(m.t, "rev-parse", "HEAD"))
}

// hasKeyTwice reports whether git has kept the entries of both branches for one key. validate reports that in a pull request.
func (m *team) hasKeyTwice(file string) bool {
	text, _ := os.ReadFile(filepath.Join(m.main.Dir, file)) // A missing file has no keys.
	doc, err := values.Parse(file, text)
	return err == nil && len(doc.Warnings) > 0
}

// revertOnMain reports whether git has reverted a commit without a conflict.
func (m *team) revertOnMain(args []string) bool {
	ok := m.tryGit(m.main, append([]string{"revert"}, args...)...)
	if !ok {
		m.main.Git(m.t, "reset", "-q", "--hard")
	}
	return ok
}

func (m *team) reconcileMain(platform map[string]items) {
	m.log = append(m.log, fmt.Sprint("the platform has ", platform))
	m.mustRun(m.main, "reconcile", "-f", m.live(platform))
}

// TestEditsOfDifferentKeysMerge lets two people edit one key each, after some edits that both have.
func TestEditsOfDifferentKeysMerge(t *testing.T) {
	t.Parallel()
	variable := wish{key: "env", name: "mine", value: "u"}
	host := wish{key: "hosts", name: "mine"}
	for name, tc := range map[string]struct {
		earlier []wish
		edits   [2]wish
	}{
		"both add an entry":          {earlier: []wish{{key: "env", name: "A", value: "u"}, {key: "moreEnv", name: "first", value: "u"}}, edits: [2]wish{variable, host}},
		"one adds beside the other":  {earlier: []wish{{key: "env", name: "first", value: "u"}}, edits: [2]wish{variable, host}},
		"both change adjacent edits": {earlier: []wish{{key: "env", name: "first", value: "u"}, {key: "hosts", name: "first"}}, edits: [2]wish{variable, host}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newTeam(t)
			for _, w := range tc.earlier {
				m.startBranch(0)
				m.editByCommand(0, w, w.name == "A")
				m.landBranch(0, "rebase")
			}
			for person, w := range tc.edits {
				m.startBranch(person)
				m.editByCommand(person, w, false)
			}
			m.landBranch(0, "merge")
			m.main.Git(t, "fetch", "-q", m.people[1].Dir, "topic")
			m.tryGit(m.main, "merge", "FETCH_HEAD") // New keys at the end of the custom file do conflict.
			_, choices := m.read(m.main, teamChoices)
			for _, w := range tc.edits {
				added, _ := values.Lookup(choices, values.Path{}.Key("follow").Key(w.key).Key("add"))
				if !strings.Contains(fmt.Sprint(added), "mine") {
					t.Errorf("the edit of %s is lost: %v", w.key, choices)
				}
			}
			if unmerged := m.main.Git(t, "ls-files", "--unmerged", teamChoices); unmerged != "" {
				t.Errorf("git reports a conflict:\n%s", unmerged)
			}
		})
	}
}
