package linesearch_test

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// An app can have a finding in each of its objects, so finding all their manifests must not parse the app for each.
func TestIndexGrowsWithTheApp(t *testing.T) {
	allocationsFor := func(count int) float64 {
		app := linesearch.App{Files: linesearch.Texts{}}
		for i := range count {
			text := fmt.Sprintf("apiVersion: v1\nkind: Service\nmetadata: {name: s%d}\nspec: {}\n", i)
			app.Files[fmt.Sprintf("s%d.yaml", i)] = []byte(text)
			app.Objects = append(app.Objects, manifest.Text{Content: text})
		}
		return testing.AllocsPerRun(1, func() {
			index := linesearch.Index{App: app}
			for i := range count {
				name := fmt.Sprint("s", i)
				at, _ := index.Locate(t.Context(), map[string]any{"kind": "Service", "metadata": map[string]any{"name": name}}, values.PathOf("spec"))
				if at.File != name+".yaml" || at.Line != 4 {
					t.Fatalf("%s is at %v", name, at)
				}
			}
		})
	}
	if few, many := allocationsFor(50), allocationsFor(200); many > 6*few {
		t.Errorf("200 objects take %.0f allocations, and 50 take %.0f", many, few)
	}
}
