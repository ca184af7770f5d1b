package compare_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var web = app.ID{Namespace: "web", Release: "web"}

// inRepo is the app as the repo has it; "-" is a file that is missing.
func inRepo(t *testing.T, managed, custom string) inventory.App {
	t.Helper()
	out := inventory.App{ID: web}
	for _, f := range []struct {
		text string
		into **values.Document
	}{{managed, &out.Managed}, {custom, &out.Custom}} {
		if f.text == "-" {
			continue
		}
		doc, err := values.Parse("values.yaml", []byte(f.text))
		if err != nil {
			t.Fatal(err)
		}
		*f.into = doc
	}
	return out
}

// application is an Application with a chart source, and what more holds.
func application(t *testing.T, spec, status map[string]any) *argocd.Application {
	t.Helper()
	spec["destination"] = map[string]any{"namespace": "web"}
	return fixture.ApplicationOf(t, map[string]any{
		"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": map[string]any{"name": "web-web"}, "spec": spec, "status": status,
	})
}

func chartWith(helm map[string]any) map[string]any {
	helm["releaseName"] = "web"
	return map[string]any{"repoURL": "https://git.test/charts", "path": "charts/web", "helm": helm}
}

func inline(t *testing.T, text string) *argocd.Application {
	t.Helper()
	return application(t, map[string]any{"source": chartWith(map[string]any{"values": text})}, nil)
}

func compared(t *testing.T, c compare.Comparer, repo inventory.App, a *argocd.Application) compare.Values {
	t.Helper()
	c.Detector = secret.New()
	got, err := c.Values(t.Context(), repo, a)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func TestValues(t *testing.T) {
	type differences = []compare.Difference
	number := func(text string) json.Number { return json.Number(text) }
	cases := map[string]struct {
		reason                string
		live, managed, custom string
		want                  differences
	}{
		"Same": {
			reason: "what says the same to Helm is no difference, in whatever file and order it stands",
			live:   "a: 0755\nb: yes\nc: {d: 1}\n", managed: "c: {d: 2}\nb: true\n", custom: "a: 493\nc: {d: 1}\n",
		},
		"Introduced": {
			reason: "a key that the repo has and the cluster has not", live: "a: 1\n", managed: "a: 1\nb: {c: {}}\n", custom: "",
			want: differences{{Path: "b", Change: compare.Added, Repo: map[string]any{"c": map[string]any{}}}},
		},
		"Null": {
			reason: "a null is a value: it takes a default of the chart away", live: "a: null\n", managed: "", custom: "b: null\n",
			want: differences{{Path: "a", Change: compare.Removed}, {Path: "b", Change: compare.Added}},
		},
		"Lists": {
			reason: "Helm replaces lists whole, so that they are compared whole",
			live:   "a: [1, 2]\n", managed: "a: [1, 3]\n", custom: "",
			want: differences{{Path: "a", Change: compare.Changed, Live: []any{number("1"), number("2")}, Repo: []any{number("1"), number("3")}}},
		},
		"EmptyMap": {
			reason: "an empty map is not the absence of one", live: "a: {}\n", managed: "a: {b: 1}\n", custom: "",
			want: differences{{Path: "a", Change: compare.Changed, Live: map[string]any{}, Repo: map[string]any{"b": number("1")}}},
		},
		"Secret": {
			reason: "a secret that changes is seen to change, and is not shown",
			live:   "auth: {adminPassword: Zq8-plain-2024, user: ann}\n", managed: "auth: {adminPassword: Zq9-plain-2025, user: bob}\n", custom: "",
			want: differences{
				{Path: "auth.adminPassword", Change: compare.Changed, Live: "*** (before)", Repo: "*** (after)"},
				{Path: "auth.user", Change: compare.Changed, Live: "ann", Repo: "bob"},
			},
		},
		"SecretsSwapped": {
			reason: "two secrets that trade places change both",
			live:   "a: {password: Zq8-plain-2024}\nb: {password: Zq9-plain-2025}\n", managed: "a: {password: Zq9-plain-2025}\nb: {password: Zq8-plain-2024}\n", custom: "",
			want: differences{
				{Path: "a.password", Change: compare.Changed, Live: "*** (before)", Repo: "*** (after)"},
				{Path: "b.password", Change: compare.Changed, Live: "*** (before)", Repo: "*** (after)"},
			},
		},
		"SecretInList": {
			reason: "a secret that stays is the same on both sides, also where its item moves",
			live:   "users: [{name: a, password: Zq8-plain-2024}]\n", managed: "users: [{name: b}, {name: a, password: Zq8-plain-2024}]\n", custom: "",
			want: differences{{Path: "users", Change: compare.Changed,
				Live: []any{map[string]any{"name": "a", "password": "***"}},
				Repo: []any{map[string]any{"name": "b"}, map[string]any{"name": "a", "password": "***"}}}},
		},
		"SecretElsewhere": {
			reason: "what is known to be a secret is hidden where nothing says that it is one",
			live:   "auth: {password: Zq8-plain-2024}\nargs: --key Zq8-plain-2024\n", managed: "auth: {password: Zq8-plain-2024}\nargs: --none\n", custom: "",
			want: differences{{Path: "args", Change: compare.Changed, Live: "*** (before)", Repo: "--none"}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got := compared(t, compare.Comparer{}, inRepo(t, tc.managed, tc.custom), inline(t, tc.live))
			if diff := cmp.Diff(tc.want, got.Differences, cmpopts.IgnoreFields(compare.Difference{}, "At")); diff != "" || len(got.Findings) > 0 {
				t.Errorf("%s (-want +got)\n%s%v", tc.reason, diff, got.Findings)
			}
		})
	}
}

// commits are files by commit and path.
type commits map[string]string

func (c commits) FileAt(_ context.Context, commit, path string) ([]byte, bool, error) {
	if !strings.HasPrefix(commit, "c") {
		return nil, false, gitrepo.ErrNoCommit
	}
	text, found := c[commit+" "+path]
	return []byte(text), found, nil
}

// TestValuesInGit compares apps whose values Argo CD reads from git.
func TestValuesInGit(t *testing.T) {
	files := []any{"$values/" + layout.ManagedFile(web), "$values/" + layout.CustomFile(web)}
	sources := func() []any {
		return []any{map[string]any{"repoURL": "https://git.test/values", "ref": "values"}, chartWith(map[string]any{"valueFiles": files})}
	}
	clone := commits{
		"c1 " + layout.ManagedFile(web): "a: 1\n", "c1 " + layout.CustomFile(web): "",
		"c2 " + layout.ManagedFile(web): "a: 2\n", "c2 " + layout.CustomFile(web): "",
		"c3 " + layout.ManagedFile(web): "a: 2\n",
	}
	synced := func(status, commit string, history ...any) map[string]any {
		return map[string]any{"history": history, "sync": map[string]any{
			"status": status, "revisions": []any{commit, "chart"}, "comparedTo": map[string]any{"sources": sources()}}}
	}
	entry := func(commit string) any {
		return map[string]any{"sources": sources(), "revisions": []any{commit, "chart"}}
	}
	old := map[string]any{"revision": "chart", "source": chartWith(map[string]any{"values": "a: 1\n"})}
	cases := map[string]struct {
		reason  string
		status  map[string]any
		commits compare.Commits
		differs int
		rule    string
	}{
		"Synced":      {"what the cluster was compared with is what it has", synced("Synced", "c2", entry("c1")), clone, 0, ""},
		"OutOfSync":   {"sync names what is to come; history what was applied last", synced("OutOfSync", "c2", entry("c2"), entry("c1")), clone, 1, ""},
		"StillInline": {"the new form was not applied yet, and the old one held its values", synced("OutOfSync", "c2", old), clone, 1, ""},
		"Never":       {"nothing was applied", synced("OutOfSync", "c2"), clone, 0, compare.RuleUnsynced},
		"NoStatus":    {"Argo CD has not looked at it", nil, clone, 0, compare.RuleUnsynced},
		"Behind":      {"the clone lacks the commit, which is not the same as no difference", synced("Synced", "d9"), clone, 0, compare.RuleCommit},
		"NoFile":      {"the commit is of another repo, or lacks a file", synced("Synced", "c3"), clone, 0, compare.RuleCommit},
		"NoClone":     {"the values repo is a plain folder", synced("Synced", "c1"), nil, 0, compare.RuleCommit},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			a := application(t, map[string]any{"sources": sources()}, tc.status)
			got := compared(t, compare.Comparer{Commits: tc.commits}, inRepo(t, "a: 2\n", ""), a)
			rule := ""
			for _, f := range got.Findings {
				rule += f.Rule
			}
			if len(got.Differences) != tc.differs || rule != tc.rule || got.Compared() != (tc.rule == "") {
				t.Errorf("%s: got %+v", tc.reason, got)
			}
		})
	}
}

// TestSource compares how the chart is rendered besides its values.
func TestSource(t *testing.T) {
	files := []any{"$values/" + layout.ManagedFile(web), "$values/" + layout.CustomFile(web)}
	for name, tc := range map[string]struct {
		reason     string
		revision   string
		helm       map[string]any
		path, rule string
	}{
		"Same":       {"where values come from is no difference, nor is what says nothing", "v1", map[string]any{"valueFiles": files, "skipCrds": false}, "", ""},
		"Revision":   {"another revision is another chart", "v2", map[string]any{"valueFiles": files}, "targetRevision", ""},
		"Option":     {"an option decides what is rendered", "v1", map[string]any{"valueFiles": files, "skipCrds": true}, "helm", ""},
		"Parameters": {"they lie over both files, which are not all then", "v1", map[string]any{"valueFiles": files, "parameters": []any{map[string]any{"name": "a", "value": "2"}}}, "", argocd.RuleValueFiles},
		"Turned":     {"managed last wins over custom", "v1", map[string]any{"valueFiles": []any{files[1], files[0]}}, "", argocd.RuleValueFiles},
	} {
		t.Run(name, func(t *testing.T) {
			chart, was := chartWith(tc.helm), chartWith(map[string]any{"values": "a: 1\n"})
			chart["targetRevision"], was["targetRevision"] = tc.revision, "v1"
			repo := inRepo(t, "a: 1\n", "")
			repo.Application = application(t, map[string]any{"sources": []any{chart, map[string]any{"repoURL": "https://git.test/values", "ref": "values"}}}, nil)
			got := compared(t, compare.Comparer{}, repo, application(t, map[string]any{"source": was}, nil))
			path, rule := "", ""
			if got.Source != nil {
				path = got.Source.Differences[0].Path
			}
			for _, f := range got.Findings {
				rule += f.Rule
			}
			if path != tc.path || rule != tc.rule {
				t.Errorf("%s: got %+v", tc.reason, got)
			}
		})
	}
}

// TestValuesUnknown holds that what cannot be compared is never equal.
func TestValuesUnknown(t *testing.T) {
	for name, tc := range map[string]struct {
		managed string
		live    *argocd.Application
		rule    string
	}{
		"NoFile":     {"-", inline(t, ""), check.RuleFileMissing},
		"Unreadable": {"", inline(t, "a: [\n"), "values-parse"},
		"NoValues":   {"", application(t, map[string]any{"source": chartWith(map[string]any{})}, nil), "no-live-values"},
	} {
		t.Run(name, func(t *testing.T) {
			got := compared(t, compare.Comparer{}, inRepo(t, tc.managed, ""), tc.live)
			if got.Compared() || len(got.Findings) != 1 || got.Findings[0].Rule != tc.rule || got.Findings[0].App != "web/web" {
				t.Errorf("got %+v", got)
			}
		})
	}
}
