package overridestate

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Mirror makes each override follow the platform that has one of the platform's images at the given mirrors. It is called on
// an app that set registry has edited, and gets the app from before. It returns the new choices, and each override that has
// begun to follow or has other mirrors now, with today's tags. An image that the platform does not set follows chartDefault.
func (a App) Mirror(ctx context.Context, before App, typed workload.Mirrors, chartDefault func(values.Path) any) (followed []values.Leaf, choices Choices) {
	choices = a.Choices
	for _, leaf := range values.Leaves(a.Custom.Values, nil) {
		key := leaf.Path
		managed := values.At(a.Managed.Values, key)
		_, isKept := a.Choices.keep[key.String()]
		if isKept || !slices.ContainsFunc(imagesIn(key, leaf.Value), typed.Holds) {
			continue
		}
		if isUnset(managed) {
			mirrors := before.mirrorsOfDefault(leaf, chartDefault(key), typed)
			if mirrors != nil && !slices.Equal(mirrors, a.Choices.mirror[key.String()]) {
				choices = choices.withMirrors(key, mirrors)
				followed = append(followed, leaf)
			}
			continue
		}
		m, canFollow := a.withMirrorsAsEdit(ctx, before, leaf, typed)
		if !canFollow {
			continue
		}
		choices = choices.Recording(key, m)
		value, conflicts := treediff.Apply(m.edits, choices.atMirrors(key, managed))
		if len(conflicts) > 0 || phrase.Type(value) != phrase.Type(leaf.Value) { // Its state tells of the conflict.
			value = leaf.Value
		}
		if !same(value, leaf.Value) || !slices.Equal(m.mirrors, a.Choices.mirror[key.String()]) {
			followed = append(followed, values.Leaf{Path: key, Value: value})
		}
	}
	return followed, choices
}

// withMirrorsAsEdit explains an override by mirrors and the remaining edits, and reports whether it can. An override that does
// not follow must differ from the platform's value in nothing but the mirrors.
func (a App) withMirrorsAsEdit(ctx context.Context, before App, leaf values.Leaf, typed workload.Mirrors) (Merged, bool) {
	key := leaf.Path
	hasEdits := a.Choices.Follows(key) && IsMergeable(leaf.Value)
	m := Merged{Last: leaf.Value}
	if hasEdits {
		var err error
		m, err = a.Merge(ctx, key, values.At(a.Managed.Values, key))
		if err != nil || m.Has(treediff.Undone) {
			return m, false
		}
	} else {
		m.Base = before.platformValueOf(ctx, leaf)
	}
	used := usedMirrors(typed, key, m.Base, m.Last)
	moved := atMirrors(used, key, m.Base)
	movesNothing := same(moved, m.Base) && !before.Choices.HasMirrors(key)
	isOwnValue := !hasEdits && !same(moved, m.Last)
	if movesNothing || isOwnValue {
		return m, false
	}
	edits := m.edits
	if !same(moved, m.Base) {
		namesMirror := func(e treediff.Edit) bool { return slices.ContainsFunc(imagesIn(key, valuesOf(e)), used.Holds) }
		edits = treediff.Amend(slices.DeleteFunc(slices.Clone(edits), namesMirror), moved, m.Last)
	}
	return Merged{edits: edits, mirrors: before.Choices.mirror[key.String()].Then(used)}, true
}

// platformValueOf returns the managed value that an edited override was made from, with the mirrors that the key has had. It is
// called on the app before the edit. It returns treediff.Absent if the edit has started from a value of the owner.
func (a App) platformValueOf(ctx context.Context, edited values.Leaf) any {
	key := edited.Path
	old := values.At(a.Custom.Values, key)
	switch {
	case treediff.IsAbsent(old):
		return values.At(a.Managed.Values, key)
	case a.followsPlatform(ctx, key):
		return old
	case same(old, edited.Value) && !a.Choices.HasMirrors(key): // An older release has pinned it.
		return a.Past.Origin(ctx, key, old).Managed
	}
	return treediff.Absent{}
}

// usedMirrors returns the typed mirrors, unless an override keeps some of the platform's images away from them, as after set
// registry for one workload. It then returns mirrors for just the repositories that have moved.
func usedMirrors(typed workload.Mirrors, key values.Path, managed, override any) workload.Mirrors {
	inOverride := imagesIn(key, override)
	movable := slices.DeleteFunc(imagesIn(key, managed), func(image string) bool { return typed.Move(image) == image })
	stays := func(image string) bool { return slices.Contains(inOverride, image) }
	if !slices.ContainsFunc(movable, stays) {
		return typed
	}
	return typed.OnlyFor(slices.DeleteFunc(movable, func(image string) bool { return !slices.Contains(inOverride, typed.Move(image)) }))
}
