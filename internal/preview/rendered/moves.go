package rendered

import (
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Differences is like manifest.Compare, but gives one difference for a list whose named items move. By their indexes, all
// the items between the old and the new place would seem to change.
func Differences(before, after []manifest.Text) ([]manifest.Difference, error) {
	differences, err := manifest.Compare(before, after)
	if err != nil {
		return nil, err
	}
	was := sync.OnceValue(func() map[manifest.ID]manifest.Object { return syncrisk.IndexObjects(before, after, false) })
	is := sync.OnceValue(func() map[manifest.ID]manifest.Object { return syncrisk.IndexObjects(after, before, false) })
	for i := 0; i < len(differences); i++ {
		d := differences[i]
		at := listOfName(d)
		if at == nil {
			continue
		}
		old, _ := values.Lookup(was()[d.Object].Tree, at)
		items, _ := values.Lookup(is()[d.Object].Tree, at)
		if !hasItem(old, d.After) && !hasItem(items, d.Before) { // The item is only renamed.
			continue
		}
		isInList := func(other manifest.Difference) bool { return other.Object == d.Object && other.Path.HasPrefix(at) }
		if slices.ContainsFunc(differences, func(other manifest.Difference) bool { return isInList(other) && other.Secret }) {
			continue
		}
		d.Path, d.Before, d.After = at, old, items
		i = slices.IndexFunc(differences, isInList)
		differences = slices.Insert(slices.DeleteFunc(differences, isInList), i, d)
	}
	return differences, nil
}

// listOfName returns the path of a list, if a difference is about the name of one of its items. Otherwise it returns nil.
func listOfName(d manifest.Difference) values.Path {
	last := len(d.Path) - 1
	if last < 2 || d.Path[last].Key != "name" || !d.Path[last-1].IsIndex || d.Object.Kind == dryrun.DefinitionKind {
		return nil
	}
	return slices.Clip(d.Path[:last-1])
}

func hasItem(list, name any) bool {
	return name != nil && slices.ContainsFunc(kubefields.Nested[[]any](list), func(item any) bool { return values.Equal(kubefields.Nested[any](item, "name"), name) })
}
