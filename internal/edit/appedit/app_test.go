package appedit

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func TestRelease(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		layers []string
		// parameters is the index of the layer that holds the Application's parameters, unless it is 0.
		parameters int
		apis       []string
		want       string
	}{
		"the last layer wins":                {layers: []string{"limit: 1", "limit: 2", "limit: 3"}, want: "limit=3"},
		"the layers below it count too":      {layers: []string{"limit: 1", "banner: hi", "{}"}, want: "limit=1\n    banner=hi"},
		"a null clears the layers below it":  {layers: []string{"extras: {a: 1}", "extras: null", "extras: {b: 2}"}, want: `"{\"b\":2}"`},
		"a number of a file is a float":      {layers: []string{"{}", "limit: 1000000"}, want: "limit=1e+06"},
		"a number of a parameter is not":     {layers: []string{"{}", "limit: 1000000"}, parameters: 1, want: "limit=1000000"},
		"the chart sees the cluster's APIs":  {layers: []string{"route: a"}, apis: []string{"example.test/v1"}, want: "route=a"},
		"the schema is left to other checks": {layers: []string{"replicas: many"}, want: "replicas: many"},
	} {
		t.Run(name, func(t *testing.T) {
			a := stack(t, tc.layers...)
			a.Cluster.APIVersions = tc.apis
			if tc.parameters > 0 {
				a.parsedByHelm = []render.Layer{{Document: a.Layers[tc.parameters].Document, Field: render.FieldParameters}}
			}
			_, output, err := a.Release().TryPinned(t.Context())
			fixture.Check(t, err)
			isWanted := func(text manifest.Text) bool { return strings.Contains(text.Content, tc.want) }
			if !slices.ContainsFunc(output.Texts, isWanted) {
				t.Errorf("no document has %q:\n%v", tc.want, output.Texts)
			}
		})
	}
}

func TestReadApp(t *testing.T) {
	t.Parallel()
	application := layout.ApplicationFile(app.ID{Namespace: "shop", Release: "web"})
	renamed := strings.Replace(customFile, ".yaml", ".yml", 1)
	withParameter := strings.Replace(fmt.Sprintf(applicationText, "shop", "web"), "helm:", "helm:\n      parameters: [{name: a, value: b}]", 1)
	for name, tc := range map[string]struct {
		without            string
		with               map[string]string
		prepare            func(*Repo)
		warning, wantError string
	}{
		"a whole app needs no remark":        {},
		"a missing file is a warning":        {without: customFile, warning: "values.custom.yaml is missing"},
		"a file of another name is named":    {without: customFile, with: map[string]string{renamed: "a: b"}, warning: ".yml is not read"},
		"a write would hide it":              {without: customFile, with: map[string]string{renamed: "a: b"}, prepare: func(r *Repo) { r.Writes = true }, wantError: "may hold its overrides"},
		"the chart is unknown":               {without: application, wantError: "has no Application file"},
		"an optional chart can be unknown":   {without: application, prepare: func(r *Repo) { r.ChartOptional = true }, warning: "defaults are not shown"},
		"charts can be skipped":              {prepare: func(r *Repo) { r.Charts = nil }, warning: "--skip-charts"},
		"inline values win":                  {with: map[string]string{application: withParameter}, warning: "helm.parameters"},
		"a huge file is refused":             {with: map[string]string{customFile: strings.Repeat("#", maxListed+1)}, wantError: "too large to list"},
		"a broken file is refused, by place": {with: map[string]string{customFile: "a: b\nc: ["}, wantError: "values.custom.yaml:2"},
	} {
		t.Run(name, func(t *testing.T) {
			files := platformFiles("shop/web", "replicas: 2\n", "")
			delete(files, tc.without)
			repo := newFolder(t, files, tc.with)
			if tc.prepare != nil {
				tc.prepare(&repo.Repo)
			}
			a, err := repo.App(t.Context(), "web")
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			fixture.Same(t, "the values", a.Supplied(), fixture.Values(t, "replicas: 2"))
			warned := strings.Join(*repo.warnings, "\n")
			fixture.Same(t, "there is a warning", warned != "", tc.warning != "")
			if !strings.Contains(warned, tc.warning) {
				t.Errorf("the warnings are %q, want one with %q", warned, tc.warning)
			}
		})
	}
}
