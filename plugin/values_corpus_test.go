package plugin_test

import (
	"encoding/json"
	"io"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	yamlv3 "go.yaml.in/yaml/v3"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestValuesCorpus holds for each app of the recorded platform, once it has moved, that the leaves are those of Helm's own coalescing, and that each
// file, line and next value is right: without what stands on that line, Helm has the next value, or none.
func TestValuesCorpus(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	r := migratedCorpus(t)
	var files []string
	if err := filepath.WalkDir(filepath.Join(r.dir, "env"), func(path string, _ os.DirEntry, err error) error {
		file, _ := filepath.Rel(r.dir, path)
		files = append(files, filepath.ToSlash(file))
		return err
	}); err != nil {
		t.Fatal(err)
	}
	apps, leaves := 0, 0
	repo := inventory.Repo{Files: files, Read: func(file string) ([]byte, error) { return os.ReadFile(filepath.Join(r.dir, file)) }}
	for _, id := range repo.Apps() {
		code, out, errOut := runMain(t, "values", id.String(), "--repo", r.dir, "--charts", r.charts, "-o", "json")
		var report origin.Report
		if err := json.Unmarshal([]byte(out), &report); code != plugin.ExitDone || err != nil {
			t.Fatalf("%s: exit code %d: %v %s", id, code, err, errOut)
		}
		if strings.Contains(out, "changeme") { // the recorded platform's password
			t.Errorf("%s: a secret is shown", id)
		}
		app, err := repo.App(id)
		if err != nil {
			t.Fatal(err)
		}
		source, err := app.Application.ChartSource()
		if err != nil {
			t.Fatal(err)
		}
		p := &probe{repo: r, chart: source.Path, files: [2]string{layout.ManagedFile(id), layout.CustomFile(id)}}
		p.same(t, report)
		// Many lines go at once, as a run takes time; those that look wrong then are tried alone: one can be what another overrides.
		const groups = 6
		for group := range groups {
			if testing.Short() && group > 0 {
				break
			}
			var some []origin.Leaf
			for i, l := range report.Values {
				if i%groups == group && l.Origin.Layer != origin.Helm {
					some = append(some, l)
				}
			}
			for _, l := range p.wrong(t, some) {
				if len(p.wrong(t, []origin.Leaf{l})) > 0 {
					t.Errorf("%s: %s is not decided at %s:%d, or not next by %+v", id, l.Path, l.Origin.File, l.Origin.Line, l.Overrides)
				}
			}
		}
		apps, leaves = apps+1, leaves+len(report.Values)
	}
	t.Logf("%d apps, %d leaves", apps, leaves)
	if apps < 43 {
		t.Errorf("%d apps", apps)
	}
}

// probe asks Helm for the values of an app, with some lines of its files gone.
type probe struct {
	repo  *platformRepo
	chart string // its folder
	files [2]string
}

// same compares all leaves.
func (p *probe) same(t *testing.T, report origin.Report) {
	t.Helper()
	want := values.Leaves(p.helm(t, nil), nil)
	if len(want) != len(report.Values) {
		t.Fatalf("%s: %d leaves, Helm has %d", report.App, len(report.Values), len(want))
	}
	for i, l := range report.Values {
		if l.Path != want[i].Path.String() || !alike(l.Value, want[i].Value) {
			t.Errorf("%s: %s is %v; Helm has %s, %v", report.App, l.Path, l.Value, want[i].Path, want[i].Value)
		}
	}
}

// alike compares a value with one that is shown, in which secrets are masked.
func alike(shown, v any) bool {
	text, _ := json.Marshal(shown)
	return strings.Contains(string(text), "***") || values.Equal(shown, v)
}

// wrong returns the leaves that Helm has otherwise than their report says, once the lines that decide them are gone.
func (p *probe) wrong(t *testing.T, leaves []origin.Leaf) (out []origin.Leaf) {
	t.Helper()
	gone := map[string]map[int][]string{}
	for _, l := range leaves {
		path := l.Path
		if l.Origin.Path != "" {
			path = l.Origin.Path
		}
		at, err := values.ParsePath(path)
		if err != nil {
			t.Fatal(err)
		}
		if gone[l.Origin.File] == nil {
			gone[l.Origin.File] = map[int][]string{}
		}
		if keys, key := gone[l.Origin.File][l.Origin.Line], at[len(at)-1].Key; !slices.Contains(keys, key) { // A global decides several leaves.
			gone[l.Origin.File][l.Origin.Line] = append(keys, key)
		}
	}
	tree := p.helm(t, gone)
	for _, l := range leaves {
		at, err := values.ParsePath(l.Path)
		if err != nil {
			t.Fatal(err)
		}
		v, there := values.Lookup(tree, at)
		if m, isMap := v.(map[string]any); isMap && len(m) == 0 && (len(l.Overrides) == 0 || l.Overrides[0].Value == nil) {
			there = false // Helm puts it where values of subcharts stand
		}
		if len(l.Overrides) == 0 && there || len(l.Overrides) > 0 && (there || l.Overrides[0].Value != nil) && !alike(l.Overrides[0].Value, v) {
			out = append(out, l)
		}
	}
	return out
}

// helm returns what Helm's own library makes of the files, less the keys that stand on some of their lines.
func (p *probe) helm(t *testing.T, gone map[string]map[int][]string) map[string]any {
	t.Helper()
	loaded, err := loader.LoadDir(filepath.Join(p.repo.charts, p.chart))
	if err != nil {
		t.Fatal(err)
	}
	for file, keys := range gone {
		inside, ok := strings.CutPrefix(file, p.chart+"/")
		if !ok {
			continue
		}
		at := loaded
		for _, name := range strings.Split(strings.TrimSuffix(inside, "values.yaml"), "charts/")[1:] {
			for _, sub := range at.Dependencies() {
				if sub.Name() == strings.TrimSuffix(name, "/") {
					at = sub
					break
				}
			}
		}
		at.Values = less(t, filepath.Join(p.repo.charts, file), keys)
	}
	user := map[string]any{}
	for _, file := range p.files {
		user = values.Merge(user, less(t, filepath.Join(p.repo.dir, file), gone[file]))
	}
	log.SetOutput(io.Discard) // Helm warns of much
	if err := chartutil.ProcessDependenciesWithMerge(loaded, user); err != nil {
		t.Fatal(err)
	}
	out, err := helmsdk.For(helmversion.V3).Coalesce(loaded, user)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// less reads a values file without the keys that stand on some lines; each has to be there.
func less(t *testing.T, file string, keys map[int][]string) map[string]any {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(keys) > 0 {
		var root yamlv3.Node
		if err := yamlv3.Unmarshal(text, &root); err != nil {
			t.Fatal(err)
		}
		left := maps.Clone(keys)
		for line := range left {
			left[line] = slices.Clone(left[line])
		}
		expand(&root)
		dropKeys(&root, left)
		for line, names := range left {
			if len(names) > 0 {
				t.Errorf("%s:%d does not have %v", file, line, names)
			}
		}
		if text, err = yamlv3.Marshal(&root); err != nil {
			t.Fatal(err)
		}
	}
	out, err := chartutil.ReadValues(text)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func dropKeys(n *yamlv3.Node, keys map[int][]string) {
	var content []*yamlv3.Node
	for i, child := range n.Content {
		if n.Kind == yamlv3.MappingNode && i%2 == 0 {
			if at := slices.Index(keys[child.Line], child.Value); at >= 0 {
				keys[child.Line] = slices.Delete(keys[child.Line], at, at+1)
				continue
			}
		}
		if n.Kind == yamlv3.MappingNode && i%2 == 1 && (len(content)%2 == 0) {
			continue // the value of a key that is gone
		}
		dropKeys(child, keys)
		content = append(content, child)
	}
	n.Content = content
}

// expand puts what aliases stand for in their places, so that each line can go by itself.
func expand(n *yamlv3.Node) {
	for n.Kind == yamlv3.AliasNode {
		*n = *n.Alias
	}
	n.Anchor, n.Content = "", slices.Clone(n.Content)
	for i, child := range n.Content {
		own := *child
		n.Content[i] = &own
		expand(&own)
	}
}
