package valuehistory_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	managed     = "env/values/shop/web/values.managed.yaml"
	custom      = "env/values/shop/web/values.custom.yaml"
	application = "env/manifests/namespaces/argocd/applications/shop-web.yaml"
	settings    = "env/apps/web.yaml"
	move        = "Move\n\nWritten by kubectl apl migrate from the live Applications."
	rollback    = "Take back\n\nWritten by kubectl apl rollback."
)

func chartAt(revision string) string {
	return `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop-web}, spec: {destination: {namespace: shop},
  source: {repoURL: "https://git.example.test/charts.git", path: web, targetRevision: ` + revision + `, helm: {releaseName: web}}}}`
}

// clone is a repo with the messages that the released commands write. TestController has those of the present ones.
type clone struct {
	gittest.Repo
	t *testing.T
}

func moved(t *testing.T, managedText, customText string) clone {
	c := clone{gittest.New(t), t}
	c.commit("Mia", move, managed, managedText, custom, customText, application, chartAt("v1"))
	return c
}

// commit takes pairs of a file and its text. An empty text removes the file.
func (c clone) commit(author, message string, files ...string) string {
	for pair := range slices.Chunk(files, 2) {
		if pair[1] == "" {
			c.Git(c.t, "rm", "-q", pair[0])
		} else {
			c.Write(c.t, pair[0], pair[1]+"\n")
		}
	}
	c.Env["GIT_AUTHOR_NAME"] = author
	c.Git(c.t, "add", "-A")
	c.Git(c.t, "commit", "-qm", message)
	return strings.TrimSpace(c.Git(c.t, "rev-parse", "HEAD"))
}

// console edits settings, and returns the message of the controller's commit that follows them.
func (c clone) console(user, file, text string) string {
	id := c.commit("otomi-admin", "otomi-api commit by "+user, file, text)
	return "Update\n\nFollows settings commit " + id + "\n  by otomi-admin: otomi-api commit by " + strings.ReplaceAll(user, "@", "@\u200b")
}

func (c clone) report(key string) *valuehistory.Report {
	c.t.Helper()
	path, err := values.ParsePath(key)
	if err != nil {
		c.t.Fatal(err)
	}
	repo, err := valuehistory.Open(c.t.Context(), c.Dir)
	if err != nil {
		c.t.Fatal(err)
	}
	read, err := repo.Read(c.t.Context(), valuehistory.Request{App: app.ID{Namespace: "shop", Release: "web"}})
	if err != nil {
		c.t.Fatal(err)
	}
	return read.Report(path, "")
}

// wantLast compares the changes that are not superseded, sorted by key.
func (c clone) wantLast(want ...string) {
	c.t.Helper()
	show := func(v *valuehistory.Value) string {
		if v == nil {
			return "unset"
		}
		return phrase.JSON(v.Value)
	}
	var got []string
	for _, e := range c.report("").Entries {
		for _, change := range e.Changes {
			if !change.Superseded {
				got = append(got, fmt.Sprintf("%s %s>%s %s %s", change.Path, show(change.Before), show(change.After), e.Cause, change.By))
			}
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		c.t.Errorf("the last changes differ (-want +got):\n%s", diff)
	}
}

func TestAcrossARollback(t *testing.T) {
	c := moved(t, "{a: 1, b: 1, c: 1, d: 1}", "raw: 1")
	c.commit("apl-controller", c.console("ann@example.test", settings, "spec: {a: 2}"), managed, "{a: 2, b: 1, c: 1, d: 1}")
	c.commit("apl-controller", "Take\n\nWritten by kubectl apl collect.\n\n* shop/api: submitted by eve\n* shop/web: submitted by sam",
		custom, "{raw: 1, b: 2}")
	c.commit("Pat", "Pin c", custom, "{raw: 1, b: 2, c: 1}")
	c.commit("apl-controller", "Update what an override hides", managed, "{a: 2, b: 1, c: 3, d: 1}")
	c.wantLast("a 1>2 platform ann@example.test", "b 1>2 submission sam", "c 1>1 edit Pat", "d unset>1 move Mia", "raw unset>1 move Mia")

	c.commit("Rob", rollback, application, "")
	c.commit("Rob", rollback, managed, "", custom, "")
	c.console("dan", settings, "spec: {a: 2, d: 4}")
	c.commit("Max", move, managed, "{a: 2, b: 1, c: 3, d: 4, e: 5}", custom, "raw: 1", application, chartAt("v1"))
	c.wantLast("a 1>2 platform ann@example.test", "b 2>1 rollback Rob", "c 1>3 rollback Rob", "d 1>4 move dan", "e unset>5 move Max", "raw unset>1 move Mia")
}

func TestConsoleUserIsNotGuessed(t *testing.T) {
	c := clone{gittest.New(t), t}
	beforeMove := c.console("old", "env/settings/cluster.yaml", "a: 1")
	c.commit("Mia", move, managed, "{}", custom, "{}")
	c.commit("apl-controller", beforeMove, managed, "{a: 1}")
	c.console("ann", settings, "spec: {b: 2}")
	ofOtherApp := c.console("bob", "env/apps/api.yaml", "spec: {b: 3}")
	c.commit("apl-controller", ofOtherApp, managed, "{a: 1, b: 2, c: 3}")
	c.commit("apl-controller", ofOtherApp, managed, "{a: 1, b: 2, c: 3, d: 4}")
	c.wantLast("a unset>1 platform apl-controller", "b unset>2 platform ann", "c unset>3 platform apl-controller", "d unset>4 platform apl-controller")
}

func TestMerge(t *testing.T) {
	c := moved(t, "m: 1", "{a: 1, b: 1, c: 1}")
	c.Git(t, "checkout", "-qb", "side")
	c.commit("Sid", "Side", custom, "{a: 2, b: 2, c: 2}")
	c.Git(t, "checkout", "-q", "main")
	c.commit("May", "Main", custom, "{a: 1, b: 3, c: 3}", managed, "m: 2")
	c.Git(t, "merge", "-q", "--no-commit", "-s", "ours", "side")
	c.commit("Meg", "Merge", custom, "{a: 2, b: 3, c: 4}")
	c.wantLast("a 1>2 edit Sid", "b 1>3 edit May", "c 3>4 edit Meg", "m 1>2 edit May")
}

func TestAMergeThatDiscardsAChangeIsItsAuthor(t *testing.T) {
	for name, tc := range map[string]struct{ reason, file, text, into, from string }{
		"Unrelated":  {reason: "git log hides this merge, and the commit that it discards", file: "README.md", text: "a", into: "side", from: "main"},
		"SameFile":   {reason: "the side that wins has changed another key", file: custom, text: "{a: 1, b: 2}", into: "side", from: "main"},
		"FirstLoses": {reason: "the order of the parents does not matter", file: custom, text: "{a: 1, b: 2}", into: "main", from: "side"},
	} {
		t.Run(name, func(t *testing.T) {
			c := moved(t, "{}", "a: 1")
			c.Git(t, "checkout", "-qb", "side")
			c.commit("Sid", "Side", tc.file, tc.text)
			c.Git(t, "checkout", "-q", "main")
			c.commit("May", "Main", custom, "{a: 2, c: 3}", application, chartAt("v2"))
			c.Git(t, "checkout", "-q", tc.into)
			c.Git(t, "merge", "-q", "--no-commit", "-s", "ours", tc.from)
			c.Git(t, "checkout", "side", "--", ".")
			c.commit("Meg", "Merge")

			want := []string{"a 2>1 edit Meg", "c 3>unset edit Meg"}
			if tc.file == custom {
				want = slices.Insert(want, 1, "b unset>2 edit Sid")
			}
			c.wantLast(want...)
			merge := c.report("").Entries[0]
			if phrase.JSON(merge.Chart) != `[{"path":"targetRevision","before":{"value":"v2"},"after":{"value":"v1"}}]` {
				t.Errorf("%s: the merge changes the chart by %s", tc.reason, phrase.JSON(merge.Chart))
			}
			c.Git(t, strings.Fields(merge.Undo.String())[1:]...)
			c.Git(t, "diff", "--exit-code", "HEAD", ":/^Main", "--", custom, application)
		})
	}
}

func TestAMergeThatKeepsAllChangesIsNotListed(t *testing.T) {
	c := clone{gittest.New(t), t}
	c.commit("Ida", "Start", "README.md", "a")
	c.Git(t, "branch", "old")
	c.commit("Mia", move, managed, "m: 1", custom, "a: 1", application, chartAt("v1"))
	c.Git(t, "branch", "side")
	c.commit("May", "Main", managed, "m: 2", application, chartAt("v2"))
	c.Git(t, "checkout", "-q", "side")
	c.commit("Sid", "Side", custom, "b: 2")
	c.Git(t, "merge", "-q", "--no-edit", "main")
	c.Git(t, "checkout", "-q", "old")
	c.commit("Ida", "Docs", "README.md", "b")
	c.Git(t, "merge", "-q", "--no-edit", "main")
	c.Git(t, "checkout", "-q", "main")
	c.Git(t, "merge", "-q", "--no-edit", "--no-ff", "side")
	c.Git(t, "merge", "-q", "--no-edit", "old")
	c.wantLast("a 1>unset edit Sid", "b unset>2 edit Sid", "m 1>2 edit May")
	if entries := c.report("").Entries; len(entries) != 3 {
		t.Errorf("want the three plain commits, got %s", phrase.JSON(entries))
	}
}

func TestUndoOfThePlatform(t *testing.T) {
	c := moved(t, "a: 1", "{}")
	c.console("ida", "env/settings/otomi.yaml", "spec: {version: v1}")
	upgrade := c.console("ann", "env/settings/otomi.yaml", "spec: {version: v2}")
	c.commit("apl-controller", upgrade, managed, "a: 2", application, chartAt("v2"))
	whole := c.report("").Entries[0]
	if phrase.JSON(whole.Chart) != `[{"path":"targetRevision","before":{"value":"v1"},"after":{"value":"v2"}}]` {
		t.Errorf("want the new chart; got %s", phrase.JSON(whole))
	}
	if undo := c.report("a").Entries[0].Undo; undo.String() != "kubectl apl values shop/web --set a=1 --write" {
		t.Errorf("one key is undone by %q", undo)
	}
}

// TestAnUpgradeIsCreditedToItsVersion is case RA6: apl-controller names the newest edit of any settings.
func TestAnUpgradeIsCreditedToItsVersion(t *testing.T) {
	const version = "env/settings/otomi.yaml"
	for name, test := range map[string]struct {
		settings string // as Ann leaves them; "" if she changes nothing
	}{
		"she raises the version":        {settings: "spec: {version: v2}"},
		"the version was set elsewhere": {},
	} {
		t.Run(name, func(t *testing.T) {
			c := moved(t, "a: 1", "{}")
			c.console("ida", version, "spec: {version: v1}")
			if test.settings != "" {
				c.console("ann", version, test.settings)
			}
			c.commit("apl-controller", c.console("bob", "env/apps/harbor.yaml", "spec: {enabled: true}"), managed, "a: 2", application, chartAt("v2"))
			entry := c.report("").Entries[0]
			isCredited := entry.Follows[0].SetsVersion && entry.Follows[0].User == "ann"
			if isCredited != (test.settings != "") {
				t.Errorf("got %s", phrase.JSON(entry))
			}
		})
	}
}

// TestAnUpgradeHasNoUndo is case RI2: the earlier operator would read the migrated settings, and delete apps.
func TestAnUpgradeHasNoUndo(t *testing.T) {
	const version = "env/settings/otomi.yaml"
	for name, test := range map[string]struct {
		author     string
		files      []string
		isReverted bool
	}{
		"the controller follows an upgrade":         {author: "apl-controller", files: []string{managed, "a: 2", application, chartAt("v2")}},
		"one commit has the version and the charts": {author: "Pat", files: []string{version, "spec: {version: v2}", application, chartAt("v2")}},
		"a person pins only this chart":             {author: "Pat", files: []string{application, chartAt("v2")}, isReverted: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := moved(t, "a: 1", "{}")
			c.console("ida", version, "spec: {version: v1}")
			c.commit(test.author, "Upgrade", test.files...)
			entry := c.report("").Entries[0]
			warns := strings.Contains(entry.UndoNote, "delete apps with their data")
			if (entry.Undo != "") != test.isReverted || warns == test.isReverted {
				t.Errorf("got %s", phrase.JSON(entry))
			}
		})
	}
}

func TestUndoOfAnOverrideThatRepeatsTheManagedValue(t *testing.T) {
	c := moved(t, "{a: 1, b: 1, c: 1}", "{a: 1, b: 1, c: 2}")
	c.commit("Pat", "Drop two", custom, "a: 1")
	id := c.commit("Pat", "Drop the last", custom, "{}")
	entries := c.report("").Entries
	if want := "git revert " + id[:10]; entries[0].Undo.String() != want {
		t.Errorf("values --set would do nothing, so want %q; got %q", want, entries[0].Undo)
	}
	if e := entries[1]; e.Undo.String() != "kubectl apl values shop/web --set c=2 --write" || !strings.Contains(e.UndoNote, "are not restored") {
		t.Errorf("want only c, and a note on b; got %q, %q", e.Undo, e.UndoNote)
	}
}

func TestUndoStartsFromTheFileOfToday(t *testing.T) {
	const (
		info, debug = `{"name":"LEVEL","value":"info"}`, `{"name":"LEVEL","value":"debug"}`
		proxy       = `{"name":"PROXY"}`
	)
	for name, tc := range map[string]struct {
		before, edit, later, key string
		want                     string
		overwrites               bool
	}{
		"a later item stays": {before: "a: [" + info + "]", edit: "a: [" + debug + "]", later: "a: [" + proxy + "," + debug + "]",
			want: "--set-json 'a=[" + proxy + "," + info + "]'"},
		"a copy of a managed list stays": {before: "{}", edit: "m: [p, q]", later: "m: [p, q, r]", want: `--set-json 'm=["p","r"]'`},
		"a removed item returns":         {before: "a: [p, q]", edit: "a: [q]", later: "a: [q, r]", want: `--set-json 'a=["p","q","r"]'`},
		"a later key of an empty map":    {before: "a: {}", edit: "a: {b: 1}", later: "a: {b: 1, c: 1}", want: "--unset a.b"},
		"the map becomes empty again":    {before: "a: {}", edit: "a: {b: 1, c: 1}", later: "{a: {b: 1, c: 1}, d: 1}", want: "--set-json 'a={}'"},
		"another key of the same commit": {before: "a: {}", edit: "a: {b: 1, c: 1}", later: "{a: {b: 1, c: 1}, d: 1}", key: "a.b", want: "--unset a.b"},
		"it is undone already":           {before: "a: 1", edit: "a: 2", later: "a: 1", want: "--set a=1"},
		"the key has changed again":      {before: "a: 1", edit: "a: 2", later: "a: 3", want: "--set a=1", overwrites: true},
		"the item has changed again":     {before: "a: [p]", edit: "a: [q]", later: "a: [r]", want: `--set-json 'a=["p"]'`, overwrites: true},
		"the list may copy a default":    {before: "{}", edit: "a: [p]", later: "a: [p, q]", want: "--unset a", overwrites: true},
		"an added map has been filled":   {before: "{}", edit: "a: {}", later: "a: {b: 1}", want: "--unset a", overwrites: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := moved(t, "m: [p]", tc.before)
			id := c.commit("Pat", "Edit", custom, tc.edit)
			c.commit("Sam", "Edit again", custom, tc.later)
			c.Git(t, "remote", "add", "origin", "https://git.example.test/values.git")
			c.Git(t, "update-ref", "refs/remotes/origin/main", "HEAD")
			c.Git(t, "branch", "--set-upstream-to", "origin/main")
			entries := c.report(tc.key).Entries
			entry := entries[slices.IndexFunc(entries, func(e valuehistory.Entry) bool { return e.ID == id })]
			want := "kubectl apl values shop/web " + tc.want + " --push"
			if tc.overwrites {
				want = strings.Replace(want, "--push", "--write", 1)
			}
			if entry.Undo.String() != want || strings.Contains(entry.UndoNote, "later changes") != tc.overwrites {
				t.Errorf("got %q, with the note %q; want %q", entry.Undo, entry.UndoNote, want)
			}
		})
	}
}

func TestSecretsOfEarlierCommitsAreMasked(t *testing.T) {
	c := moved(t, "{}", "{note: see warm-kettle-19, env: [{name: LEVEL, value: cold-kettle-20}]}")
	c.commit("Pat", "Use warm-kettle-19", custom, "{db: {password: warm-kettle-19}, env: [{name: DB_PASSWORD, value: cold-kettle-20}]}")
	c.commit("Pat", "Add\n\npassword: hot-kettle-21", custom, "{url: 'redis://:tepid-kettle-22@cache', s: {apiVersion: v1, kind: Secret, stringData: {a: b}}}")
	c.commit("Pat", "Edit", custom, "{s: {apiVersion: v1, kind: Secret, stringData: {a: icy-kettle-23}}}")
	c.commit("Pat", "Clean up", custom, "{}")
	for _, key := range []string{"", "note", "db", "env[0].value", "url", "s.stringData.a"} {
		if text := phrase.JSON(c.report(key)); strings.Contains(text, "kettle") || !strings.Contains(text, "***") {
			t.Errorf("--path %q: want masks and no secret in %s", key, text)
		}
	}
}

func TestGapsAreNamed(t *testing.T) {
	c := moved(t, "m: 1", "a: 1")
	c.commit("Pat", "Break", custom, "a: [")
	c.commit("Fay", "Repair", custom, "\ufeffa: 2\r")
	c.wantLast("a 1>2 edit Fay", "m unset>1 move Mia")
	if broken := c.report("a").Entries[1]; len(broken.Changes) > 0 || !strings.Contains(fmt.Sprint(broken.Unreadable), custom+":1") {
		t.Errorf("the broken commit is %+v", broken)
	}
	shallow := t.TempDir()
	c.Git(t, "clone", "-q", "--depth=1", "file://"+c.Dir, shallow)
	c.Dir = shallow
	c.wantLast("a unset>2 unknown ", "m unset>1 unknown ")
}

func TestAnItemKeepsItsAuthor(t *testing.T) {
	c := moved(t, "args: [a]", "{}")
	c.commit("Pat", "Append", managed, "args: [a, b]")
	entries := c.report("args[0]").Entries
	if len(entries) != 1 || entries[0].Author != "Mia" || entries[0].Changes[0].Superseded {
		t.Errorf("want only the move, got %s", phrase.JSON(entries))
	}
}

func TestARollbackRestoresARawValue(t *testing.T) {
	c := moved(t, "{}", "raw: 1")
	c.commit("Pat", "Override", custom, "raw: 2")
	c.commit("Rob", rollback, managed, "", custom, "", application, "")
	c.commit("Max", move, managed, "{}", custom, "raw: 1", application, chartAt("v1"))
	c.wantLast("raw 2>1 rollback Rob")
}
