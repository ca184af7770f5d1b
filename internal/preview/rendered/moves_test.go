package rendered_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestDifferencesOfLists(t *testing.T) {
	const widget, crd = "apiVersion: example.test/v1\nkind: Widget", "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition"
	const a, b, c = "{name: a, size: 1}", "{name: b, size: 2}", "{name: c, size: 3}"
	for scenario, tc := range map[string]struct {
		kind, before, after string
		want                []string
	}{
		"a moved item is one difference": {
			widget, "items: [" + a + "," + b + "," + c + "]", "items: [" + c + "," + a + "," + b + "]", []string{"changed web spec.items"},
		},
		"the fields around the list keep their places": {
			widget, "first: 1, items: [" + a + "," + b + "], last: 1", "first: 2, items: [" + b + "," + a + "], last: 2",
			[]string{"changed web spec.first", "changed web spec.items", "changed web spec.last"},
		},
		"a renamed item has not moved": {
			widget, "items: [" + a + "," + b + "]", "items: [{name: z, size: 1}," + b + "]", []string{"changed web spec.items[0].name"},
		},
		"an edited item has not moved": {
			widget, "items: [" + a + "," + b + "]", "items: [" + a + ",{name: b, size: 9}]", []string{"changed web spec.items[1].size"},
		},
		"items without names go by index": {
			widget, "items: [{id: a}, {id: b}]", "items: [{id: b}, {id: a}]", []string{"changed web spec.items[0].id", "changed web spec.items[1].id"},
		},
		"the lists of a CRD go by index": {
			crd, "items: [{name: a}, {name: b}]", "items: [{name: b}, {name: a}]", []string{"changed web spec.items[0].name", "changed web spec.items[1].name"},
		},
	} {
		t.Run(scenario, func(t *testing.T) {
			object := func(spec string) []manifest.Text {
				return []manifest.Text{{Content: tc.kind + "\nmetadata: {name: web}\nspec: {" + spec + "}\n"}}
			}
			differences, err := rendered.Differences(object(tc.before), object(tc.after))
			fixture.Check(t, err)
			if diff := cmp.Diff(tc.want, fields(differences)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
