package random

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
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
	for _, r := range random {
		at := place{r.Object, r.Source, r.Path.String()}
		if !seen[at] && !covers(differences, r) {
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
	found := slices.Clone(differences)
	for _, d := range hidden {
		renamed := slices.ContainsFunc(random, func(r manifest.Difference) bool {
			return r.Change == manifest.Renamed && r.Source == d.Source && r.Object.Kind == d.Object.Kind
		})
		known := slices.ContainsFunc(found, func(x manifest.Difference) bool { return x.Source == d.Source })
		if !covers(found, d) && (!renamed || !known) {
			differences = append(differences, d)
		}
	}
	slices.SortStableFunc(differences, byPlace)
	return differences
}

func byPlace(a, b manifest.Difference) int {
	return cmp.Or(cmp.Compare(a.Object.String(), b.Object.String()), a.Path.Compare(b.Path))
}

// covers reports whether one of the differences is at, above or below the place of d.
func covers(differences []manifest.Difference, d manifest.Difference) bool {
	return slices.ContainsFunc(differences, func(x manifest.Difference) bool {
		return x.Object == d.Object && (x.Path.HasPrefix(d.Path) || d.Path.HasPrefix(x.Path))
	})
}
