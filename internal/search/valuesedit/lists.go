package valuesedit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// prepareLists makes an index name an item of the list that the app has. Helm's flag knows only the value files: it
// would start a default list anew, and fill any list with nulls up to the index. So prepareLists adds assignments that
// copy the default lists first, and returns an error for an index that leaves a gap. The chart may be nil.
func (e *editor) prepareLists(assignments []values.Assignment, loaded *chart.Chart) ([]values.Assignment, error) {
	if !slices.ContainsFunc(assignments, mayHaveIndex) {
		return assignments, nil
	}
	a := e.App
	var err error
	a.Custom, err = e.parser.Parse(e.file, e.Text)
	if err != nil {
		return nil, err
	}
	before := &values.Document{Name: e.file, Values: a.User()}
	copies := defaultLists(before.Values, assignments, loaded)
	before, err = before.Set(copies)
	if err != nil {
		return nil, err
	}
	after, err := before.Set(assignments)
	if err != nil {
		return nil, e.explain(err, assignments)
	}
	if !slices.ContainsFunc(assignments, mayWriteNull) {
		if err := findGap(before.Values, after.Values, nil); err != nil {
			return nil, err
		}
	}
	return slices.Concat(copies, assignments), nil
}

// mayHaveIndex also looks at the value, because one flag can hold several assignments, as in a=1,b[0]=2.
func mayHaveIndex(a values.Assignment) bool {
	return strings.Contains(a.Name, "[") || !a.JSON && strings.Contains(a.Value, "[")
}

// setsOnlyItems reports whether assignments have made a list by setting items of it, as args[0]=x does, and not the whole list.
// One flag can hold several assignments, so Helm's parser decides: a further item at the end survives only in the first case.
func setsOnlyItems(assignments []values.Assignment, key values.Path, result any) bool {
	items, isList := result.([]any)
	if !isList || len(assignments) == 0 {
		return false
	}
	longer := append(slices.Clip(items), nil)
	assigned, err := (&values.Document{Values: values.Nested(key, longer)}).Set(assignments)
	if err != nil {
		return false
	}
	left, _ := values.At(assigned.Values, key).([]any)
	return len(left) == len(longer)
}

func mayWriteNull(a values.Assignment) bool {
	return !a.String && strings.Contains(strings.ToLower(a.Value), "null")
}

// defaultLists returns the assignments that copy each list which the given ones set, if only the chart has it.
func defaultLists(user map[string]any, assignments []values.Assignment, loaded *chart.Chart) (copies []values.Assignment) {
	var lists []values.Path
	withScalars := user // An assignment can enable the subchart that has the list.
	for _, leaf := range assignedLeaves(assignments) {
		_, isList := leaf.Value.([]any)
		_, isSet := values.Lookup(user, leaf.Path)
		switch {
		case !isList:
			scalar := map[string]any{}
			values.Put(scalar, leaf.Path, leaf.Value)
			withScalars = values.Merge(withScalars, scalar)
		case !isSet:
			lists = append(lists, leaf.Path)
		}
	}
	if len(lists) == 0 || loaded == nil {
		return nil
	}
	effective, _ := loaded.Effective(withScalars) // The checks of the edit report this error.
	for _, path := range lists {
		value, _ := values.Lookup(effective, path)
		if items, _ := value.([]any); len(items) > 0 {
			copies = append(copies, values.Assignment{Name: path.Name(), Value: phrase.JSON(items), JSON: true})
		}
	}
	return copies
}

// findGap returns an error if a list has got a null beyond its old end.
func findGap(before, after any, at values.Path) error {
	switch after := after.(type) {
	case map[string]any:
		old, _ := before.(map[string]any)
		for _, key := range values.Keys(after, nil) {
			if err := findGap(old[key], after[key], append(at, values.Step{Key: key})); err != nil {
				return err
			}
		}
	case []any:
		old, _ := before.([]any)
		for i, item := range after {
			var oldItem any
			if i < len(old) {
				oldItem = old[i]
			} else if item == nil {
				return fmt.Errorf("cannot set %s, because %s has %s; the next index is %d",
					at.Index(len(after)-1), at, finding.Count(i, "item"), i)
			}
			if err := findGap(oldItem, item, append(at, values.Step{Index: i, IsIndex: true})); err != nil {
				return err
			}
		}
	}
	return nil
}
