package manifest

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/diff"
	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxPaths limits the number of differing fields reported for one object.
const maxPaths = 100

type objectPair struct {
	id            ID
	before, after object
	renamed       bool // the name changes on every render
}

// compare returns the fields that differ, except for the given random fields.
func (c objectPair) compare(noise []Difference, spent *effort) ([]Difference, error) {
	fail := func(err error) ([]Difference, error) {
		return nil, fmt.Errorf("%s: compare %s: %w", c.before.source, c.id, err)
	}
	if isCRD(c.id) {
		trimEqualSchemas(c.before.tree.Object, c.after.tree.Object)
	}
	before, err := canonical(c.before.tree)
	if err != nil {
		return fail(err)
	}
	after, err := canonical(c.after.tree)
	if err != nil {
		return fail(err)
	}
	random := slices.Concat(c.randomName(), noise)
	for _, n := range random {
		n.blank(before.Object)
		n.blank(after.Object)
	}
	found, err := differingPaths(before, after, spent.allows(c))
	if err != nil {
		return fail(err)
	}
	a, b, paths := found.before, found.after, found.paths
	if len(paths) > 0 {
		paths = edited(paths, written(c.before.tree, random), written(c.after.tree, random))
	}
	if !found.modified && len(paths) == 0 {
		return nil, nil
	}
	var out []Difference
	for _, path := range paths {
		d := Difference{Object: c.id, Source: c.before.source, Change: Changed, Path: path, Secret: c.secret(path), Immutable: Immutable(c.id, a, b, path)}
		x, y := shownValue(before.Object, a, path), shownValue(after.Object, b, path)
		d.lines = changedLines(x, y, d.encoded())
		if !d.Secret {
			d.Before, d.After = x, y
		}
		out = append(out, d)
	}
	if len(out) == 0 {
		// gitops-engine reports a modification, but the normalised objects are equal.
		out = append(out, Difference{Object: c.id, Source: c.before.source, Change: Changed, Secret: c.secret(nil)})
	}
	out[0].Breaking = Breaking(c.id, c.before.tree.Object, c.after.tree.Object)
	return out, nil
}

// differing holds the paths at which two objects differ, and the forms of the objects that the paths point into.
type differing struct {
	before, after map[string]any
	paths         []values.Path
	modified      bool // as gitops-engine says
}

// differingPaths compares two results of the canonical function. It does without the engine, and so without defaults, if
// a field of the wrong type makes that fail on one of them.
func differingPaths(before, after *unstructured.Unstructured, useEngine bool) (differing, error) {
	a, b := before.Object, after.Object
	paths := values.Differences(a, b, math.MaxInt)
	if !useEngine || onlyStringsChange(a, b, paths) {
		return differing{a, b, paths, false}, nil
	}
	forward, errForward := normalised(after, before)
	backward, errBackward := normalised(before, after)
	if errForward != nil || errBackward != nil {
		if !engineReads(before) && !engineReads(after) {
			return differing{}, errNotComparable
		}
		return differingPaths(before, after, false)
	}
	modified := forward.modified || backward.modified || before.GetAPIVersion() != after.GetAPIVersion()
	onlyDirective := (forward.hadDirective || backward.hadDirective) && values.Equal(forward.live, backward.live)
	if !modified || onlyDirective {
		return differing{a, b, missedByEngine(a, b), false}, nil
	}
	return differing{forward.live, backward.live, values.Differences(forward.live, backward.live, math.MaxInt), true}, nil
}

// onlyStringsChange reports whether there are paths, and both objects have a string that is not empty at each. No default
// can make up for such a change, so the engine, which is slow, would find the same paths.
func onlyStringsChange(before, after map[string]any, paths []values.Path) bool {
	isOther := func(path values.Path) bool { return !hasString(before, path) || !hasString(after, path) }
	return len(paths) > 0 && !slices.ContainsFunc(paths, isOther)
}

func engineReads(object *unstructured.Unstructured) bool {
	_, err := normalised(object, object)
	return err == nil
}

// secret reports whether path is in a Secret, or in the data of a Secret template embedded in another object, such as a
// policy or a composition.
func (c objectPair) secret(path values.Path) bool {
	if isSecret(c.id) {
		return true
	}
	for i := range path {
		for _, o := range []object{c.before, c.after} {
			v, _ := values.Lookup(o.tree.Object, path[:i])
			m, _ := v.(map[string]any)
			if i > 0 && m["kind"] == "Secret" && (path[i].Key == "data" || path[i].Key == "stringData") {
				return true
			}
		}
	}
	return false
}

func isSecret(id ID) bool { return id.Group == "" && id.Kind == "Secret" }

// randomName returns the fields of the object's name, if that is random.
func (c objectPair) randomName() []Difference {
	var out []Difference
	if c.renamed {
		for _, key := range []string{"name", "generateName"} {
			out = append(out, Difference{Object: c.id, Path: values.Path{}.Key("metadata").Key(key)})
		}
	}
	return out
}

// randomFields returns the random fields of each object.
func randomFields(noise []Difference) map[ID][]Difference {
	out := map[ID][]Difference{}
	for _, n := range noise {
		if n.Change == Changed && len(n.Path) > 0 {
			out[n.Object] = append(out[n.Object], n)
		}
	}
	return out
}

// canonical returns an object as gitops-engine reads it. A known kind is converted through its Go type, and a Secret's
// stringData is moved to data. A diff against nil does this conversion, and ignores the annotations that select a diff
// strategy.
func canonical(object *unstructured.Unstructured) (out *unstructured.Unstructured, err error) {
	defer func() {
		if recover() != nil { // the engine panics on unexpected input
			err = errNotComparable
		}
	}()
	result, err := diff.Diff(context.Background(), object.DeepCopy(), nil, diff.WithLogr(logr.Discard())) // Only a server-side diff uses the context.
	if err != nil {
		return nil, errNotComparable
	}
	out = &unstructured.Unstructured{}
	if out.UnmarshalJSON(result.PredictedLive) != nil {
		return nil, errNotComparable
	}
	return out, nil
}

type normalForm struct {
	live     map[string]any
	modified bool
	// hadDirective is true if the engine left a directive beside a default, which it then counts as a modification.
	hadDirective bool
}

// normalised runs gitops-engine's diff on two results of the canonical function. The result holds the live object with
// the defaults of its type.
func normalised(config, live *unstructured.Unstructured) (out normalForm, err error) {
	defer func() {
		if recover() != nil { // the engine panics on unexpected input
			err = errNotComparable
		}
	}()
	result, err := diff.TwoWayDiff(config.DeepCopy(), live.DeepCopy())
	if err != nil {
		return normalForm{}, errNotComparable
	}
	tree := &unstructured.Unstructured{}
	if tree.UnmarshalJSON(result.NormalizedLive) != nil { // keeps integers exact
		return normalForm{}, errNotComparable
	}
	hadDirective := dropRetainKeys(tree.Object)
	return normalForm{live: tree.Object, modified: result.Modified, hadDirective: hadDirective}, nil
}

// dropRetainKeys removes a directive of strategic merge patches, and reports whether it found one.
func dropRetainKeys(value any) (found bool) {
	const directive = "$retainKeys"
	switch v := value.(type) {
	case map[string]any:
		_, found = v[directive]
		delete(v, directive)
		for _, child := range v {
			found = dropRetainKeys(child) || found
		}
	case []any:
		for _, item := range v {
			found = dropRetainKeys(item) || found
		}
	}
	return found
}

// errNotComparable replaces the engine's errors, which can quote secrets.
var errNotComparable = fmt.Errorf("%w: invalid field types", ErrObject)

// blank removes the differing field or lines from the tree, if present. A list item is set to its zero value instead,
// so the other items keep their indexes.
func (d Difference) blank(tree map[string]any) {
	parent, ok := any(tree), true
	if len(d.Path) > 1 {
		parent, ok = values.Lookup(tree, d.Path[:len(d.Path)-1])
	}
	last := d.Path[len(d.Path)-1]
	switch p := parent.(type) {
	case map[string]any:
		switch v, there := p[last.Key]; {
		case !ok || last.IsIndex || !there:
		case d.lines != nil:
			p[last.Key] = withoutLines(v, d.lines, d.encoded())
		default:
			delete(p, last.Key)
		}
	case []any:
		switch {
		case !ok || !last.IsIndex || last.Index >= len(p):
		case d.lines != nil:
			p[last.Index] = withoutLines(p[last.Index], d.lines, d.encoded())
		default:
			p[last.Index] = zero(p[last.Index])
		}
	}
}

func zero(v any) any {
	switch v.(type) {
	case string:
		return ""
	case map[string]any:
		return map[string]any{}
	case []any:
		return []any{}
	case bool:
		return false
	}
	return float64(0)
}

func sortedUnique(list []Difference) []Difference {
	sortDifferences(list)
	return slices.CompactFunc(list, func(a, b Difference) bool {
		return a.Source == b.Source && a.Change == b.Change && a.name == b.name && a.samePlace(b)
	})
}
