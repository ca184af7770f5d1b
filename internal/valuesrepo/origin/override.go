package origin

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/anchors"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Override is the result of editing an app's custom file.
type Override struct {
	// App is the app with the new custom file.
	App inventory.App
	// Text is the new custom file.
	Text []byte
	// Paths are the changed paths, sorted. It is empty if the app already has the values.
	Paths []values.Path
}

const maxSet = 1000

// ErrNotAbove means that the custom file cannot replace a managed map, because Helm would merge both maps.
var ErrNotAbove = errors.New("the custom file cannot replace the managed value")

// Set applies assignments to the app's values as Helm's --set does. It edits the given text of the custom file, and
// keeps everything else in the file. Changing an item of a managed list copies the whole list, because lists do not
// merge. A value with an anchor changes with all its aliases. Its errors wrap ErrNotAbove, or come from
// values.Document.Set and values.Revise.
func Set(a inventory.App, file string, text []byte, assignments []values.Assignment) (*Override, error) {
	custom, err := valuesinput.Parse(file, text)
	if err != nil {
		return nil, err
	}
	want := custom.Values
	a.Custom = &values.Document{Values: want} // This frees the nodes of the text before the values are copied.
	now := a.User()
	next, err := (&values.Document{Name: file, Values: now}).Set(assignments)
	if err != nil {
		return nil, err
	}
	out := &Override{App: a, Text: text}
	out.App.Custom = nil // The old values must not stay in memory while the new text is parsed.
	differences := values.Differences(now, next.Values, maxSet)
	for _, path := range differences {
		if i := slices.IndexFunc(path, func(s values.Step) bool { return s.IsIndex }); i >= 0 {
			path = path[:i]
		}
		if slices.ContainsFunc(out.Paths, func(p values.Path) bool { return p.Compare(path) == 0 }) {
			continue
		}
		v, _ := values.Lookup(next.Values, path)
		only := map[string]any{}
		values.Put(only, path, v)
		want = values.Merge(want, only)
		out.Paths = append(out.Paths, path)
	}
	if len(out.Paths) > 0 {
		a.Custom = &values.Document{Values: want}
		isReached := values.Equal(a.User(), next.Values)
		if !isReached && len(differences) == maxSet {
			return nil, finding.Errorf("the edit sets more than %d values; write them to the custom file with %s",
				maxSet, finding.Command("kubectl apl edit"))
		}
		if !isReached {
			return nil, fmt.Errorf("%s: %w: set each unwanted key to null", out.Paths[0], ErrNotAbove)
		}
		var followers []values.Path
		out.Text, followers, err = anchors.Revise(file, text, want)
		if err != nil {
			return nil, err
		}
		for _, follower := range followers {
			out.Paths = append(out.Paths, itempath.Key(itempath.Of(follower)))
		}
	}
	out.App.Custom, err = valuesinput.Parse(file, out.Text)
	if err != nil {
		return nil, err
	}
	return out, nil
}
