package move_test

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func raw(text string) string { return "spec: {_rawValues: " + text + "}\n" }

func TestRawValues(t *testing.T) {
	part.LeaveToGate(t)
	// console commits raw values, and operator writes spec.source.
	console := func(s *site, text string) { s.commit(webSettings, raw(text)) }
	operator := func(s *site, text string) { s.apps["web"].values = text }
	for name, test := range map[string]func(s *site){
		"a change takes effect with the operator's write, and so does a second": func(s *site) {
			console(s, "{a: 2, b: 1}")
			s.round("same")
			s.wantValues(customFile, "{a: 1, b: 1}")
			operator(s, "{a: 2, b: 1, c: 1}")
			if files := appOf(s.round("update"), "web").Files; len(files) != 2 {
				s.Errorf("the commit has %v", files)
			}
			s.wantValues(customFile, "{b: 1}")
			console(s, "{a: 3, b: 1}")
			operator(s, "{a: 3, b: 1, c: 1}")
			s.round("update")
			s.wantValues(managedFile, "{a: 3, b: 1, c: 1}")
		},
		"the settings run ahead of a commit of both files": func(s *site) {
			console(s, "{a: 2, b: 1}")
			console(s, "{a: 2}")
			operator(s, "{a: 2, b: 1, c: 1}")
			s.round("update")
			s.wantValues(customFile, "{b: 1}")
			operator(s, "{a: 2, c: 1}")
			s.round("update")
			s.wantValues(customFile, "{}")
		},
		"the command lets a change and a removal take effect": func(s *site) {
			console(s, "{a: 2}")
			operator(s, "{a: 2, c: 1}")
			s.run(move.ReconcileRequest{Push: true})
			s.wantValues(customFile, "{}")
			s.round("same")
		},
		"a removal that reaches the clone after the operator's write is completed": func(s *site) {
			operator(s, "{b: 1, c: 1}")
			s.round("update custom-hides-update")
			console(s, "{b: 1}")
			s.round("update")
			s.wantValues(customFile, "{b: 1}")
			s.round("same")
		},
		"a kept copy stays": func(s *site) {
			s.commit(path.Join(path.Dir(customFile), "overrides.yaml"), "{version: 1, keep: {a: 'sha256:6b86b273ff34'}}\n")
			console(s, "{b: 1}")
			operator(s, "{b: 1, c: 1}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 1, b: 1}")
		},
		"where both were edited, custom wins": func(s *site) {
			s.edit(customFile, "a: 1", "a: 7")
			console(s, "{a: 2, b: 2}")
			operator(s, "{a: 2, b: 2, c: 1}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 7}")
		},
		"an override that equals the platform's old value stays": func(s *site) {
			s.edit(customFile, "a: 1", "a: 1\nc: 1")
			console(s, "{a: 1, b: 1, c: 2}")
			operator(s, "{a: 1, b: 1, c: 2}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 1, b: 1, c: 1}")
		},
		"an override that a person has put back stays": func(s *site) {
			console(s, "{a: 2, b: 1}")
			operator(s, "{a: 2, b: 1, c: 1}")
			s.round("update")
			s.edit(customFile, "b: 1", "a: 1\nb: 1")
			s.round("same custom-hides-update")
		},
		"copies stay while the settings have them": func(s *site) {
			operator(s, "{b: 1, c: 1}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 1, b: 1}")
		},
		"copies outlive env/apps": func(s *site) {
			s.commit(webSettings, gitserver.Delete)
			operator(s, "{c: 1}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 1, b: 1}")
		},
		"flow style follows": func(s *site) {
			s.commit(customFile, "{a: 1, b: 1}\n")
			console(s, "{a: 2, b: 1}")
			operator(s, "{a: 2, b: 1, c: 1}")
			s.round("update")
			s.wantValues(customFile, "{b: 1}")
		},
		"an anchor is reported": func(s *site) {
			s.commit(customFile, "a: &one 1\nb: *one\n")
			console(s, "{a: 2, b: 1}")
			operator(s, "{a: 2, b: 1, c: 1}")
			s.round("update custom-hides-update")
			s.wantValues(customFile, "{a: 1, b: 1}")
		},
		"a link is reported": func(s *site) {
			s.commit("shared.yaml", "a: 1\nb: 1\n")
			s.commit(customFile, gitserver.Symlink+"../../../../shared.yaml")
			console(s, "{a: 2, b: 1}")
			operator(s, "{a: 2, b: 1, c: 1}")
			s.round("update custom-hides-update")
			s.wantValues("shared.yaml", "{a: 1, b: 1}")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(newSite(t, files{webSettings: raw("{a: 1, b: 1}")}, files{"web": "a: 1\nb: 1\nc: 1"}))
		})
	}
}

func TestUpdateIsCheckedAgainstTheNewChart(t *testing.T) {
	for name, tc := range map[string]struct{ custom, managed, revision, want string }{
		"the custom values fit":              {"replicas: 5", "a: 2", "v2.0.0", "update"},
		"they fail the new chart":            {"replicas: 7", "a: 2", "v2.0.0", "blocked values-schema"},
		"the platform's values fail":         {"replicas: 5", "workers: 7", "v2.0.0", "blocked values-schema"},
		"that excuses no other failure":      {"replicas: 7", "workers: 7", "v2.0.0", "blocked values-schema"},
		"the app fails already":              {"port: http", "a: 2", "v2.0.0", "update values-schema"},
		"the chart cannot be fetched":        {"replicas: 7", "a: 2", "v3.0.0", "blocked objects-unchecked"},
		"without custom values, no chart":    {"# none", "a: 2", "v3.0.0", "update objects-unchecked"},
		"a secret is held before any schema": {"replicas: 5", "auth: {password: warm-kettle-19}", "v2.0.0", "blocked secret-named-key"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
			s.commit(customFile, tc.custom+"\n")
			before := s.server.Files(t)
			s.apps["web"].values, s.apps["web"].revision, s.apps["db"].revision = tc.managed, tc.revision, tc.revision
			result := s.round(tc.want)
			web, after := appOf(result, "web"), s.server.Files(t)
			held := web.Action == reconcile.Blocked
			if appOf(result, "db").Action != reconcile.Update || result.Pushed == nil {
				t.Errorf("the neighbour did not go on: %+v", result)
			}
			if (before[webFile] == after[webFile]) != held || (before[managedFile] == after[managedFile]) != held {
				t.Errorf("held is %t, but the files are\n%s%s", held, after[webFile], after[managedFile])
			}
			for _, f := range web.Findings {
				if f.Message == "" || f.Next == "" || strings.Contains(fmt.Sprint(f, result.Message), "warm-kettle") {
					t.Errorf("want a cause and a fix, and no value: %+v", f)
				}
				if f.Severity == finding.Info { // A commit message has no notes.
					continue
				}
				if want := map[bool]string{true: "Held back: shop/web", false: "warning (" + f.Rule + ")"}[held]; !strings.Contains(result.Message, want) {
					t.Errorf("the message lacks %q:\n%s", want, result.Message)
				}
			}
		})
	}
}

func TestSubjects(t *testing.T) {
	t.Parallel()
	all := []string{"web", "db", "cache", "sealed-secrets", "queue"}
	apps := files{}
	for _, name := range all {
		apps[name] = "a: 1"
	}
	s := newSite(t, nil, apps)
	set := func(text, revision string, names ...string) func() {
		return func() {
			for _, name := range names {
				s.apps[name].values, s.apps[name].revision = text, revision
			}
		}
	}
	check := func(want string, changes ...func()) {
		t.Helper()
		set("a: 1", "v1.0.0", all...)()
		for _, change := range changes {
			change()
		}
		request := s.request()
		request.DryRun = true
		if got, _, _ := strings.Cut(s.run(request).Message, "\n"); got != want+" [ci skip]" || len(got) > 72 {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	check("Upgrade 5 apps to v6.2.0", set("a: 2", "v6.2.0", all...))
	check("Upgrade web to v6.2.0", set("a: 1", "refs/tags/v6.2.0", "web"))
	check("Downgrade web to v0.9.0", set("a: 1", "v0.9.0", "web"))
	check("Switch db, web to main", set("a: 1", "main", "web", "db"))
	check("Upgrade db, web", set("a: 1", "v2.0.0", "web"), set("a: 1", "v3.0.0", "db"))
	check("Update sealed-secrets: resources.limits.memory", set("{a: 1, resources: {limits: {memory: 1Gi}}}", "v1.0.0", "sealed-secrets"))
	check("Update 5 apps: a", set("a: 2", "v1.0.0", all...))
	check("Update db, web", set("a: 2", "v1.0.0", "web"), set("{a: 1, b: 1}", "v1.0.0", "db"))
	check("Update web: a, b, c and more", set("{b: 1, c: 1, d: 1}", "v1.0.0", "web"))
	check("Update web", set("{a: 1, "+strings.Repeat("long", 20)+": 1}", "v1.0.0", "web"))
	s.commit(webSettings, "spec: {enabled: false}\n")
	check("Remove web")
	check("Upgrade db to v2.0.0; update queue: a; remove web", set("a: 1", "v2.0.0", "db"), set("a: 2", "v1.0.0", "queue"))
}

func TestMessageBody(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
	cause := s.server.Commit(t, "Thank @ann, fixes #12\x1b[2J", files{"env/teams/dev/settings.yaml": "spec: {}\n"})
	s.commit("env/values/shop/db/values.custom.yaml", "# ours\n")
	s.apps["db"].revision, s.apps["db"].values = "v2.0.0", "{a: 1, b: 1, c: 1, d: 1, e: 1, f: 1, g: 1, h: 1, i: 1, j: 1, k: 1, l: 1}"
	s.apps["web"].values = `{a: a-private-value, "x\n\nSigned-off-by: @eve": 1}`
	result := s.round("update")
	author := s.server.Git(t, "log", "-1", "--format=%an", cause)
	want := "Upgrade db to v2.0.0; update web: a and more [ci skip]\n\n* shop/db: upgrade from v1.0.0 to v2.0.0\n" +
		"  - b\n  - c\n  - d\n  - e\n  - f\n  - g\n  - h\n  - i\n  - j\n  - k\n  - and more keys\n" +
		"* shop/web: update\n  - a\n  - [\"x\\n\\nSigned-off-by: @\u200beve\"]\n\n" +
		"Follows settings commit " + cause + "\n  by " + author + ": \"Thank @\u200bann, fixes #\u200b12\\x1b[2J\"\n"
	if diff := cmp.Diff(want, result.Message); diff != "" {
		t.Error(diff)
	}
	if got := s.server.Git(t, "log", "-1", "--format=%B%(trailers)", "main"); got != result.Message {
		t.Errorf("git has another message, or finds a trailer:\n%s", got)
	}

	s.server.Commit(t, "Use https://ann:warm-kettle-19@git.example.test", files{webSettings: "spec: {}\n"})
	s.commit(".apl.yaml", "# no exceptions\n")
	s.edit(managedFile, "a: a-private-value", `"https://ann:cold-kettle-20@git.example.test": 1, a: 1`)
	if message := s.round("update managed-edited").Message; strings.Contains(message, "kettle") {
		t.Errorf("a secret is in the message:\n%s", message)
	}
}

func TestMessageSkipsTheOperatorsCommits(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1"})
	cause := s.server.Commit(t, "Drop a raw value", files{webSettings: "spec: {}\n"})
	for _, tidied := range []string{"spec: {a: 1}\n", "spec: {a: 2}\n"} {
		s.server.Commit(t, "updated values [ci skip]", files{webSettings: tidied})
	}
	s.apps["web"].values = "a: 2"
	if message := s.round("update").Message; !strings.Contains(message, "Follows settings commit "+cause) {
		t.Errorf("the message does not name %s:\n%s", cause, message)
	}
}

func TestOtherFields(t *testing.T) {
	const ignore = "ignoreDifferences: [{kind: Service, jsonPointers: [/spec]}]"
	for name, tc := range map[string]struct {
		live     applied
		observed *applied
		want     string
		spec     string // the fields that change in the file
	}{
		"scalars":                  {live: applied{spec: "project: platform, revisionHistoryLimit: 0"}, want: "update", spec: "project: platform, revisionHistoryLimit: 0"},
		"a new list":               {live: applied{spec: ignore}, want: "update", spec: ignore},
		"a shorter list":           {live: applied{spec: "syncPolicy: {syncOptions: [A=b]}"}, want: "update", spec: "syncPolicy: {syncOptions: [A=b]}"},
		"false":                    {live: applied{spec: "syncPolicy: {automated: {prune: false}}"}, want: "update", spec: "syncPolicy: {automated: {prune: false}}"},
		"defaults are no change":   {live: applied{spec: "ignoreDifferences: [], syncPolicy: {automated: {selfHeal: false}}"}, want: "same"},
		"another manager's field":  {live: applied{spec: "project: mine", notOwned: "project"}, want: "same"},
		"a destination":            {live: applied{spec: `destination: {server: "https://other.example.test"}`}, want: "same destination-differs"},
		"a secret":                 {live: applied{spec: "syncPolicy: {managedNamespaceMetadata: {annotations: {password: warm-kettle-19}}}"}, want: "blocked secret-named-key"},
		"reverted by the root app": {live: applied{notOwned: "project"}, observed: &applied{uid: "1", spec: "project: platform"}, want: "update", spec: "project: platform"},
		"of an earlier object":     {live: applied{notOwned: "project"}, observed: &applied{uid: "0", spec: "project: platform"}, want: "same"},
		"written again since":      {observed: &applied{uid: "1", spec: "project: platform"}, want: "same"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": "a: 1"})
			s.edit(webFile, "  syncPolicy:\n", "  syncPolicy:\n    # our own\n    retry: {limit: 3}\n")
			want := values.Merge(s.decode(s.server.File(t, webFile)), s.decode("spec: {"+tc.spec+"}"))
			s.apps["web"].spec, s.apps["web"].notOwned = tc.live.spec, tc.live.notOwned
			if tc.observed != nil {
				s.deps.Observed = func(string) *argocd.Application { return s.application("web", *tc.observed) }
			}
			s.round(tc.want)
			if got := s.server.File(t, webFile); !values.Equal(s.decode(got), want) || !strings.Contains(got, "# our own") {
				t.Errorf("the file is\n%s", got)
			}
			if result := s.run(move.ReconcileRequest{Options: reconcile.Options{KeepGoing: true}}); result.Status != move.Unchanged {
				t.Errorf("a second run is %s", result.Status)
			}
		})
	}
}

func TestCommandFollowsOtherFields(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1"})
	s.apps["web"].spec = "project: platform"
	s.run(move.ReconcileRequest{NoCommit: true})
	result, err := move.Reconcile(t.Context(), s.deps, move.ReconcileRequest{Push: true})
	if got := s.server.File(t, webFile); err != nil || !strings.Contains(got, "project: platform") {
		t.Errorf("%v, %s: the file is\n%s", err, result.Status, got)
	}
}

func TestUnattendedOutcomes(t *testing.T) {
	const disabled = "spec: {enabled: false}\n"
	for name, tc := range map[string]struct {
		change  func(s *site)
		want    string
		hasFile bool
	}{
		"disabled": {func(s *site) { s.commit(webSettings, disabled) }, "remove application-removed", false},
		"disabled, but unprotected": {func(s *site) {
			s.edit(webFile, "Prune=false,", "")
			s.commit(webSettings, disabled)
		}, "blocked application-removed", true},
		"enabled again before the operator's round": {func(s *site) {
			s.commit(webSettings, disabled)
			s.round("remove application-removed")
			s.round("")
			s.commit(webSettings, "spec: {enabled: true}\n")
		}, "add", true},
		"a rollback has begun":     {func(s *site) { s.commit(webFile, gitserver.Delete) }, "skipped app-not-in-git", false},
		"deleted from the cluster": {func(s *site) { delete(s.apps, "web") }, "skipped", true},
		"still inline": {func(s *site) {
			s.commit(webFile, gitserver.Delete)
			s.apps["web"].moved = false
		}, "skipped app-not-in-git", false},
		"another chart repository": {func(s *site) {
			s.apps["web"].repo, s.apps["web"].values = "https://git.example.test/other.git", "a: 2"
		}, "skipped chart-repo-differs", true},
		"another values branch": {func(s *site) { s.edit(webFile, "targetRevision: main", "targetRevision: next") }, "same", true},
		"paused":                {func(s *site) { s.paused, s.apps["web"].values = true, "a: 2" }, "skipped", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
			tc.change(s)
			s.apps["db"].values = "a: 2"
			if result := s.round(tc.want); (appOf(result, "db").Action == reconcile.Update) == s.paused || result.OperatorStopped != s.paused {
				t.Errorf("the neighbour is %+v", appOf(result, "db"))
			}
			if _, found := s.server.Files(t)[webFile]; found != tc.hasFile {
				t.Errorf("the Application file exists: %t", found)
			}
			s.wantValues(managedFile, "a: 1")
		})
	}
}

// BenchmarkUnattendedUpgrade changes every app's chart, a raw value of each, and so all three files.
func BenchmarkUnattendedUpgrade(b *testing.B) {
	for _, count := range []int{100, 1000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			settings, apps := files{}, files{}
			for i := range count {
				settings[fmt.Sprintf("env/apps/app%d.yaml", i)], apps[fmt.Sprint("app", i)] = raw("{a: 1, b: 1}"), "a: 1\nb: 1"
			}
			s := newSite(b, settings, apps)
			for name, a := range s.apps {
				settings["env/apps/"+name+".yaml"], a.values, a.revision = raw("{a: 2, b: 1}"), "a: 2\nb: 1", "v2.0.0"
			}
			s.server.Commit(b, "Change all", settings)
			request := s.request()
			request.Push = false // the next sync drops the commit
			for b.Loop() {
				if result := s.run(request); result.Files != 3*count {
					b.Fatalf("%d files", result.Files)
				}
			}
		})
	}
}
