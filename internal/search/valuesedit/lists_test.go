package valuesedit_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestIndexNamesAnItemThatTheAppHas(t *testing.T) {
	parse := func(text string) *values.Document {
		doc, err := values.Parse("values.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return doc
	}
	loaded, err := chart.FromInterface(chart.Interface{
		Name: "web", Version: "1.0.0",
		Values:       parse("{args: [p, q], managed: [p, q], ports: [{name: p, port: 80}], db: {enabled: false}}").Values,
		Dependencies: []chart.Dependency{{Name: "db", Version: "1.0.0", Condition: "db.enabled"}},
		Subcharts:    []chart.Interface{{Name: "db", Version: "1.0.0", Values: parse("args: [r, s]").Values}},
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ custom, unset, set, want, wantErr string }{
		"a default list is copied":     {set: "args[1]=z", want: "args: [p, z]"},
		"an item keeps its fields":     {set: "ports[0].port=81", want: "ports: [{name: p, port: 81}]"},
		"the next index appends":       {set: "args[2]=z", want: "args: [p, q, z]"},
		"a managed list wins":          {set: "managed[1]=z", want: "managed: [m, z]"},
		"a custom list wins":           {custom: "args: [c]", set: "args[0]=z", want: "args: [z]"},
		"after an unset":               {custom: "args: [c]", unset: "args", set: "args[0]=z", want: "args: [z, q]"},
		"a whole list replaces it":     {set: "args={z},ports[0].port=81", want: "{args: [z], ports: [{name: p, port: 81}]}"},
		"the edit enables a subchart":  {set: "db.enabled=true,db.args[0]=z", want: "db: {enabled: true, args: [z, s]}"},
		"indexes in any order":         {set: "new[1]=z,new[0]=w", want: "new: [w, z]"},
		"a null that the user asks":    {set: "args[2]=null", want: "args: [p, q, null]"},
		"a gap in a default list":      {set: "args[3]=z", wantErr: "cannot set args[3], because args has 2 items; the next index is 2"},
		"a gap in a list that is new":  {set: "new[1]=z", wantErr: "the next index is 0"},
		"a gap in a list inside lists": {set: "ports[0].hosts[1]=z", wantErr: "cannot set ports[0].hosts[1]"},
	} {
		t.Run(name, func(t *testing.T) {
			path, value, _ := strings.Cut(tc.set, "=")
			request := valuesedit.Request{Chart: loaded, Set: []values.Assignment{{Name: path, Value: value}}}
			if tc.unset != "" {
				request.Unset = []values.Path{{{Key: tc.unset}}}
			}
			edit, err := request.Apply(t.Context(), inventory.App{Managed: parse("managed: [m]")}, []byte(tc.custom+"\n"))
			switch {
			case err != nil && tc.wantErr != "" && strings.Contains(err.Error(), tc.wantErr):
			case err != nil || tc.wantErr != "":
				t.Errorf("got the error %v, want %q", err, tc.wantErr)
			case !values.Equal(edit.App.Custom.Values, parse(tc.want).Values):
				t.Errorf("want %s, got:\n%s", tc.want, edit.Text)
			}
		})
	}
}
