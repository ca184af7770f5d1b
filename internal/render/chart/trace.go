package chart

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Leaf is a leaf of the .Values that templates see (as in values.Leaves), or a key that a null deleted.
type Leaf struct {
	Path values.Path
	// Value is the effective value, with numbers as json.Number. It is nil if Gone is set.
	Value any
	// Entries lists the keys in values files that set the leaf, the winning entry first. It is empty for an empty map that
	// Helm adds itself.
	Entries []Entry
	// Gone is true if templates do not see the key, because the winning entry is a null that deletes it.
	Gone bool
}

// Entry is a key of a values file.
type Entry struct {
	// Layer is the index of the user's layer, or -1 for a chart's defaults.
	Layer int
	// Defaults is the chart's values.yaml if Layer is -1, and nil otherwise.
	Defaults *Defaults
	// Path is the path in the file. It differs from the leaf's path for subchart defaults, globals and imported values.
	Path values.Path
	// Value is the value in the file. Numbers in a user's layer keep their digits.
	Value any
}

// ErrUntraced means that Trace cannot reproduce Helm's result. The only known cause is a nested subchart that is used
// under two aliases with import-values, seen only in generated charts.
var ErrUntraced = errors.New("cannot trace the origin of its values")

// Trace returns the origin of each value that templates see, sorted by path. The layers are the user's values files,
// lowest precedence first. It returns the errors of Effective, or an error that wraps ErrUntraced.
//
// Trace runs Helm's coalescing on marked copies of the files. In a copy, each value is replaced by a mark that
// identifies it, and each map has an extra marker key. This works because Helm reads values only to enable subcharts,
// and Trace does that step first, with the real values. The result is checked against Effective.
func (c *Chart) Trace(layers ...map[string]any) ([]Leaf, error) {
	user, marked := map[string]any{}, map[string]any{}
	t := &tracer{layers: len(layers)}
	for i, layer := range layers {
		user = values.Merge(user, layer)
		marked = values.Merge(marked, t.mark(layer, nil, source{layer: i}))
	}
	effective, err := c.Effective(user)
	if err != nil {
		return nil, err
	}
	own, err := t.processed(c, user)
	if err != nil {
		return nil, err
	}
	pruned := &stash{}
	if !t.sharesSubchart { // What one alias leaves alone, another can override.
		c.pruner().pruneClone(pruned, own, marked, c.major)
	}
	err = c.process(own, subchartMaps(own)) // applies import-values; user values do not affect them
	var out map[string]any
	if err == nil {
		out, err = c.library().Coalesce(own, marked)
	}
	if err == nil {
		pruned.restore(out)
		err = t.walk(out, effective, nil)
	}
	if err != nil {
		return nil, fmt.Errorf("chart %s: %w: %w", c.Name(), ErrUntraced, err)
	}
	slices.SortStableFunc(t.leaves, func(a, b Leaf) int { return a.Path.Compare(b.Path) })
	return t.leaves, nil
}

// walk collects the leaves of a marked map. If that map differs from the effective values, the error names the path.
func (t *tracer) walk(marked, effective map[string]any, at values.Path) error {
	var from []source // the maps that were merged into this one
	keys := map[string]bool{}
	for key, v := range marked {
		if id, ok := v.(mark); ok && strings.HasPrefix(key, markKey) {
			from = append(from, t.sources[id])
			continue
		}
		keys[key] = true
	}
	if len(keys) != len(effective) {
		return fmt.Errorf("unexpected keys at %s", at)
	}
	if len(keys) == 0 && len(at) > 0 {
		t.leaves = append(t.leaves, Leaf{Path: at, Value: effective, Entries: t.entries(from, at)})
	}
	for _, s := range from {
		m, _ := s.value.(map[string]any)
		for key := range m {
			keys[key] = true
		}
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		var err error
		v, there := marked[key]
		seen, visible := effective[key]
		m, isMap := v.(map[string]any)
		below, bothMaps := seen.(map[string]any)
		switch {
		case there != visible || isMap != bothMaps:
			err = fmt.Errorf("unexpected value at %s", at.Key(key))
		case isMap:
			err = t.walk(m, below, at.Key(key))
		default:
			err = t.leaf(v, Leaf{Path: at.Key(key), Value: withJSONNumbers(seen), Gone: !there}, from)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// leaf records a value that is not a map. v is the value's mark, or nil for a null. The from argument lists the maps
// that were merged into its parent.
func (t *tracer) leaf(v any, leaf Leaf, from []source) error {
	key := leaf.Path[len(leaf.Path)-1].Key
	var sources []source
	for _, s := range from {
		m, _ := s.value.(map[string]any)
		if item, has := m[key]; has {
			if s.value = item; slices.Equal(s.path, leaf.Path[:len(leaf.Path)-1]) {
				s.path = leaf.Path // share the path: copying it is slow for deep leaves
			} else {
				s.path = s.path.Key(key)
			}
			sources = append(sources, s)
		}
	}
	leaf.Entries = t.entries(sources, leaf.Path)
	decides := func(e Entry) bool { return e.Value == nil }
	if id, ok := v.(mark); ok {
		winner := t.sources[id]
		if !values.Equal(leaf.Value, withJSONNumbers(winner.value)) {
			return fmt.Errorf("unexpected value at %s", leaf.Path)
		}
		decides = func(e Entry) bool {
			return e.Layer == winner.layer && e.Defaults == winner.file() && slices.Equal(e.Path[:len(e.Path)-1], winner.path)
		}
	}
	first := slices.IndexFunc(leaf.Entries, decides)
	if first < 0 {
		return fmt.Errorf("unknown source for %s", leaf.Path)
	}
	winner := leaf.Entries[first]
	leaf.Entries = slices.Insert(slices.Delete(leaf.Entries, first, first+1), 0, winner)
	t.leaves = append(t.leaves, leaf)
	return nil
}
