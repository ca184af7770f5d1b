package random

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Side is a render and its output from Pinned.
type Side struct {
	Render Render
	Output
}

// Compare returns the differences between two sides, and the fields and names that are random on either and do not
// differ. Unlike manifest.Compare of the two outputs, it also looks with the second seed. So it finds a fixed value that
// equals the pinned one, and a change in a branch that the first seed does not take.
func Compare(ctx context.Context, before, after Side) (differences, random []manifest.Difference, err error) {
	differences, err = manifest.Compare(before.Texts, after.Texts)
	if err != nil || !before.varies && !after.varies {
		return differences, nil, err
	}
	var seconds [2][]manifest.Text
	for i, side := range []Side{before, after} {
		seconds[i], err = reseeded(ctx, side.Render, side.Output)
		if err != nil {
			return nil, nil, err
		}
		noise, err := manifest.Noise(side.Texts, seconds[i])
		if err != nil {
			return nil, nil, err
		}
		random = append(random, noise...)
	}
	hidden, err := manifest.Compare(seconds[0], seconds[1])
	if err != nil {
		return nil, nil, err
	}
	differences = withHidden(differences, hidden, random)
	return differences, unchanged(random, differences), nil
}

// Equal reports whether Compare would find no difference. It renders again only if the pinned outputs have none.
func Equal(ctx context.Context, before, after Side) (bool, error) {
	differences, err := manifest.Compare(before.Texts, after.Texts)
	if err != nil || len(differences) > 0 {
		return false, err
	}
	differences, _, err = Compare(ctx, before, after)
	return err == nil && len(differences) == 0, err
}

// unchanged returns each of the random fields once, unless it is among the differences.
func unchanged(random, differences []manifest.Difference) (out []manifest.Difference) {
	type place struct {
		object       manifest.ID
		source, path string
	}
	seen := map[place]bool{}
	changed := placesOf(differences)
	for _, r := range random {
		at := place{r.Object, r.Source, r.Path.String()}
		if !seen[at] && !changed.cover(r) {
			out = append(out, r)
		}
		seen[at] = true
	}
	slices.SortStableFunc(out, byPlace)
	return out
}

// withHidden adds the differences that only the second seed shows. An object with a random name has another name with
// that seed, so its differences are added only if its template has none yet.
func withHidden(differences, hidden, random []manifest.Difference) []manifest.Difference {
	type template struct{ source, kind string }
	renamed, differs := map[template]bool{}, map[template]bool{}
	for _, r := range random {
		if r.Change == manifest.Renamed {
			renamed[template{r.Source, r.Object.Kind}] = true
		}
	}
	for _, d := range differences {
		differs[template{d.Source, d.Object.Kind}] = true
	}
	found := placesOf(differences)
	for _, d := range hidden {
		of := template{d.Source, d.Object.Kind}
		if !found.cover(d) && (!renamed[of] || !differs[of]) {
			differences = append(differences, d)
		}
	}
	slices.SortStableFunc(differences, byPlace)
	return differences
}

func byPlace(a, b manifest.Difference) int {
	return cmp.Or(cmp.Compare(a.Object.String(), b.Object.String()), a.Path.Compare(b.Path))
}

// places holds the paths of differences by object.
type places map[manifest.ID][]values.Path

func placesOf(differences []manifest.Difference) places {
	out := places{}
	for _, d := range differences {
		out[d.Object] = append(out[d.Object], d.Path)
	}
	return out
}

// cover reports whether one of the places is at, above or below that of d.
func (p places) cover(d manifest.Difference) bool {
	return slices.ContainsFunc(p[d.Object], func(at values.Path) bool { return at.HasPrefix(d.Path) || d.Path.HasPrefix(at) })
}
