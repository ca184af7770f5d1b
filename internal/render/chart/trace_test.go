package chart

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestTraceOfAnyChart holds that the leaves are those of Effective, and what Trace says of them: with another value in the place of the first
// entry, the leaf has that; without it, it has what the next entry says.
func TestTraceOfAnyChart(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		build := drawChart(t, "top", 0)
		c := &Chart{chart: build()}
		layers := []map[string]any{drawMap(t), drawMap(t)}
		want, wantErr := c.Effective(values.Merge(layers[0], layers[1]))
		leaves, err := c.Trace(layers...)
		if (err == nil) != (wantErr == nil) {
			t.Fatalf("Effective says %v, Trace %v", wantErr, err)
		}
		if err != nil {
			return
		}
		got := []values.Leaf{}
		for _, l := range leaves {
			if !l.Gone {
				got = append(got, values.Leaf{Path: l.Path, Value: l.Value})
			}
		}
		if diff := cmp.Diff(values.Leaves(withJSONNumbers(want), nil), got); diff != "" && len(want) > 0 {
			t.Fatalf("other leaves (-effective +trace)\n%s", diff)
		}
		if diff := cmp.Diff(describe(build()), describe(c.chart)); diff != "" {
			t.Fatalf("the chart was changed (-before +after)\n%s", diff)
		}
		for _, l := range leaves {
			_, isBool := l.Value.(bool)
			_, isMap := l.Value.(map[string]any)
			if isBool || isMap || len(l.Entries) == 0 {
				continue // it can switch subcharts, or be where the values of one stand
			}
			got, _, err := without(build(), layers, l, "changed")
			if err != nil {
				continue // it is where the values of a subchart stand
			}
			if !cmp.Equal(got, any("changed")) {
				t.Fatalf("%s is not from %+v: changed there, it is %v", l.Path, l.Entries[0], got)
			}
			got, there, err := without(build(), layers, l, nil)
			if err != nil {
				continue // as above
			}
			if _, isMap := got.(map[string]any); isMap {
				continue // Helm puts maps where values of subcharts and globals stand
			}
			if len(l.Entries) == 1 {
				if there {
					t.Fatalf("%s comes from elsewhere too than %+v: %v", l.Path, l.Entries, got)
				}
				continue
			}
			next := l.Entries[1].Value
			if next == nil {
				continue
			}
			if !values.Equal(got, next) {
				t.Fatalf("%s: without the first of %+v it is %v", l.Path, l.Entries, got)
			}
		}
	})
}

// without returns what templates see at a leaf once its first entry is changed, or taken away where to is nil.
func without(c *chart.Chart, layers []map[string]any, l Leaf, to any) (v any, there bool, err error) {
	e := l.Entries[0]
	user := map[string]any{}
	for i, layer := range layers {
		if layer = copyOf(layer); i == e.Layer {
			put(layer, e.Path, to)
		}
		user = values.Merge(user, layer)
	}
	if e.Layer < 0 {
		var walk func(c *chart.Chart, d *Defaults)
		walk = func(c *chart.Chart, d *Defaults) {
			if d.File == e.Defaults.File {
				put(c.Values, e.Path, to)
			}
			for _, sub := range c.Dependencies() {
				walk(sub, d.subchart(c, sub))
			}
		}
		walk(c, newDefaults(c))
	}
	effective, err := (&Chart{chart: c}).Effective(user)
	if err != nil {
		return nil, false, err
	}
	v, there = values.Lookup(effective, l.Path)
	return v, there, nil
}

func put(tree map[string]any, path values.Path, v any) {
	for _, step := range path[:len(path)-1] {
		tree = tree[step.Key].(map[string]any)
	}
	if last := path[len(path)-1].Key; v == nil {
		delete(tree, last)
	} else {
		tree[last] = v
	}
}

// TestDefaultsFiles holds how the files of subcharts are called, which Helm's loader does not tell: by their folders, and by packages.
func TestDefaultsFiles(t *testing.T) {
	files := func(name, values string) []*loader.BufferedFile {
		return []*loader.BufferedFile{
			{Name: "Chart.yaml", Data: []byte("apiVersion: v2\nname: " + name + "\nversion: 1.0.0\n")},
			{Name: "values.yaml", Data: []byte(values)},
		}
	}
	packed, err := loader.LoadFiles(files("db", "size: 1\n"))
	if err != nil {
		t.Fatal(err)
	}
	pack, err := chartutil.Save(packed, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(pack)
	if err != nil {
		t.Fatal(err)
	}
	all := append(files("web", "db: {port: 1}\n"), &loader.BufferedFile{Name: "charts/db-1.0.0.tgz", Data: data})
	for _, f := range files("cache", "# of the cache\nsize: 2\n") {
		f.Name = "charts/the-cache/" + f.Name
		all = append(all, f)
	}
	loaded, err := loader.LoadFiles(all)
	if err != nil {
		t.Fatal(err)
	}
	leaves, err := (&Chart{chart: loaded}).Trace()
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for _, l := range leaves {
		if len(l.Entries) > 0 {
			got[l.Path.String()] = l.Entries[0].Defaults.Chart + " " + l.Entries[0].Defaults.File + " " + l.Entries[0].Path.String()
		}
	}
	want := map[string]string{"db.port": "web values.yaml db.port", "db.size": "db charts/db-1.0.0.tgz/values.yaml size", "cache.size": "cache charts/the-cache/values.yaml size"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}
