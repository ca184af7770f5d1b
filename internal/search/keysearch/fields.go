package keysearch

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// goal is one wanted field of an object.
type goal struct {
	treediff.Change
	object                    manifest.ID
	objectBefore, objectAfter map[string]any
	shown                     map[string]any // It is Want.Shown.
	template                  string
	isInBulk, isExact         bool

	// text is Before as a text, and changedText holds its lines that change. shareOf fills both on first use.
	text, changedText string
	// read is what the template reads for the field.
	read templatereads.Field
	// sources holds each probe whose marker has arrived.
	probes, sources []*probe
	// templates holds the probes whose keys have a template that the wanted value would replace. They give no options.
	// valueTemplate is the one among them that makes the field, or nil.
	templates     []*probe
	valueTemplate *probe
	options       []option
	miss          *Miss
}

// Fields returns the fields and items in which the wanted object differs.
func (w Want) Fields() []treediff.Change {
	if w.Only != nil {
		return w.Only
	}
	before, after := asObject(w.Before), asObject(w.After)
	changes := treediff.ChangesToMake(before, after)
	if !w.IsExact {
		return withSplitMaps(changes)
	}
	changes = slices.DeleteFunc(changes, func(c treediff.Change) bool { return isStoredAlike(c, before, after) })
	return withWholeEmptied(withSplitMaps(changes), before, after)
}

// Without returns the wanted object without the changes of some fields.
func (w Want) Without(fields ...treediff.Path) Want {
	isLeftOut := map[string]bool{}
	for _, field := range fields {
		isLeftOut[itempath.String(field)] = true
	}
	w.Only = append([]treediff.Change{}, group.Where(w.Fields(), func(c treediff.Change) bool { return !isLeftOut[itempath.String(c.Path)] })...)
	return w
}

// goalsOf returns a goal for each field or item in which w.After differs from w.Before.
func goalsOf(w Want) (goals []*goal) {
	blank := w.blankGoal()
	for _, change := range w.Fields() {
		goals = append(goals, blank.with(change))
	}
	return goals
}

// blankGoal returns a goal of the object that has no field yet.
func (w Want) blankGoal() goal {
	return goal{object: w.ID, objectBefore: asObject(w.Before), objectAfter: asObject(w.After), shown: w.Shown, template: w.Template, isExact: w.IsExact}
}

// with returns a copy of a blank goal for one change.
func (g goal) with(change treediff.Change) *goal {
	g.Change = change
	return &g
}

func (g *goal) isBoolean() bool {
	_, wasBoolean := g.Before.(bool)
	_, becomesBoolean := g.After.(bool)
	return wasBoolean || becomesBoolean
}

// withSplitMaps splits the addition of a map into one change for each entry, because a different key of the values may set
// each entry. A new item of a list is not split.
func withSplitMaps(whole []treediff.Change) (changes []treediff.Change) {
	for _, change := range whole {
		entries, _ := change.After.(map[string]any)
		isNewMap := len(entries) > 0 && treediff.IsAbsent(change.Before)
		if !isNewMap || treediff.IsItem(change.Path) {
			changes = append(changes, change)
			continue
		}
		for _, inner := range withSplitMaps(treediff.Changes(map[string]any{}, entries)) {
			inner.Path = slices.Concat(change.Path, inner.Path)
			changes = append(changes, inner)
		}
	}
	return changes
}

// asObject is like values.AsInFile, and drops the fields that are null, as the API server does.
func asObject(object map[string]any) map[string]any {
	return values.WithoutNulls(values.AsInFile(object))
}

// isMasked reports whether a change touches a field or list item that the user saw masked, wholly or in part.
func (g *goal) isMasked(c treediff.Change) bool {
	if g.shown == nil {
		return false
	}
	if endsInIndex(c.Path) {
		items, _ := treediff.At(g.shown, parentOf(c.Path)).([]any)
		isShownInFull := count(items, c.After) > 0
		return !isShownInFull
	}
	shown := treediff.At(g.shown, c.Path)
	return treediff.IsAbsent(shown) || HasMask(shown)
}

// isMetBy reports whether a rendered object has the wanted value in the goal's field.
func (g *goal) isMetBy(object map[string]any) bool {
	if object == nil {
		return false
	}
	if endsInIndex(g.Path) {
		return g.hasWantedItemCounts(object)
	}
	found := valuesAt(object, g.Path)
	wantsRemoval := treediff.IsAbsent(g.After)
	if wantsRemoval {
		matters := func(value any) bool {
			if !values.IsEmpty(value) {
				return true
			}
			mayDifferFromMissing := g.isExact && value != nil
			return mayDifferFromMissing && differsFromMissing(g.objectAfter, g.Path, value)
		}
		return !slices.ContainsFunc(found, matters)
	}
	return len(found) == 1 && g.isWantedValue(found[0])
}

// hasWantedItemCounts reports whether the goal's old and new list item each occur in a rendered object as often as in the
// wanted object. Want.OtherList looks at their positions, once all changes are made.
func (g *goal) hasWantedItemCounts(object map[string]any) bool {
	list := parentOf(g.Path)
	rendered, _ := treediff.At(object, list).([]any)
	wanted, _ := treediff.At(g.objectAfter, list).([]any)
	hasWantedCount := func(item any) bool { return count(rendered, item) == count(wanted, item) }
	return hasWantedCount(g.Before) && hasWantedCount(g.After)
}

// isWantedValue reports whether a rendered value satisfies the goal. A list item may have further fields.
func (g *goal) isWantedValue(rendered any) bool {
	wanted := g.After
	if treediff.IsItem(g.Path) {
		return hasFields(rendered, wanted)
	}
	if image, isText := wanted.(string); isText && g.isImage() && rendered == workload.WithDockerHub(image) {
		return rendered != g.Before
	}
	// A quantity means the same as a number and as a string, as in cpu: 1 and cpu: "1".
	areQuantities := kubefields.BothQuantities(itempath.Key(lastKeys(g.Path)), rendered, wanted)
	isSameQuantity := areQuantities && fmt.Sprint(rendered) == fmt.Sprint(wanted) && !g.needsWantedType()
	return isSameQuantity || values.Equal(rendered, wanted)
}

// needsWantedType reports whether it matters that the field is a number or a string, as wanted. It does in an exact object, since
// minAvailable: "1" is not 1, except for a new amount of a resource.
func (g *goal) needsWantedType() bool {
	isAmount := slices.ContainsFunc(g.Path, func(step treediff.Step) bool { return step.Key == "resources" || step.Key == "hard" })
	onlyTypeChanges := fmt.Sprint(g.Before) == fmt.Sprint(g.After)
	return g.isExact && (onlyTypeChanges || !isAmount)
}

// lastKeys returns the steps of path after its last list item: resources.limits for containers[0].resources.limits. A path
// without a list item is returned whole.
func lastKeys(path treediff.Path) treediff.Path {
	start := len(path)
	for start > 0 && !treediff.IsItem(path[:start]) {
		start--
	}
	return path[start:]
}

// valuesAt returns all values at path below value. Unlike treediff.At, it follows each item that a selector such as [name=A]
// matches.
func valuesAt(value any, path treediff.Path) (found []any) {
	if len(path) == 0 {
		return slices.DeleteFunc([]any{value}, treediff.IsAbsent)
	}
	if path[0].Item == nil {
		return valuesAt(treediff.At(value, path[:1]), path[1:])
	}
	items, _ := value.([]any)
	for _, i := range path[0].Item.Find(items) {
		found = append(found, valuesAt(items[i], path[1:])...)
	}
	return found
}

// count returns how many of items equal item. It returns 0 if item is treediff.Absent.
func count(items []any, item any) (n int) {
	for _, other := range items {
		if !treediff.IsAbsent(item) && values.Equal(other, item) {
			n++
		}
	}
	return n
}

// hasFields reports whether item has all the fields of wanted. Further fields are allowed, because a template may add
// some. If wanted is not a map, item must equal it.
func hasFields(item, wanted any) bool {
	fields, _ := item.(map[string]any)
	if wantedFields, isMap := wanted.(map[string]any); isMap {
		// If the item has the wanted fields, merging them in changes nothing.
		return fields != nil && values.Equal(values.Merge(fields, wantedFields), fields)
	}
	return values.Equal(item, wanted)
}

func parentOf(path treediff.Path) treediff.Path { return path[: len(path)-1 : len(path)-1] }

// isBelow reports whether a path leads to something inside ancestor, as resources.limits does for resources.
func isBelow(path, ancestor treediff.Path) bool {
	return len(path) > len(ancestor) && itempath.String(path[:len(ancestor)]) == itempath.String(ancestor)
}

// endsInIndex reports whether a path ends in a list item that it names by position, as args[2] does.
func endsInIndex(path treediff.Path) bool { return path[len(path)-1].IsIndex }

// isEmpty is like values.IsEmpty, but an empty string counts too.
func isEmpty(value any) bool { return value == "" || values.IsEmpty(value) }
