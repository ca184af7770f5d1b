package rendered_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

type files = previewtest.Files

const removed = previewtest.Removed

var (
	app       = previewtest.App
	chart     = previewtest.Chart
	configMap = previewtest.ConfigMap
	join      = previewtest.Join
)

// outcome is what a comparison has found. Before and After say why a side has no objects, as verdict does.
type outcome struct {
	Before, After   string
	Differences     []string
	RandomFields    int
	LeavesOutSource bool
}

// verdict returns "failed: " or "not compared: " with the first clause of an error, or "" for nil.
func verdict(err error) string {
	if err == nil {
		return ""
	}
	clause := err.Error()
	for _, separator := range []string{": ", "; "} {
		clause, _, _ = strings.Cut(clause, separator)
	}
	if graph.IsSkipped(err) {
		return "not compared: " + clause
	}
	return "failed: " + clause
}

// fields lists differences as in "changed web data.size".
func fields(differences []manifest.Difference) (list []string) {
	for _, d := range differences {
		field := string(d.Change) + " " + d.Object.Name
		if len(d.Path) > 0 {
			field += " " + d.Path.String()
		}
		list = append(list, field)
	}
	return list
}

func checkOutcome(t *testing.T, want outcome, c *rendered.Comparison) {
	t.Helper()
	got := outcome{verdict(c.Before.Failed), verdict(c.After.Failed), fields(c.Differences), c.RandomFields, c.LeavesOutSource}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s\nbefore: %v\nafter: %v", diff, c.Before.Failed, c.After.Failed)
	}
}

// web returns the Application or set of that name.
func web(t *testing.T, repo *source.Repo) *graph.Pair {
	t.Helper()
	return previewtest.Pair(t, previewtest.Pairs(t, previewtest.Graph(repo, graph.Options{})), "web")
}

func open(t *testing.T, base, change files) *source.Repo {
	t.Helper()
	return previewtest.Open(t, source.Options{}, base, change)
}

// compareCase is a change, and what it does to the app web.
type compareCase struct {
	base, change files
	want         outcome
}

func testCompare(t *testing.T, cases map[string]compareCase) {
	for scenario, tc := range cases {
		t.Run(scenario, func(t *testing.T) {
			checkOutcome(t, tc.want, rendered.Compare(t.Context(), web(t, open(t, tc.base, tc.change))))
		})
	}
}

// appOf returns the Application web with several sources. Each is a list of fields in flow style.
func appOf(sources ...string) string {
	head, _, _ := strings.Cut(app("web", ""), "  source:")
	return head + "  sources: [{" + strings.Join(sources, "}, {") + "}]\n"
}

const here = `repoURL: "` + previewtest.URL + `", `

func TestCompare(t *testing.T) {
	folder := files{"app.yaml": app("web", "path: web"), "web/map.yaml": configMap("web", "1")}
	edit := files{"web/map.yaml": configMap("web", "2")}
	edited := []string{"changed web data.size"}
	numbered := strings.Replace(configMap("old", "1"), `"old"`, "old, annotations: {wave: 1}", 1)
	remote := func(version string) string {
		return `repoURL: "https://charts.example.test", chart: db, targetRevision: ` + version
	}
	const unavailable = `not compared: chart "db" of https://charts.example.test at `
	testCompare(t, map[string]compareCase{
		"an edited field": {folder, edit, outcome{Differences: edited}},
		"a comment":       {folder, files{"web/map.yaml": "# Text.\n" + configMap("web", "1")}, outcome{}},
		"a new app":       {nil, folder, outcome{Differences: []string{"added web"}}},
		"a removed app":   {folder, files{"app.yaml": removed}, outcome{Differences: []string{"removed web"}}},
		"a side that fails loses no objects": {
			folder, files{"web/map.yaml": removed}, outcome{After: `failed: the repo has no folder "web"`},
		},
		"a mended app has no known differences": {
			files{"app.yaml": folder["app.yaml"]}, edit, outcome{Before: `failed: the repo has no folder "web"`},
		},
		"a destination that loses its cluster": {
			folder, files{"app.yaml": strings.Replace(folder["app.yaml"], "name: in-cluster, ", "", 1)},
			outcome{After: "failed: spec.destination has neither a name nor a server"},
		},
		"a destination that never had a cluster": {
			join(folder, files{"app.yaml": strings.Replace(folder["app.yaml"], "name: in-cluster, ", "", 1)}), edit, outcome{Differences: edited},
		},
		"a new annotation that is no string": {folder, files{"web/old.yaml": numbered}, outcome{After: "failed: ConfigMap old"}},
		"a chart without templates proves nothing": {
			join(chart("web", "size: 1", removed), files{"app.yaml": folder["app.yaml"]}), files{"web/values.yaml": "size: 2"},
			outcome{After: "not compared: with the values in git, the chart renders no objects either before or after the change"},
		},
		"a chart whose templates render nothing": {
			join(chart("web", "size: 1", "# Off."), files{"app.yaml": folder["app.yaml"]}), files{"web/values.yaml": "size: 2"}, outcome{},
		},
		"an unchanged source that is not available is left out": {
			join(folder, files{"app.yaml": appOf(here+"path: web", remote("1.0.0"))}), edit,
			outcome{Differences: edited, LeavesOutSource: true},
		},
		"a changed source that is not available is not left out": {
			join(folder, files{"app.yaml": appOf(here+"path: web", remote("1.0.0"))}), files{"app.yaml": appOf(here+"path: web", remote("2.0.0"))},
			outcome{Before: unavailable + "1.0.0 is not available", After: unavailable + "2.0.0 is not available"},
		},
		"the only source is never left out": {
			files{"app.yaml": appOf(remote("1.0.0"))}, nil,
			outcome{Before: unavailable + "1.0.0 is not available", After: unavailable + "1.0.0 is not available"},
		},
	})
}

func TestCompareRandomOutput(t *testing.T) {
	sized := func(size string) files {
		return join(chart("web", "user: ann", configMap("web", size)), files{"app.yaml": app("web", "path: web")})
	}
	edited := []string{"changed web data.size"}
	testCompare(t, map[string]compareCase{
		"a random value is only counted": {sized("{{ randAlpha 8 }}"), files{"web/values.yaml": "user: bob"}, outcome{RandomFields: 1}},
		"a login with a random salt changes with its user": {
			sized("{{ htpasswd .Values.user `word` }}"), files{"web/values.yaml": "user: bob"}, outcome{Differences: edited, RandomFields: 1},
		},
		// One of the next two equals the value of the first seed.
		"a random value becomes 0": {sized("{{ randInt 0 2 }}"), sized("0"), outcome{Differences: edited}},
		"a random value becomes 1": {sized("{{ randInt 0 2 }}"), sized("1"), outcome{Differences: edited}},
	})
}

func TestCompareDoubts(t *testing.T) {
	const missing = `failed: the repo has no folder "web"`
	owned := chart("apps", "", app("web", "path: web"))
	passedOver := files{
		"root.yaml": app("root", "path: apps"), "apps/map.yaml": configMap("apps", "1"),
		"apps/disabled/web.yaml": app("web", "path: web"), "web/map.yaml": configMap("web", "1"),
	}
	testCompare(t, map[string]compareCase{
		"a known app that fails on both sides": {files{"app.yaml": app("web", "path: web")}, nil, outcome{Before: missing, After: missing}},
		"the app of an assumed owner that fails on both sides": {
			owned, nil, outcome{Before: missing, After: "not compared: the app fails before and after the change, with the spec from its assumed parent app"},
		},
		"the app of an assumed owner that the change breaks": {
			join(owned, files{"web/map.yaml": configMap("web", "1")}), files{"web/map.yaml": removed}, outcome{After: missing},
		},
		"an app that a known app passes over does not fail": {
			passedOver, files{"web/map.yaml": removed}, outcome{After: "not compared: the app may be unused, and cannot be rendered"},
		},
		"a set that selects none of the assumed clusters": {
			nil, files{"set.yaml": clusterSet("web", "{selector: {matchLabels: {env: prod}}}", "web-app", "web")},
			outcome{After: "not compared: the ApplicationSet generates no app, possibly because its clusters are not defined in git"},
		},
		"an app whose folder is named after the assumed cluster": {
			nil, files{"set.yaml": clusterSet("fleet", "{}", "web", "clusters/{{name}}")},
			outcome{After: "not compared: the app fails to render for the local cluster, which is the only cluster that the preview knows"},
		},
		"an app of a set that fails for every cluster": {
			nil, files{"set.yaml": clusterSet("fleet", "{}", "web", "web")}, outcome{After: missing},
		},
	})
}

// clusterSet returns an ApplicationSet with a cluster generator, whose apps deploy a folder.
func clusterSet(name, generator, appName, folder string) string {
	return `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: ` + name + `}
spec:
  generators: [{clusters: ` + generator + `}]
  template:
    metadata: {name: ` + appName + `}
    spec: {project: default, destination: {server: "{{server}}", namespace: shop}, source: {` + here + `path: "` + folder + `"}}
`
}

// A folder of --charts has one revision of a chart, so both sides would render alike.
func TestCompareRevisionsInAFolderOfCharts(t *testing.T) {
	charts := gittest.Repo{Dir: t.TempDir()}
	for name, text := range chart("db", "", configMap("db", "1")) {
		charts.Write(t, name, text)
	}
	at := func(revision string) files {
		return files{"app.yaml": appOf(`repoURL: "https://git.example.test/charts", path: db, targetRevision: ` + revision)}
	}
	repo := previewtest.Open(t, source.Options{Charts: charts.Dir}, at("v1"), at("v2"))
	want := outcome{After: "not compared: the revision changes, and --charts is not a clone that has both revisions"}
	checkOutcome(t, want, rendered.Compare(t.Context(), web(t, repo)))
}

// The base is a commit of both branches, so the change may be for either of them.
func TestCompareAMoveToAnotherBranch(t *testing.T) {
	clone := gittest.New(t)
	clone.Commit(t, files{"app.yaml": app("web", "path: web, targetRevision: main"), "web/map.yaml": configMap("web", "1")})
	clone.Git(t, "branch", "next")
	clone.Write(t, "app.yaml", app("web", "path: web, targetRevision: next"))
	repo, err := source.Open(t.Context(), source.Options{Dir: clone.Dir, Base: source.Head})
	fixture.Check(t, err)
	defer repo.Close()
	repo.Alias(previewtest.URL)
	checkOutcome(t, outcome{After: "not compared: it moves to another branch of this repo"}, rendered.Compare(t.Context(), web(t, repo)))
}

func TestAsNewLeavesOutTheCRDsOfAChart(t *testing.T) {
	const crd = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: monitors.example.test}\n"
	base := join(chart("web", "", configMap("web", "1")), files{"app.yaml": app("web", "path: web"), "web/crds/monitor.yaml": crd})
	checkOutcome(t, outcome{Differences: []string{"added web"}}, rendered.AsNew(t.Context(), web(t, open(t, base, nil)), false))
}

func TestPairCharts(t *testing.T) {
	charts := join(chart("a", "", configMap("a", "1")), chart("b", "", configMap("b", "1")), chart("c", "", configMap("c", "1")))
	using := func(names string) files {
		var sources []string
		for name := range strings.FieldsSeq(names) {
			sources = append(sources, here+"path: "+name)
		}
		return files{"app.yaml": appOf(sources...)}
	}
	for scenario, tc := range map[string]struct {
		before, after string
		want          []string
	}{
		"charts that swap places go by name":  {"a b", "b a", []string{"b → b", "a → a"}},
		"a replaced chart goes by position":   {"a b", "a c", []string{"a → a", "b → c"}},
		"an added chart has no earlier chart": {"a", "c a", []string{"a → a"}},
		"a removed chart has no later chart":  {"a b", "b", []string{"b → b"}},
	} {
		t.Run(scenario, func(t *testing.T) {
			comparison := rendered.Compare(t.Context(), web(t, open(t, join(charts, using(tc.before)), using(tc.after))))
			var got []string
			comparison.PairCharts(func(before, after *rendered.Release) { got = append(got, before.In.Path+" → "+after.In.Path) })
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
