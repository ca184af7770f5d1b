package state

import (
	"context"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// foundEdits holds what the user has changed in a managed value.
type foundEdits struct {
	edits []merge.Edit
	// base is the newest managed value that the edits are known to fit.
	base any
	// isInDoubt is true if the override lacks a change of the platform, and a person may have meant that.
	isInDoubt bool
}

// edits returns the edits in the override of a key: the recorded ones, and what someone has changed by hand since. This is
// the only place that derives edits from an override. The error is ErrNoHistory.
func (a App) edits(ctx context.Context, key values.Path) (foundEdits, error) {
	managed := tree.At(a.Managed.Values, key)
	l := a.lineageOf(key)
	if l.gives(managed) {
		return foundEdits{edits: l.recorded, base: managed}, nil
	}
	if l.kept == digestOf(managed) {
		return foundEdits{edits: merge.Diff(l.base(managed), l.override), base: managed}, nil
	}
	origin := a.Past.Origin(ctx, key, l.override)
	recorded := foundEdits{edits: l.recorded, base: origin.Managed}
	if l.isFollowed && l.gives(origin.Managed) {
		return recorded, nil
	}
	l.read(origin)
	// Edits that have answered a conflict are newer than the override, so they can conflict with its managed value.
	result, _ := replay(l.recorded, origin.Managed, l.override)
	isForOlder := slices.ContainsFunc(l.older, func(v Version) bool { return l.gives(v.Managed) })
	switch {
	case l.isFollowed && same(result, l.override) && !same(origin.Managed, managed) && !isForOlder:
		return recorded, nil
	case !origin.IsExact:
		return recorded, ErrNoHistory
	}
	return l.byHand(origin), nil
}

// lineage is an override with its recorded edits and its earlier versions.
type lineage struct {
	override   any
	recorded   []merge.Edit
	isFollowed bool
	kept       string // the digest of the managed value for which the key was kept, or ""
	// older is sorted newest first.
	older []Version
	// written and isWithChoices are those of the override's own commit.
	written       time.Time
	isWithChoices bool
}

func (a App) lineageOf(key values.Path) *lineage {
	l := &lineage{override: tree.At(a.Custom.Values, key), kept: a.Choices.keep[key.String()]}
	l.recorded, l.isFollowed = a.Choices.follow[key.String()]
	return l
}

// read reads the earlier versions. It stops at the managed value for which the key was kept, since that has answered all
// before it, and at the start of an override that replaces nothing of the platform.
func (l *lineage) read(origin Origin) {
	l.isWithChoices = origin.IsWithChoices
	if origin.Commit != nil {
		l.written = origin.Commit.Date
	}
	if origin.Older == nil || l.kept == digestOf(origin.Managed) {
		return
	}
	for version := range origin.Older {
		l.older = append(l.older, version)
		isUnmanaged := isUnset(origin.Managed) && isUnset(version.Managed) && merge.IsAbsent(version.Override)
		if isUnmanaged || l.kept == digestOf(version.Managed) {
			return
		}
	}
}

func (l *lineage) base(managed any) any { return baseFor(managed, l.override) }

// fits reports whether the recorded edits have no conflict with a managed value.
func (l *lineage) fits(managed any) bool {
	_, conflicts := merge.Apply(l.recorded, l.base(managed))
	return len(conflicts) == 0
}

// gives reports whether the recorded edits turn a managed value into the override.
func (l *lineage) gives(managed any) bool {
	result, conflicts := replay(l.recorded, managed, l.override)
	return len(conflicts) == 0 && same(result, l.override)
}

// byHand adds to the recorded edits what a person has changed. That is what still differs from their result once the
// override has caught up with the platform.
func (l *lineage) byHand(origin Origin) foundEdits {
	found := foundEdits{base: origin.Managed}
	value := l.override
	lastFit := slices.IndexFunc(l.older, func(v Version) bool { return l.fits(v.Managed) })
	if lastFit >= 0 && !l.fits(origin.Managed) {
		old, now := l.base(l.older[lastFit].Managed), l.base(origin.Managed)
		if !merge.Answers(l.recorded, old, now, value) { // The edits stay on their old base, so that the conflict stays too.
			found.base = l.older[lastFit].Managed
			before, after := withEdits(l.recorded, old, now)
			isAhead := merge.IsBehind(value, after, before)
			value = merge.CatchUp(value, after, before, func(merge.Addition) bool { return isAhead })
			l.older = l.older[lastFit:]
		}
	}
	caughtUp := l.catchUp(value, found.base)
	found.isInDoubt = caughtUp.isInDoubt
	found.edits = merge.Amend(l.recorded, l.base(found.base), caughtUp.value)
	return found
}

// withEdits returns two managed values with edits, so that a place which the edits name is the same in both. It returns them
// as they are if the edits have no result on one.
func withEdits(edits []merge.Edit, old, now any) (before, after any) {
	before, oldConflicts := merge.Apply(edits, old)
	after, newConflicts := merge.Apply(edits, now)
	if !merge.AreDecidable(oldConflicts) || !merge.AreDecidable(newConflicts) {
		return old, now
	}
	return before, after
}

// caughtUp is an override without what it has kept of earlier managed values.
type caughtUp struct {
	value any
	// since is the oldest managed value that the override was behind with. It is valid if the value has changed.
	since     any
	isInDoubt bool
}

// catchUp gives a value each change of the platform up to a managed value.
func (l *lineage) catchUp(value, managed any) caughtUp {
	result := caughtUp{value: value}
	tried := []any{managed}
	for i, version := range l.older {
		if slices.ContainsFunc(tried, func(other any) bool { return same(other, version.Managed) }) {
			continue
		}
		tried = append(tried, version.Managed)
		step := step{lineage: l, since: l.older[:i+1]}
		step.old, step.now = withEdits(l.recorded, l.base(version.Managed), l.base(managed))
		if next := step.apply(result.value); !same(next, result.value) {
			result.value = next
			result.since = version.Managed
			result.isInDoubt = result.isInDoubt || step.isInDoubt && l.isFollowed
		}
	}
	return result
}

// step is the change from an earlier managed value to the one that an override is compared with.
type step struct {
	*lineage
	// old and now have the recorded edits.
	old, now any
	// since holds the versions back to the earlier managed value.
	since     []Version
	isInDoubt bool
}

// apply returns a value with the parts of the change that it lacks without anyone having meant that.
func (s *step) apply(value any) any {
	if !merge.IsBehind(value, s.old, s.now) {
		return merge.CatchUp(value, s.old, s.now, s.takes)
	}
	wasCurrent := func(v Version) bool { return IsMergeable(v.Override) && !merge.IsBehind(v.Override, s.old, s.now) }
	s.isInDoubt = slices.ContainsFunc(s.since[:len(s.since)-1], wasCurrent)
	return merge.CatchUp(value, s.old, s.now, func(merge.Addition) bool { return true })
}

// takes reports whether the override lacks an addition of the platform by accident. If it once had the addition, a person has
// removed it. A commit that also records edits may have lost it in a squash or a merge, so that is in doubt.
func (s *step) takes(addition merge.Addition) bool {
	if had := slices.IndexFunc(s.since, func(v Version) bool { return addition.IsIn(v.Override) }); had >= 0 {
		isCombined := s.isWithChoices || slices.ContainsFunc(s.since[:had], func(v Version) bool { return v.IsWithChoices })
		s.isInDoubt = s.isInDoubt || isCombined
		return isCombined && s.isFollowed
	}
	isOlder := !slices.ContainsFunc(s.since, func(v Version) bool { return merge.IsAbsent(v.Override) })
	if isOlder || !s.isFollowed {
		return isOlder
	}
	s.isInDoubt = s.isInDoubt || !s.isRebased()
	return true
}

// isRebased reports whether the override was written before the change, and committed after it. Nothing shows that of a squash.
func (s *step) isRebased() bool {
	if len(s.since) < 2 {
		return false
	}
	changed := s.since[len(s.since)-2].Committed
	isEarlier := func(v Version) bool {
		return same(v.Override, s.old) && !v.Written.IsZero() && v.Written.Before(changed)
	}
	return isEarlier(Version{Override: s.override, Written: s.written}) || slices.ContainsFunc(s.since, isEarlier)
}

// hiddenSince returns an earlier managed value whose change the override of a key still hides, although it was written after
// that change. An edit of another item is no answer. The key must not follow.
func (a App) hiddenSince(key values.Path, origin Origin) (managed any, hides bool) {
	l := a.lineageOf(key)
	l.read(origin)
	if result := l.catchUp(l.override, origin.Managed); !same(result.value, l.override) {
		return result.since, true
	}
	for _, v := range l.older {
		if !IsMergeable(v.Override) {
			break
		}
		if !same(v.Managed, origin.Managed) { // Both sides may have changed one place.
			old := l.base(v.Managed)
			return v.Managed, !isUnset(origin.Managed) && !merge.Answers(merge.Diff(old, v.Override), old, origin.Managed, l.override)
		}
	}
	return nil, false
}
