package output

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// ObjectList is a Kubernetes List.
type ObjectList struct {
	APIVersion string           `json:"apiVersion"`
	Kind       string           `json:"kind"`
	Items      []map[string]any `json:"items"`
}

// ListObjects returns the objects of some apps, with the masks of their texts.
func ListObjects(apps []App) (*ObjectList, error) {
	list := &ObjectList{APIVersion: "v1", Kind: "List", Items: []map[string]any{}}
	for _, a := range apps {
		for _, d := range a.Documents {
			objects, err := d.Objects()
			if err != nil {
				return nil, fmt.Errorf("%s: %w", a.Name, err)
			}
			for _, o := range objects {
				list.Items = append(list.Items, o.Tree)
			}
		}
	}
	return list, nil
}

// Objects parses the Text of the document.
func (d Document) Objects() ([]manifest.Object, error) {
	return manifest.Objects([]manifest.Text{{Source: d.Source, Content: d.Text}})
}

// WithOnly returns the apps with only the objects that a KIND/NAME fits best. It returns an error if they have none, unless an app
// is left out, since that app can have the object.
func WithOnly(apps []App, text string) ([]App, error) {
	name := workload.ParseName(text)
	apps = slices.Clone(apps)
	var known []string
	best := 1
	matches := map[string]int{}
	for i := range apps {
		apps[i].Documents = OneObjectEach(apps[i].Documents)
		for _, d := range apps[i].Documents {
			objects, err := d.Objects()
			if err != nil {
				return nil, fmt.Errorf("%s: %w", apps[i].Name, err)
			}
			for _, o := range objects {
				known = append(known, workload.NameOf(o.ID))
				matches[d.Text] = name.Match(o)
				best = max(best, matches[d.Text])
			}
		}
	}
	for i := range apps {
		apps[i].Documents = group.Where(apps[i].Documents, func(d Document) bool { return matches[d.Text] == best })
	}
	if slices.ContainsFunc(apps, func(a App) bool { return len(a.Documents) > 0 || a.Problem != "" }) {
		return apps, nil
	}
	const few = 8
	hint := cmp.Or(phrase.Suggest(text, group.Once(known)), "; name one of "+phrase.List(group.Once(known), few))
	return nil, fmt.Errorf("%s is neither an app nor an object of the named apps%s", text, hint)
}
