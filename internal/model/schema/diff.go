package schema

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Kind is the kind of a Change.
type Kind string

// The kinds of changes.
const (
	// Came means that the key was added, and Went that it was removed.
	Came Kind = "came"
	Went Kind = "went"
	// Narrowed means that the key allows fewer values, and Widened that it allows more.
	Narrowed Kind = "narrowed"
	Widened  Kind = "widened"
	// Retyped means that the key gained some types and lost others. Changed means that it gained and lost allowed values.
	Retyped Kind = "retyped"
	Changed Kind = "changed"
)

const (
	// maxChanges limits the changes in a Comparison.
	maxChanges = 5_000

	// maxDiffSteps limits the work of a comparison, in pairs of subschemas.
	maxDiffSteps = 400_000
)

// Change is one difference between two schemas. Its fields may quote the schemas, but never a user's values.
type Change struct {
	// Path is the key, such as controller.image.tag. [] means the items of a list, and * any unnamed key.
	Path string
	Kind Kind
	// Keyword is the JSON Schema keyword that changed. It is empty for Came and Went.
	Keyword string
	// Old and New describe the constraint in each schema. They are empty if it is absent.
	Old, New string
	// Breaking is true if the new schema may reject values that the old schema accepts.
	Breaking bool
	// Unknown is true if the effect of the change cannot be determined. Such a change counts as breaking.
	Unknown bool
	// Defaulted is true if the key became required, but the chart's default values set it.
	Defaulted bool

	path values.Path
}

// Comparison is the result of Compare. It is empty if both schemas accept the same values.
type Comparison struct {
	Changes []Change // sorted by path
	// Cut is true if Changes is incomplete, because there were too many changes or the schemas are too large. Breaking
	// changes are dropped last. If one may have been missed, Changes includes a placeholder that is marked as breaking.
	Cut bool
}

// Compare compares two schemas key by key. If no change is breaking, the new schema accepts all values that the old one
// accepts. This guarantee excludes added keys: those that the old schema did not name, match or constrain. A change
// inside the keywords "anyOf", "oneOf", "if", "not" and the like is marked as Unknown.
//
// The defaults argument holds the new chart's default values. A newly required key is not breaking if it has a default,
// because the key can then be missing only if a null deletes it.
func Compare(before, after *Schema, defaults map[string]any) Comparison {
	return compare(before, after, defaults, false)
}

// compare implements Compare. If strict is set, added keys are compared too.
func compare(before, after *Schema, defaults map[string]any, strict bool) Comparison {
	if reflect.DeepEqual(before.doc, after.doc) && reflect.DeepEqual(before.others, after.others) {
		return Comparison{}
	}
	t := table{before: before, after: after, strict: strict, open: map[[2]string]bool{}, changes: map[[2]string]Change{},
		equality: equality{left: maxDiffSteps, results: map[[2]*subschema]bool{}}}
	t.compare(newNode(before.compiled), newNode(after.compiled), nil)
	if t.cut {
		t.add(Change{Kind: Changed, Breaking: true, Unknown: true, Keyword: keywordSize})
	}
	if keyword := cmp.Or(after.dynamic, before.dynamic); keyword != "" {
		t.add(Change{Kind: Changed, Breaking: true, Unknown: true, Keyword: keyword})
	}
	var breaking, others []Change
	for _, c := range slices.SortedFunc(maps.Values(t.changes), Change.compare) {
		if def, _ := values.Lookup(defaults, c.path); c.Keyword == "required" && c.Breaking && def != nil {
			c.Breaking, c.Defaulted = false, true
		}
		if c.Breaking {
			breaking = append(breaking, c)
		} else {
			others = append(others, c)
		}
	}
	listed := slices.Concat(breaking, others)[:min(len(t.changes), maxChanges)]
	slices.SortFunc(listed, Change.compare)
	return Comparison{Changes: listed, Cut: t.cut || len(t.changes) > maxChanges}
}

func (c Change) compare(d Change) int {
	return cmp.Or(c.path.Compare(d.path), cmp.Compare(c.Keyword, d.Keyword), cmp.Compare(c.Kind, d.Kind))
}
