package drift_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// load writes a chart below a folder and loads it. Without a Chart.yaml it is web-1.0.0.
func load(t *testing.T, files map[string]string) *chart.Chart {
	t.Helper()
	dir := t.TempDir()
	if _, ok := files["Chart.yaml"]; !ok {
		write(t, dir, "Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")
	}
	for name, text := range files {
		write(t, dir, name, text)
	}
	return open(t, dir)
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	file := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, dir string) *chart.Chart {
	t.Helper()
	located, err := chart.NewStore().Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	c, err := located.Load()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// report compares two charts, and looks at the one app that has some values.
func report(t *testing.T, before, after map[string]string, managed, custom string) *drift.Report {
	t.Helper()
	in := drift.Input{Old: drift.Source{Chart: load(t, before), Origin: "old"}, New: drift.Source{Chart: load(t, after), Origin: "new"},
		Schemas: &schema.Cache{}, Secrets: secret.New()}
	in.Apps = []drift.App{{ID: app.ID{Namespace: "shop", Release: "web"}, Managed: drift.File{Path: "managed", Data: []byte(managed)}, Custom: drift.File{Path: "custom", Data: []byte(custom)}}}
	r, err := drift.Compare(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func lines(r *drift.Report) (changes, findings []string) {
	for _, c := range r.Changes {
		mark := " "
		switch {
		case c.Unknown:
			mark = "?"
		case c.Breaking:
			mark = "!"
		}
		changes = append(changes, fmt.Sprintf("%s %s %s: %s", mark, c.Kind, c.Path, c.Text))
	}
	list := r.Findings
	for _, a := range r.Apps {
		list = append(list, a.Findings...)
	}
	for _, f := range list {
		findings = append(findings, fmt.Sprintf("%s %s %s:%d:%d %s: %s; %s", f.Severity, f.Rule, f.File, f.Line, f.Column, f.Path, f.Message, f.Next))
	}
	return changes, findings
}

// merge joins the files of a chart.
func merge(files ...map[string]string) map[string]string {
	out := map[string]string{}
	for _, f := range files {
		maps.Copy(out, f)
	}
	return out
}

const closed = `{"type":"object","additionalProperties":false,"properties":{"replicas":{"type":"integer"},"image":{"properties":{"tag":{"type":"string"}}}%s}}`

func TestCompare(t *testing.T) {
	helmIsQuiet(t)
	crd := func(versions string) string {
		return "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: jobs.shop.test}\nspec: {group: shop.test, scope: Namespaced, names: {plural: jobs, kind: Job}, versions: [" + versions + "]}\n"
	}
	sub := func(version, text string) map[string]string {
		return map[string]string{"Chart.yaml": "apiVersion: v2\nname: web\nversion: " + version + "\ndependencies:\n- {name: db, version: '>=0', condition: db.enabled}\n",
			"charts/db/Chart.yaml": "apiVersion: v2\nname: db\nversion: " + version + "\n", "charts/db/values.yaml": text}
	}
	for name, c := range map[string]struct {
		reason          string
		before, after   map[string]string
		managed, custom string
		verdict         drift.Verdict
		changes         []string
		findings        []string
	}{
		"nothing on both sides": {
			reason: "case I1: no evidence is no proof", verdict: drift.Nothing,
			findings: []string{"error chart-nothing-compared new:0:0 : nothing to compare: neither chart has a schema, defaults or CRDs; check that both charts are correct and complete"},
		},
		"the same": {
			reason: "nothing is other", before: map[string]string{"values.yaml": "a: 1"}, after: map[string]string{"values.yaml": "a: 1.0 # one"}, verdict: drift.Same,
		},
		"Kubernetes": {
			reason: "case I5: a narrower range is told", before: map[string]string{"values.yaml": "a: 1"}, verdict: drift.Compatible,
			after:    map[string]string{"values.yaml": "a: 1", "Chart.yaml": "apiVersion: v2\nname: web\nversion: 2.0.0\nkubeVersion: '>=1.29.0-0'\n"},
			findings: []string{"warning chart-kube-version new:0:0 : the new chart requires Kubernetes >=1.29.0-0 (was any), which excludes up to 1.28; pass --kube-version to check your cluster's version"},
		},
		"CRDs": {
			reason: "case I7: what is served no more breaks, in subcharts too", verdict: drift.Breaking,
			before: map[string]string{"crds/j.yaml": crd("{name: v1beta1, served: true, storage: true}, {name: v1, served: true, storage: false}"), "charts/db/Chart.yaml": "apiVersion: v2\nname: db\nversion: 1.0.0\n",
				"charts/db/crds/d.yaml": strings.ReplaceAll(crd("{name: v1, served: true, storage: true}"), "jobs", "dbs")},
			after: map[string]string{"crds/j.yaml": crd("{name: v1, served: true, storage: true}"), "charts/db/Chart.yaml": "apiVersion: v2\nname: db\nversion: 1.0.0\n"},
			findings: []string{
				"error crd-breaking new:0:0 CustomResourceDefinition.apiextensions.k8s.io dbs.shop.test: web/charts/db/crds/d.yaml was removed from crds/: if pruned, all resources of its kind are deleted with it; protect it from pruning, unless a template or another chart now provides it",
				"error crd-breaking new:0:0 CustomResourceDefinition.apiextensions.k8s.io jobs.shop.test: web/crds/j.yaml: version v1beta1 is no longer served, the storage version changes from v1beta1 to v1; migrate stored resources to a remaining version before upgrading",
			},
		},
		"a null": {
			reason: "case I9: a null that removed a default removes nothing when that has gone", verdict: drift.Compatible,
			before: map[string]string{"values.yaml": "selector: {k8s-app: s, component: s}"}, after: map[string]string{"values.yaml": "selector: {k8s-app: s}"}, custom: "selector:\n  component: null\n",
			changes:  []string{"  went selector.component: removed from the defaults; setting it has no effect"},
			findings: []string{"warning null-without-effect custom:2:3 selector.component: the new chart has no default for null to remove, so .Values.selector.component is now null; remove it"},
		},
		"a null over a null": {
			reason: "Helm 3.19 still removes the key", verdict: drift.Compatible, before: map[string]string{"values.yaml": "a: {b: 1, c: 2}"}, after: map[string]string{"values.yaml": "a: {b: null, c: 2}"}, custom: "a: {b: null}\n",
			changes: []string{"  default a.b: default changed from 1 to null"},
		},
		"another order": {
			reason: "a value that both refuse breaks nothing, whatever the order of the schema's words", verdict: drift.Same,
			before: map[string]string{"values.schema.json": `{"properties":{"a":{"enum":["x","y"]}}}`}, after: map[string]string{"values.schema.json": `{"properties":{"a":{"enum":["y","x"]}}}`}, custom: "a: z\n",
		},
		"another type": {
			reason: "a value of the old kind is told, once, unless a schema says what it takes", verdict: drift.Breaking,
			before: map[string]string{"values.yaml": "env: {A: b}\nport: 80\nsame: 1"}, after: map[string]string{"values.yaml": "env: []\nport: '80'\nsame: 2"}, custom: "env: {C: d, D: e}\nport: 81\nsame: 3\n",
			changes: []string{
				`? retyped env: default changed from {"A":"b"} to [], now a list instead of a map; may break existing values`,
				`? retyped port: default changed from 80 to "80", now a string instead of a number; may break existing values`, "  default same: default changed from 1 to 2",
			},
			findings: []string{
				"warning custom-retyped custom:1:1 env: the default changed from a map to a list; check that the value still works",
				"warning custom-retyped custom:2:1 port: the default changed from a number to a string; check that the value still works",
			},
		},
		"a key moves": {
			reason: "what was meant is named", verdict: drift.Compatible,
			before: map[string]string{"values.yaml": "resources: {limits: {cpu: 1}}\nport: 80\n"}, after: map[string]string{"values.yaml": "main: {resources: {limits: {cpu: 1}}}\nports: 80\n"},
			custom: "port: 81\nresources:\n  limits:\n    cpu: 2\n",
			changes: []string{
				"  came main: new in the defaults, map", "  went port: removed from the defaults; setting it has no effect", "  came ports: new in the defaults, number",
				"  went resources: removed from the defaults; setting it has no effect",
			},
			findings: []string{
				"warning custom-without-effect custom:1:1 port: the new chart no longer reads this key, so your value has no effect; did you mean ports?",
				"warning custom-without-effect custom:2:1 resources: the new chart no longer reads this key, so your value has no effect; did you mean the new key main.resources?",
			},
		},
		"equal to the new default": {
			reason: "it can be dropped, unless it was so before", verdict: drift.Compatible,
			before: map[string]string{"values.yaml": "a: 1\nb: 2\nlist: [x]\n"}, after: map[string]string{"values.yaml": "a: 3\nb: 2\nlist: [z]\n"}, custom: "a: 3\nb: 2\nlist: [z]\n",
			changes: []string{"  default a: default changed from 1 to 3", `  default list: default changed from ["x"] to ["z"]`},
			findings: []string{
				"info custom-droppable custom:1:1 a: same as the new default; remove it, unless you want to pin the value",
				"info custom-droppable custom:3:1 list: same as the new default; remove it, unless you want to pin the value",
			},
		},
		"unknown to both": {
			reason: "it is told once, and a key that becomes known too", verdict: drift.Compatible,
			before: map[string]string{"values.yaml": "a: 1"}, after: map[string]string{"values.yaml": "a: 1\nsoon: 2\n"}, custom: "later: {x: 1, y: 2}\nsoon: 3\n",
			changes: []string{"  came soon: new in the defaults, number"},
			findings: []string{
				"info custom-unknown custom:1:1 later: unknown key in both charts; remove it",
				"info custom-takes-effect custom:2:1 soon: now takes effect: the new chart added this key; check that you still want it",
			},
		},
		"the schema refuses": {
			reason: "new violations are told against who brings the value", verdict: drift.Breaking,
			before:  map[string]string{"values.yaml": "replicas: 1\nimage: {tag: a}\n", "values.schema.json": fmt.Sprintf(closed, `,"old":{},"odd":{"type":"string"}`)},
			after:   map[string]string{"values.yaml": "replicas: 1\nimage: {tag: a}\n", "values.schema.json": fmt.Sprintf(closed, `,"odd":{"type":"string"},"name":{"maxLength":3}`)},
			managed: "old: 1\n", custom: "image:\n  tag: a\nodd: 7\nreplica: 2\n",
			changes: []string{
				`  came name: new`, `! went old: removed; setting it is an error`,
			},
			findings: []string{
				`info custom-unknown custom:4:1 replica: unknown key in both charts; did you mean replicas?`,
				`warning managed-breaks managed:1:1 old: the new chart rejects it: the schema does not allow this key; did you mean "odd"?; run kubectl apl reconcile for the new version`,
			},
		},
		"custom breaks": {
			reason: "the place is that of the value", verdict: drift.Breaking,
			before: map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": fmt.Sprintf(closed, "")},
			after:  map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": strings.ReplaceAll(fmt.Sprintf(closed, ""), `"string"`, `"integer"`)}, custom: "replicas: 2\nimage:\n  # mine\n  tag: hunter2\n",
			changes:  []string{`! retyped image.tag: type changed from string to integer`},
			findings: []string{`error custom-breaks custom:4:3 image.tag: the new chart rejects it: expected integer, but got string; change it before upgrading`},
		},
		"a key is required": {
			reason: "whoever has custom values can set it", verdict: drift.Breaking,
			before:   map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": `{"properties":{"name":{"type":"string"}}}`},
			after:    map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": `{"properties":{"name":{"type":"string"}},"required":["name","replicas"]}`},
			changes:  []string{"! narrowed name: now required", "  narrowed replicas: now required; the chart has a default"},
			custom:   "replicas: 2\n",
			findings: []string{"error custom-breaks custom:1:1 .: the new chart rejects it: missing required key \"name\"; change it before upgrading"},
		},
		"a schema comes": {
			reason: "it is said that one side has none", verdict: drift.Breaking,
			before: map[string]string{"values.yaml": "replicas: 1\nimage: {tag: a}\n"}, after: map[string]string{"values.yaml": "replicas: 1\nimage: {tag: a}\n", "values.schema.json": fmt.Sprintf(closed, "")},
			changes: []string{"? checked .: values.schema.json added; may break values in files that were not checked"},
		},
		"a schema goes": {
			reason: "as above", verdict: drift.Compatible,
			before: map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": fmt.Sprintf(closed, "")}, after: map[string]string{"values.yaml": "replicas: 1\n"},
			changes: []string{"  checked .: values.schema.json removed; values are no longer validated"},
		},
		"a schema that cannot be used": {
			reason: "what cannot be looked at is never fine", verdict: drift.Breaking,
			before: map[string]string{"values.yaml": "a: 1"}, after: map[string]string{"values.yaml": "a: 1", "values.schema.json": `{"$ref":"https://schemas.example.test/x.json"}`},
			findings: []string{`error schema-unusable new:0:0 : the values.schema.json of web cannot be used: the schema refers to "https://schemas.example.test/x.json", and remote schemas are not downloaded; save a copy as DIR/schemas.example.test/x.json and pass --schema-dir DIR, or ask the chart's maintainers to inline the reference`},
		},
		"the new chart refuses itself": {
			reason: "that is the chart's fault", verdict: drift.Breaking,
			before: map[string]string{"values.yaml": "replicas: 1\n", "values.schema.json": fmt.Sprintf(closed, "")}, after: map[string]string{"values.yaml": "replicas: x\n", "values.schema.json": fmt.Sprintf(closed, "")},
			changes:  []string{`  default replicas: default changed from 1 to "x"`},
			findings: []string{`error chart-refuses-itself new:0:0 replicas: invalid default in the new chart: expected integer, but got string; tell the chart's maintainers, or set the value`},
		},
		"types without a schema": {
			reason: "nobody says what templates take", before: map[string]string{"values.yaml": "a: x\nb: {}\nc: null\n"}, after: map[string]string{"values.yaml": "a: [x]\nb: {k: v}\nc: {}\n"}, verdict: drift.Breaking,
			changes: []string{`? retyped a: default changed from "x" to ["x"], now a list instead of a string; may break existing values`, `  default b.k: default added: "v"`, `  default c: default changed from null to {}`},
		},
		"secrets": {
			reason: "a default that is secret is masked, on both sides", before: map[string]string{"values.yaml": "auth: {password: hunter2x9}\nplain: a\n"}, after: map[string]string{"values.yaml": "auth: {password: ''}\nplain: b\n"}, verdict: drift.Compatible,
			custom:  "auth: {password: tulip-teapot-4711}\n",
			changes: []string{"  default auth.password: default changed (hidden, may be a secret)", `  default plain: default changed from "a" to "b"`},
		},
		"subcharts": {
			reason: "whether they are on or not", before: sub("1.0.0", "size: 1\nold: 1\n"), after: sub("2.0.0", "size: 2\n"), custom: "db: {enabled: true, old: 2}\n", verdict: drift.Compatible,
			changes:  []string{"  version db: subchart version changed from 1.0.0 to 2.0.0", "  went db.old: removed from the defaults; setting it has no effect", "  default db.size: default changed from 1 to 2"},
			findings: []string{"warning custom-without-effect custom:1:21 db.old: the new chart no longer reads this key, so your value has no effect; remove or replace it"},
		},
		"a subchart is switched off": {
			reason: "by another default, so that what it runs goes, unless the app has it on itself; a library runs nothing", verdict: drift.Breaking,
			before: merge(sub("1.0.0", "size: 1\n"), map[string]string{"values.yaml": "db: {enabled: true}\n", "charts/lib/Chart.yaml": "apiVersion: v2\nname: lib\nversion: 1.0.0\ntype: library\n"}),
			after:  merge(sub("1.0.0", "size: 1\n"), map[string]string{"values.yaml": "db: {enabled: false}\n"}), custom: "db: {size: 2}\n",
			changes:  []string{"  default db.enabled: default changed from true to false", "  went lib: subchart removed; its values have no effect"},
			findings: []string{"error subchart-off custom:1:1 db: the new chart no longer enables this subchart: pruning deletes its resources; enable it, or back up its data before upgrading"},
		},
		"a subchart stays on": {
			reason: "as the app has it", verdict: drift.Compatible, before: merge(sub("1.0.0", ""), map[string]string{"values.yaml": "db: {enabled: true}\n"}),
			after: merge(sub("1.0.0", ""), map[string]string{"values.yaml": "db: {enabled: false}\n"}), custom: "db: {enabled: true}\n", changes: []string{"  default db.enabled: default changed from true to false"},
		},
		"a subchart goes": {
			reason: "its values lose their effect, and what it runs goes", before: sub("1.0.0", "size: 1\n"), after: map[string]string{"values.yaml": "a: 1\n"}, custom: "db: {size: 2}\n", verdict: drift.Breaking,
			changes: []string{"  came a: new in the defaults, number", "  went db: subchart removed; its values have no effect"},
			findings: []string{
				"warning custom-without-effect custom:1:1 db: the new chart no longer reads this key, so your value has no effect; remove or replace it",
				"error subchart-off custom:1:1 db: the new chart no longer enables this subchart: pruning deletes its resources; enable it, or back up its data before upgrading",
			},
		},
		"text that is none": {
			reason: "a file that cannot be read is told with its place", before: map[string]string{"values.yaml": "a: 1"}, after: map[string]string{"values.yaml": "a: 1"}, custom: "a: 1\n\tb: 2\n", verdict: drift.Breaking,
			findings: []string{"error values-parse custom:2:1 : invalid YAML (found a tab character that violates indentation); fix the file"},
		},
		"not a map": {
			reason: "Helm would not render", before: map[string]string{"values.yaml": "a: 1"}, after: sub("2.0.0", "size: 1\n"), custom: "a: 2\ndb: x\n", verdict: drift.Breaking,
			changes: []string{"  went a: removed from the defaults; setting it has no effect", "  came db: new subchart"},
			findings: []string{
				"warning custom-without-effect custom:1:1 a: the new chart no longer reads this key, so your value has no effect; remove or replace it",
				"error custom-breaks custom:2:1 db: the new chart rejects the values: db is a subchart, so its values must be a map; fix them before upgrading",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := report(t, c.before, c.after, c.managed, c.custom)
			changes, findings := lines(r)
			if r.Verdict != c.verdict {
				t.Errorf("%s: verdict %s, want %s", c.reason, r.Verdict, c.verdict)
			}
			if diff := cmp.Diff(c.changes, changes); diff != "" {
				t.Errorf("%s: changes -want +got:\n%s", c.reason, diff)
			}
			if diff := cmp.Diff(c.findings, findings); diff != "" {
				t.Errorf("%s: findings -want +got:\n%s", c.reason, diff)
			}
			shown, err := json.Marshal(r)
			if err != nil || strings.Contains(string(shown), "hunter2") || strings.Contains(string(shown), "teapot") {
				t.Errorf("%s: a value is shown (%v): %s", c.reason, err, shown)
			}
			if all := r.All(); finding.HasError(all) != r.Broken() {
				t.Errorf("%s: broken %v, and findings %v", c.reason, r.Broken(), all)
			}
		})
	}
}

func TestChangesAsFindings(t *testing.T) {
	defaults := func(text string) map[string]string { return map[string]string{"values.yaml": text} }
	allowing := func(more string) map[string]string {
		return map[string]string{"values.schema.json": fmt.Sprintf(closed, more)}
	}
	for name, tc := range map[string]struct {
		before, after map[string]string
		want          string
	}{
		"a key comes":            {before: defaults("a: 1"), after: defaults("{a: 1, old: 1}")},
		"a default goes":         {before: defaults("{a: 1, old: 1}"), after: defaults("a: 1"), want: "warning chart-key-gone old"},
		"the schema loses a key": {before: allowing(`,"old":{}`), after: allowing(""), want: "error chart-key-gone old"},
	} {
		var got []string
		for _, f := range report(t, tc.before, tc.after, "", "").All() {
			got = append(got, fmt.Sprint(f.Severity, " ", f.Rule, " ", f.Path))
		}
		fixture.Same(t, name, strings.Join(got, ", "), tc.want)
	}
}

// helmIsQuiet keeps Helm's warnings out of the test's output.
func helmIsQuiet(t *testing.T) {
	t.Helper()
	before := log.Writer()
	log.SetOutput(io.Discard)
	t.Cleanup(func() { log.SetOutput(before) })
}

// TestKubeVersion asks for one version of Kubernetes.
func TestKubeVersion(t *testing.T) {
	in := drift.Input{Old: drift.Source{Chart: load(t, map[string]string{"values.yaml": "a: 1"}), Origin: "old"}, Schemas: &schema.Cache{}, Secrets: secret.New()}
	in.New = drift.Source{Origin: "new", Chart: load(t, map[string]string{"values.yaml": "a: 1", "Chart.yaml": "apiVersion: v2\nname: web\nversion: 2.0.0\nkubeVersion: '>=1.29.0-0'\n"})}
	for version, want := range map[string]drift.Verdict{"1.28.3": drift.Breaking, "v1.29.0": drift.Same, "1.33.1-gke.100": drift.Same} {
		in.KubeVersion = version
		if r, err := drift.Compare(t.Context(), in); err != nil || r.Verdict != want {
			t.Errorf("%s: got %v, want %s (%v)", version, r, want, err)
		}
	}
	in.KubeVersion = "new"
	if _, err := drift.Compare(t.Context(), in); err == nil {
		t.Error("what is no version is an error")
	}
}

// TestCorpusDiffersNotFromItself compares each chart of the platform with itself. It has no difference, over something.
func TestCorpusDiffersNotFromItself(t *testing.T) {
	part.LeaveToGate(t)
	corpus := shared.Corpus(t, "charts")
	helmIsQuiet(t)
	folders, err := fs.ReadDir(os.DirFS(corpus), ".")
	if err != nil {
		t.Fatal(err)
	}
	detector := secret.New()
	for _, folder := range folders {
		dir := filepath.Join(corpus, folder.Name())
		if _, err := os.Stat(filepath.Join(dir, "Chart.yaml")); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		r, err := drift.Compare(t.Context(), drift.Input{Old: drift.Source{Chart: open(t, dir), Origin: "old"}, New: drift.Source{Chart: open(t, dir), Origin: "new"}, Schemas: &schema.Cache{}, Secrets: detector})
		if err != nil {
			t.Error(err)
			continue
		}
		t.Logf("%s: %s over %d keys of %v, and %d defaults", r.Old.Name, r.Verdict, r.Old.Keys, r.Old.Schemas, r.Old.Defaults)
		if r.Verdict != drift.Same && (r.Verdict != drift.Nothing || r.Old.Keys+r.Old.Defaults+r.Old.CRDs > 0) || len(r.Changes) > 0 {
			changes, findings := lines(r)
			t.Errorf("%s differs from itself: %s %v %v", r.Old.Name, r.Verdict, changes, findings)
		}
	}
}
