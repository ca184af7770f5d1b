package apicheck

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// confusedItems finds the changes that client-side apply gives to the wrong item of a list. Its patch names an item by the first key
// alone, so it cannot tell the port 443/TCP from 443/UDP.
func confusedItems(before, after any, fields map[string]ListField, at values.Path) (problems []dryrun.Problem) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		field := fields[name]
		was, is := kubefields.Nested[any](before, name), kubefields.Nested[any](after, name)
		switch {
		case was == nil || is == nil: // The patch has the whole field.
		case !field.IsList:
			problems = append(problems, confusedItems(was, is, field.fields(), at.Key(name))...)
		case len(field.Keys) > 0:
			problems = append(problems, confusedInList(kubefields.Nested[[]any](was), kubefields.Nested[[]any](is), field, at.Key(name))...)
		}
	}
	return problems
}

func confusedInList(before, after []any, list ListField, at values.Path) (problems []dryrun.Problem) {
	earlier, later := byFirstKey(before, list), byFirstKey(after, list)
	for i, item := range after {
		key := firstKey(item, list)
		was, is := earlier[key], later[key]
		isAmbiguous := differInLaterKey(was, list) || differInLaterKey(is, list)
		switch {
		case values.Equal(was, is):
		case isAmbiguous:
			return []dryrun.Problem{{
				Type: dryrun.Suspect, At: at, Next: "use the sync option ServerSideApply=true, or Replace=true for this object",
				Message: "two entries have the same " + list.Keys[0] + ", so client-side apply can change or remove the wrong one",
			}}
		case len(was) == 1:
			problems = append(problems, confusedItems(was[0], item, list.fields(), at.Index(i))...)
		}
	}
	return problems
}

func firstKey(item any, list ListField) string {
	return fmt.Sprint(kubefields.Nested[any](item, list.Keys[0]))
}

func byFirstKey(items []any, list ListField) map[string][]any {
	found := map[string][]any{}
	for _, item := range items {
		key := firstKey(item, list)
		found[key] = append(found[key], item)
	}
	return found
}

// differInLaterKey reports whether some items with the same first key are different entries, and not copies of one.
func differInLaterKey(items []any, list ListField) bool {
	return len(group.By(items, func(item any) string { return itemKey(item, list) })) > 1
}
