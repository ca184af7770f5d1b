package overridestate

import (
	"context"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// While a key is in conflict, its override is the held value: the user's edits, and each change of the platform that causes no
// conflict. No file says so. The edits stay as they are, and the history has the last managed value that they fit, so the held
// value can be computed again, and compared with the override.

// held returns the override with the changes of the platform that are not in conflict.
func (m Merged) held() any {
	if m.Has(treediff.Dropped) || phrase.Type(m.Managed) != phrase.Type(m.override) {
		return m.override
	}
	edits := m.edits
	if m.Has(treediff.Undone) { // Until someone answers, what the override takes back counts as an edit.
		edits = treediff.Diff(m.Base, m.override)
	}
	value, _, ok := treediff.Hold(edits, m.Base, m.Managed)
	if !ok || !IsMergeable(value) {
		return m.override
	}
	return value
}

// hold returns the held value of a key whose merge with new managed values has conflicts, and the edits to record for it.
// It reports false if the override has to stay: the new value would end the conflict without an answer, or pass a change of the
// platform off as an edit. That happens when the value that the edits fit is more than maxVersions commits old.
func (a App) hold(ctx context.Context, key values.Path, m Merged, managed map[string]any) (value any, edits []treediff.Edit, ok bool) {
	value = m.held()
	if same(value, m.override) {
		return nil, nil, false
	}
	after := a.Updated(&values.Document{Values: managed}, &values.Document{Values: values.With(a.Custom.Values, key, value)})
	// An edit by hand is recorded if it can be. One that changes what has arrived during the conflict fits no managed value.
	for _, edits := range [][]treediff.Edit{m.edits, a.Choices.follow[key.String()]} {
		after.Choices = a.Choices.withEdits(key, edits)
		again, err := after.Merge(ctx, key, values.At(managed, key))
		keepsConflict := err == nil && len(again.Conflicts) > 0 && again.Has(treediff.Undone) == m.Has(treediff.Undone)
		if keepsConflict && reflect.DeepEqual(again.edits, m.edits) {
			return value, edits, true
		}
	}
	return nil, nil, false
}

// Updated returns the app as it will be after one commit of new managed and custom values.
func (a App) Updated(managed, custom *values.Document) App {
	a.Past = updatedPast{Past: a.Past, customBefore: a.Custom.Values, managed: managed.Values}
	a.Managed, a.Custom = managed, custom
	return a
}

// updatedPast is a past with one more commit.
type updatedPast struct {
	Past
	customBefore, managed map[string]any
}

// Origin implements Past. An override that the commit changes is written for the commit's managed value.
func (p updatedPast) Origin(ctx context.Context, key values.Path, override any) Origin {
	origin := p.Past.Origin(ctx, key, override)
	if !same(override, values.At(p.customBefore, key)) {
		origin.Managed = values.At(p.managed, key)
	}
	return origin
}

// heldBase reports whether a version's override is the held value of the recorded edits, given the versions before it. If so,
// it returns the managed value with the changes that have arrived, and the index of the last version that the edits fit.
func (l *lineage) heldBase(version Version, older []Version) (base any, lastFit int, isHeld bool) {
	if !l.isFollowed || l.editsFit(version.Managed) {
		return nil, 0, false
	}
	lastFit = l.lastFit(older)
	if lastFit < 0 {
		return nil, 0, false
	}
	value, base, _ := treediff.Hold(l.recordedEdits, l.base(older[lastFit].Managed), l.base(version.Managed)) // The edits fit.
	return base, lastFit, same(value, version.Override)
}

// lastFit returns the index of the first version whose managed value the recorded edits fit, or -1.
func (l *lineage) lastFit(versions []Version) int {
	return slices.IndexFunc(versions, func(v Version) bool { return l.editsFit(v.Managed) })
}

// lacksLastFit reports whether the override was written during a conflict that began before a shallow clone does.
func (l *lineage) lacksLastFit(origin Origin) bool {
	isCut := slices.ContainsFunc(l.olderVersions, func(v Version) bool { return v.IsCut })
	return isCut && !l.editsFit(origin.Managed) && l.lastFit(l.olderVersions) < 0
}

// resolveHeldVersion replaces the older versions of an open conflict by one that the recorded edits fit: the newest held value,
// with its base as the managed value. An edit by hand is then compared with what its author saw.
func (l *lineage) resolveHeldVersion() {
	for i, version := range l.olderVersions[:max(l.lastFit(l.olderVersions), 0)] {
		older := l.olderVersions[i+1:]
		if base, lastFit, isHeld := l.heldBase(version, older); isHeld {
			version.Managed = base
			l.olderVersions = slices.Concat(l.olderVersions[:i], []Version{version}, older[lastFit:])
			return
		}
	}
}

// answeredBase returns the managed value for which a conflict was answered without a change of the override, and reports whether
// there is one. The recorded edits are then newer than the override.
func (l *lineage) answeredBase(origin Origin) (managed any, found bool) {
	if !l.isFollowed || origin.Newer == nil || l.editsFit(origin.Managed) {
		return nil, false
	}
	for version := range origin.Newer {
		if l.editsReproduceOverride(version.Managed) {
			return version.Managed, true
		}
	}
	return nil, false
}
