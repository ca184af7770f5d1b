package apicheck

import (
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTrials bounds the updates that are tried for one object. After that, a problem stays at the enclosing field.
const maxTrials = 100

// narrowing finds the changed fields behind the errors of an update. The API server often names only "spec", so each
// change below that is tried alone.
type narrowing struct {
	kind    validator
	request dryrun.Request
	trials  map[string]field.ErrorList // by the path that was changed
}

func newNarrowing(kind validator, request dryrun.Request) *narrowing {
	return &narrowing{kind: kind, request: request, trials: map[string]field.ErrorList{}}
}

func (n *narrowing) problems(err *field.Error) []dryrun.Problem {
	start, _ := resolve(err.Field, n.request.Object)
	message := reason(err, n.request.Object, n.request.Before)
	var out []dryrun.Problem
	for _, at := range n.causes(start, keyOf(err)) {
		out = append(out, dryrun.Problem{Type: dryrun.Immutable, At: at, Message: message})
	}
	return out
}

// causes returns the deepest fields at or below a path whose change alone gives the error, or else the path itself.
func (n *narrowing) causes(at values.Path, err errorKey) []values.Path {
	var found []values.Path
	for _, child := range n.changedChildren(at) {
		errs, tried := n.try(child)
		if !tried {
			return []values.Path{at}
		}
		if slices.ContainsFunc(errs, func(e *field.Error) bool { return keyOf(e) == err }) {
			found = append(found, n.causes(child, err)...)
		}
	}
	if len(found) == 0 {
		return []values.Path{at}
	}
	return found
}

// try updates only one field of the earlier manifest. It reports false if no trial is left.
func (n *narrowing) try(at values.Path) (field.ErrorList, bool) {
	errs, done := n.trials[at.String()]
	if done {
		return errs, true
	}
	if len(n.trials) == maxTrials {
		return nil, false
	}
	changed, _ := withChange(n.request.Before, n.request.Object, at).(map[string]any)
	errs = n.kind.update(n.request.Before, changed)
	n.trials[at.String()] = errs
	return errs, true
}

// changedChildren returns the keys or items that differ. It does not pair the items of lists with different lengths.
func (n *narrowing) changedChildren(at values.Path) []values.Path {
	before, _ := values.Lookup(n.request.Before, at)
	after, _ := values.Lookup(n.request.Object, at)
	var out []values.Path
	oldMap, wasMap := before.(map[string]any)
	newMap, isMap := after.(map[string]any)
	if wasMap && isMap {
		both := maps.Clone(oldMap)
		maps.Copy(both, newMap)
		for _, key := range slices.Sorted(maps.Keys(both)) {
			if !reflect.DeepEqual(oldMap[key], newMap[key]) {
				out = append(out, at.Key(key))
			}
		}
	}
	oldList, _ := before.([]any)
	newList, _ := after.([]any)
	if len(oldList) == len(newList) {
		for i := range newList {
			if !reflect.DeepEqual(oldList[i], newList[i]) {
				out = append(out, at.Index(i))
			}
		}
	}
	return out
}

// withChange returns the earlier value with one field as the later one has it. Both have the field's parent.
func withChange(before, after any, at values.Path) any {
	if len(at) == 0 {
		return after
	}
	step := at[0]
	if step.IsIndex {
		out := slices.Clone(before.([]any))
		out[step.Index] = withChange(out[step.Index], after.([]any)[step.Index], at[1:])
		return out
	}
	out := maps.Clone(before.(map[string]any))
	value, kept := after.(map[string]any)[step.Key]
	if kept {
		out[step.Key] = withChange(out[step.Key], value, at[1:])
	} else {
		delete(out, step.Key)
	}
	return out
}
