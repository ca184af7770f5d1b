package random

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Side is a render and its output from Pinned.
type Side struct {
	Render Render
	Output
}

// Compare returns the differences between two sides, and the fields and names that are random on either and have not
// changed. Unlike manifest.Compare of the two outputs, it also looks with the second seed. So it finds a fixed value
// that equals the pinned one, and a change in a branch that the first seed does not take.
func Compare(ctx context.Context, before, after Side) (differences, random []manifest.Difference, err error) {
	differences, err = manifest.Compare(before.Texts, after.Texts)
	if err != nil || !before.varies && !after.varies {
		return differences, nil, err
	}
	var seconds [2][]manifest.Text
	for i, side := range []Side{before, after} {
		seconds[i], err = Reseeded(ctx, side.Render, side.Output)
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
	if len(differences) == 0 || len(random) > maxBlanked {
		return differences, unchanged(random, differences), nil
	}
	// With different seeds, the sides differ in all that is random, as two real renders do.
	blanked, err := manifest.Compare(before.Texts, seconds[1], random...)
	if err != nil {
		return nil, nil, err
	}
	inRandom := blank(differences, blanked)
	return differences, unchanged(random, inRandom), nil
}

// maxBlanked limits the random fields and lines that are taken out of differences. Each line takes a pass over its text.
const maxBlanked = 1000

// blank replaces each difference with its counterpart in blanked, where the random lines, items and names are left out.
// It returns the differences without a counterpart, which lie wholly in a random part.
func blank(differences, blanked []manifest.Difference) (inRandom []manifest.Difference) {
	forms := map[place][]manifest.Difference{}
	for _, d := range blanked {
		at := placeOf(d)
		if strings.HasPrefix(at.object.Name, anyName) {
			at.object.Name = anyName
		}
		forms[at] = append(forms[at], d)
	}
	for i, d := range differences {
		at := placeOf(d)
		if len(forms[at]) == 0 {
			at.object.Name = anyName
		}
		if len(forms[at]) == 0 || forms[at][0].Change != d.Change {
			inRandom = append(inRandom, d)
			continue
		}
		differences[i] = forms[at][0]
		forms[at] = forms[at][1:]
	}
	slices.SortStableFunc(differences, byPlace)
	return inRandom
}

// anyName is how a manifest.Difference starts a random name.
const anyName = "*"

type place struct {
	object       manifest.ID
	source, path string
}

func placeOf(d manifest.Difference) place { return place{d.Object, d.Source, d.Path.String()} }

// Equal reports whether Compare would find no difference. It renders again only if the pinned outputs have none.
func Equal(ctx context.Context, before, after Side) (bool, error) {
	if firstChangeShows(before.Texts, after.Texts) {
		return false, nil
	}
	differences, err := manifest.Compare(before.Texts, after.Texts)
	if err != nil || len(differences) > 0 {
		return false, err
	}
	differences, _, err = Compare(ctx, before, after)
	return err == nil && len(differences) == 0, err
}

// firstChangeShows reports whether the first documents that differ are one object with a changed field. The others need not be
// parsed then.
func firstChangeShows(before, after []manifest.Text) bool {
	for i := range min(len(before), len(after)) {
		if before[i] != after[i] {
			differences, _ := manifest.Compare(before[i:i+1], after[i:i+1]) // The comparison of all has the error too.
			return slices.ContainsFunc(differences, func(d manifest.Difference) bool { return d.Change == manifest.Changed })
		}
	}
	return false
}

// unchanged returns each of the random fields once, unless it is among the differences.
func unchanged(random, differences []manifest.Difference) (out []manifest.Difference) {
	seen := map[place]bool{}
	changed := placesOf(differences)
	for _, r := range random {
		at := placeOf(r)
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
