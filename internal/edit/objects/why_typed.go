package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// whyAsTyped is like why, but also takes a path in the object's pods, the last names of a path, and the name of a variable.
func (t Target) whyAsTyped(ctx context.Context, typed treediff.Path) (*FieldOrigin, error) {
	hasField := !treediff.IsAbsent(treediff.At(t.Object.Tree, typed))
	if hasField || t.isSecret() {
		return t.why(ctx, typed)
	}
	if source, isRendered := t.podTemplate(); isRendered && keyAt(typed, len(typed)-1) != "replicas" {
		if result, err := source.whyAsTyped(ctx, typed); err == nil && result.Value != nil {
			return result, nil
		}
	}
	// The paths that are found get printed, so they must not have the name of a key or an item that is a secret.
	masked, err := t.app.masked(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	object := t.Object
	object.Tree = masked
	fields, err := newFieldFinder(object, t.part(), t.isIndirect).find(typed)
	isFound := slices.ContainsFunc(fields, func(field treediff.Path) bool { return !treediff.IsAbsent(treediff.At(masked, field)) })
	if name := variableIn(typed); name != "" && !isFound {
		if result, err := t.whyVariable(ctx, name); result != nil || err != nil {
			return result, err
		}
	}
	if errors.As(err, new(workload.NoFieldError)) {
		if configMap, inPatch := t.inPatch(typed); inPatch != nil {
			return configMap.whyInPatch(ctx, inPatch)
		}
	}
	if err != nil {
		return nil, t.explain(err)
	}
	if len(fields) > 1 {
		return nil, t.ambiguousField(ctx, typed, fields)
	}
	return t.why(ctx, fields[0])
}

// whyInPatch finds the keys that give some values to the patch in a ConfigMap. The patch is one string, so a key is known
// by its value. If no key has one of the values, the result has all keys of the patch.
func (t Target) whyInPatch(ctx context.Context, inPatch []any) (*FieldOrigin, error) {
	result, err := t.why(ctx, treediff.Path{{Key: "data"}, {Key: workload.PatchKey}})
	if err != nil {
		return nil, err
	}
	leaves := itempath.Leaves(inPatch, nil)
	hasValue := func(key FieldKey) bool {
		return slices.ContainsFunc(leaves, func(leaf itempath.Leaf) bool { return fmt.Sprint(leaf.Value) == fmt.Sprint(key.Value) })
	}
	if slices.ContainsFunc(result.Keys, hasValue) {
		result.Keys = group.Where(result.Keys, hasValue)
	}
	return result, nil
}

// ambiguousField returns the error for last names that several fields have.
func (t Target) ambiguousField(ctx context.Context, typed treediff.Path, fields []treediff.Path) error {
	hidden := t.app.Hider(ctx)
	var choices []string
	for _, field := range fields {
		choices = append(choices, finding.ShellQuote(hidden.Path(field)))
	}
	return fmt.Errorf("%s matches %d fields of %s; use one of %s", hidden.Path(typed), len(fields), t.Name(), phrase.List(choices, maxChoices))
}
