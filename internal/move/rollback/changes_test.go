package rollback

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestCompareKeys(t *testing.T) {
	for name, c := range map[string]struct {
		managed, custom, inline string
		removed                 []string
		want                    keyChanges
	}{
		"a removed key comes back, which no raw value prevents": {
			managed: "limits: {memory: 1Gi}", inline: "limits: {memory: 1Gi, cpu: 1}", removed: []string{"limits.cpu"},
			want: keyChanges{removed: []string{"limits.cpu"}},
		},
		"a raw null is no removal": {
			managed: "limits: {memory: 1Gi}", inline: "limits: {memory: 1Gi, cpu: null}", removed: []string{"limits.cpu"},
			want: keyChanges{removed: []string{"limits.cpu"}},
		},
		"each removed key of a map is named": {
			inline: "limits: {memory: 1Gi, cpu: 1}", removed: []string{"limits.cpu", "limits.memory"},
			want: keyChanges{removed: []string{"limits.cpu", "limits.memory"}},
		},
		"a custom value in a removed map can be kept, unlike the removal": {
			custom: "limits: {memory: 2Gi}", inline: "limits: {memory: 1Gi, cpu: 1}", removed: []string{"limits"},
			want: keyChanges{custom: []string{"limits.memory"}, removed: []string{"limits"}},
		},
		"a removed key that the platform no longer sets stays away": {
			managed: "replicas: 1", inline: "replicas: 2", removed: []string{"limits.cpu"},
			want: keyChanges{managed: []string{"replicas"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(text string) map[string]any {
				doc, err := values.Parse("values.yaml", []byte(text))
				if err != nil {
					t.Fatal(err)
				}
				return doc.Values
			}
			var removed []values.Path
			for _, key := range c.removed {
				path, err := values.ParsePath(key)
				if err != nil {
					t.Fatal(err)
				}
				removed = append(removed, path)
			}
			got := compareKeys(parse(c.managed), parse(c.custom), parse(c.inline), removed)
			if diff := cmp.Diff(c.want, got, cmp.AllowUnexported(keyChanges{})); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
