package origin_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func drawMap(t *rapid.T) map[string]any {
	keys := []string{"a", "b", "sub", "global", "c.d"}
	return fixture.DrawTree(t, keys, []any{nil, true, false, 1.0, "x", []any{"y"}})
}

func drawChart(t *rapid.T) *chart.Chart {
	c, err := chart.FromInterface(chart.Interface{Name: "top", Version: "1.0.0", Values: drawMap(t),
		Dependencies: []chart.Dependency{{Name: "sub", Version: "1.0.0", Condition: "sub.a", ImportValues: rapid.SampledFrom([][]any{nil, {"a"}}).Draw(t, "imported")}},
		Subcharts:    []chart.Interface{{Name: "sub", Version: "1.0.0", Values: drawMap(t)}}})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func document(t *rapid.T, name string, tree map[string]any) *values.Document {
	text, err := values.Marshal(tree)
	if err != nil {
		t.Fatal(err)
	}
	doc, err := values.Parse(name, text)
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

// TestValues holds that the leaves are what templates see, all of it and nothing else.
func TestValues(t *testing.T) {
	detector := secret.New()
	rapid.Check(t, func(t *rapid.T) {
		c, managed, custom := drawChart(t), drawMap(t), drawMap(t)
		report, err := origin.New(origin.Input{App: inventory.App{Managed: document(t, "managed", managed), Custom: document(t, "custom", custom)}, Chart: c, Detector: detector})
		if err != nil {
			return // Helm refuses them
		}
		want, err := c.Effective(values.Merge(managed, custom))
		if err != nil {
			t.Fatal(err)
		}
		got := map[string]any{}
		for _, leaf := range report.Values {
			values.Put(got, leaf.At, leaf.Value)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("(-templates see +told)\n%s", diff)
		}
	})
}

// TestRemovable holds that nothing changes for templates without any key that can go, nor without all of them.
func TestRemovable(t *testing.T) {
	detector := secret.New()
	rapid.Check(t, func(t *rapid.T) {
		c, managed, custom := drawChart(t), drawMap(t), drawMap(t)
		file := document(t, "custom", custom)
		report, err := origin.New(origin.Input{App: inventory.App{Managed: document(t, "managed", managed), Custom: file}, Chart: c, Detector: detector})
		if err != nil {
			return // Helm refuses them
		}
		want, err := c.Effective(values.Merge(managed, custom))
		if err != nil {
			t.Fatal(err)
		}
		text := strings.SplitAfter(file.Text(), "\n")
		all := text
		for _, k := range slices.Backward(report.Removable) {
			all = erase(all, k.Line)
			for what, left := range map[string][]string{"it": erase(text, k.Line), "it and others": all} {
				doc, err := values.Parse("left", []byte(strings.Join(left, "")))
				if err != nil {
					t.Fatal(err)
				}
				if got, err := c.Effective(values.Merge(managed, doc.Values)); err != nil || !values.Equal(got, want) {
					t.Fatalf("%s cannot go (%s): without %s %v is %v: %v", k.Path, k.Reason, what, want, got, err)
				}
			}
		}
	})
}

// erase takes out the lines of the key on a line, as a person would: those that are indented deeper, and the items of its list.
func erase(lines []string, line int) []string {
	indent := func(l string) int { return len(l) - len(strings.TrimLeft(l, " ")) }
	margin, end := indent(lines[line-1]), line
	for end < len(lines) && (indent(lines[end]) > margin || indent(lines[end]) == margin && strings.HasPrefix(lines[end][margin:], "- ")) {
		end++
	}
	return slices.Concat(lines[:line-1], lines[end:])
}

// TestSet holds that the new file, over managed values, says what Helm's --set says over both, and that what is listed is what changes.
func TestSet(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		managed, custom := document(t, "managed", drawMap(t)), document(t, "custom", drawMap(t))
		assignments := []values.Assignment{{
			Name:  rapid.SampledFrom([]string{"a", "a.b", "b[0]", "b[1]", "sub.global.a", `c\.d.a`}).Draw(t, "name"),
			Value: rapid.SampledFrom([]string{"x", "true", "null", "{x}", "2"}).Draw(t, "value"),
		}}
		before := inventory.App{Managed: managed, Custom: custom}
		user := before.User()
		want, err := (&values.Document{Values: user}).Set(assignments)
		if err != nil {
			return
		}
		got, err := origin.Set(before, "custom", []byte(custom.Text()), assignments)
		if err != nil {
			return // it has to be written by hand
		}
		if !values.Equal(got.App.User(), want.Values) {
			t.Fatalf("%v, not %v", got.App.User(), want.Values)
		}
		if (len(got.Paths) == 0) != values.Equal(user, want.Values) {
			t.Fatalf("%v of %v", got.Paths, assignments)
		}
	})
}

// TestNoSecrets holds that a secret of the app is in nothing that is reported, wherever it stands besides.
func TestNoSecrets(t *testing.T) {
	const hidden = "warm-kettle-19"
	parse := func(name, text string) *values.Document {
		doc, err := values.Parse(name, []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return doc
	}
	c, err := chart.FromInterface(chart.Interface{Name: "top", Values: map[string]any{"auth": map[string]any{"password": hidden}, "note": "x"}})
	if err != nil {
		t.Fatal(err)
	}
	report, err := origin.New(origin.Input{
		App: inventory.App{ID: app.ID{Namespace: "a", Release: "b"},
			Managed: parse("managed", "auth: {password: "+hidden+"}\nenv:\n- {name: DB_PASSWORD, value: "+hidden+"}\n- {name: LEVEL, value: info}\n"),
			Custom:  parse("custom", "auth: {password: null}\nnote: it is "+hidden+"\n")},
		Chart: c, Detector: secret.New()})
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(report)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(text), hidden) {
		t.Errorf("the secret is shown: %s", text)
	}
	for _, part := range []string{`"path":"auth.password"`, `"path":"env"`, `"info"`, `"***"`} {
		if !strings.Contains(string(text), part) {
			t.Errorf("%s is missing: %s", part, text)
		}
	}
}

// TestManyRemovable ends soon also where everything can go of a file with very many keys side by side: a copy of the map for each took minutes.
func TestManyRemovable(t *testing.T) {
	part.LeaveToGate(t)
	const many = 40_000
	tree := map[string]any{}
	for i := range many {
		tree["k"+strconv.Itoa(i)] = "v"
	}
	c, err := chart.FromInterface(chart.Interface{Name: "top", Values: tree})
	if err != nil {
		t.Fatal(err)
	}
	text, err := values.Marshal(tree)
	if err != nil {
		t.Fatal(err)
	}
	custom, err := values.Parse("custom", text)
	if err != nil {
		t.Fatal(err)
	}
	report, err := origin.New(origin.Input{App: inventory.App{Custom: custom}, Chart: c, Detector: secret.New()})
	if err != nil || len(report.Removable) != many {
		t.Errorf("%d keys can go, not all: %v", len(report.Removable), err)
	}
}
