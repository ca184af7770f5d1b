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

// edits returns what the user has changed in the managed value of key: the edits recorded in overrides.yaml, and the changes
// made by hand since. It reads the history only if the recorded choices do not explain the override. This is the only place
// that derives edits from an override. The only error is ErrNoHistory.
func (a App) edits(ctx context.Context, key values.Path) (foundEdits, error) {
	managed := tree.At(a.Managed.Values, key)
	l := a.lineageOf(key)
	if l.gives(managed) { // The recorded edits turn the managed value into the override.
		return foundEdits{edits: l.recorded, base: managed}, nil
	}
	if l.kept == digestOf(managed) { // --keep was run on this managed value, so every difference is meant.
		return foundEdits{edits: merge.Diff(l.base(managed), l.override), base: managed}, nil
	}
	// Go back to the moment when the override was written.
	origin := a.Past.Origin(ctx, key, l.override)
	recorded := foundEdits{edits: l.recorded, base: origin.Managed}
	if l.isFollowed && l.gives(origin.Managed) {
		return recorded, nil
	}
	l.read(origin)
	// Conflicts are ignored here. Edits that were recorded to resolve a conflict are newer than the override, so they can
	// conflict with the managed value that the override was written for.
	result, _ := replay(l.recorded, origin.Managed, l.override)
	givesOverride := l.isFollowed && same(result, l.override)
	platformChangedSince := !same(origin.Managed, managed)
	matchesOlderVersion := slices.ContainsFunc(l.older, func(v Version) bool { return l.gives(v.Managed) })
	switch {
	case givesOverride && platformChangedSince && !matchesOlderVersion:
		return recorded, nil
	case !origin.IsExact: // The override may be older than the known history.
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
	// written is the author's date of the override's commit. isWithChoices is true if that commit changes overrides.yaml too.
	written       time.Time
	isWithChoices bool
}

func (a App) lineageOf(key values.Path) *lineage {
	l := &lineage{override: tree.At(a.Custom.Values, key), kept: a.Choices.keep[key.String()]}
	l.recorded, l.isFollowed = a.Choices.follow[key.String()]
	return l
}

// read loads the key's history into l, newest version first. It stops where older versions no longer matter.
func (l *lineage) read(origin Origin) {
	l.isWithChoices = origin.IsWithChoices
	if origin.Commit != nil {
		l.written = origin.Commit.Date
	}
	// With --keep, the user has accepted that the override hides all earlier changes. So the history ends at a kept value.
	if origin.Older == nil || l.kept == digestOf(origin.Managed) {
		return
	}
	for version := range origin.Older {
		l.older = append(l.older, version)
		wasSetByNobody := isUnset(origin.Managed) && isUnset(version.Managed) && merge.IsAbsent(version.Override)
		if wasSetByNobody || l.kept == digestOf(version.Managed) {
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

// byHand returns the recorded edits together with what a person has changed by hand since.
func (l *lineage) byHand(origin Origin) foundEdits {
	value, base := l.backToLastFit(origin.Managed)
	// Catch up first, so that a missed change of the platform is not taken for an edit by hand.
	caughtUp := l.catchUp(value, base)
	edits := merge.Amend(l.recorded, l.base(base), caughtUp.value)
	return foundEdits{edits: edits, base: base, isInDoubt: caughtUp.isInDoubt}
}

// backToLastFit rewinds to the time before an unresolved conflict, so that the conflict is not taken for an edit by hand.
// It returns the override and the managed value of that time, and drops the newer versions from l.older.
// Without such a conflict, it returns both values unchanged.
func (l *lineage) backToLastFit(managed any) (override, base any) {
	// Find the newest managed value to which the recorded edits apply without a conflict.
	lastFit := slices.IndexFunc(l.older, func(v Version) bool { return l.fits(v.Managed) })
	if lastFit < 0 || l.fits(managed) {
		return l.override, managed
	}
	base = l.older[lastFit].Managed
	old, now := l.base(base), l.base(managed)
	if merge.Answers(l.recorded, old, now, l.override) { // The override has resolved the conflict.
		return l.override, managed
	}
	l.older = l.older[lastFit:]

	// Catching up from the newer value to the older one takes the platform's change back.
	before, after := withEdits(l.recorded, old, now)
	hasPlatformChange := merge.IsBehind(l.override, after, before)
	restoresRemoved := func(merge.Addition) bool { return hasPlatformChange } // In reverse, a removal is an addition.
	return merge.CatchUp(l.override, after, before, restoresRemoved), base
}

// withEdits applies the user's edits to two managed values. The results then differ only where the user has edited nothing.
// If a conflict needs a person to resolve it, both values are returned unedited.
func withEdits(edits []merge.Edit, old, now any) (before, after any) {
	before, oldConflicts := merge.Apply(edits, old)
	after, newConflicts := merge.Apply(edits, now)
	if !merge.AreDecidable(oldConflicts) || !merge.AreDecidable(newConflicts) {
		return old, now
	}
	return before, after
}

// caughtUp is an override that has been given the changes of the platform that it lacked.
type caughtUp struct {
	value any
	// since is the oldest managed value that the override was behind with. It is valid if the value has changed.
	since     any
	isInDoubt bool
}

// catchUp brings an override up to date with the platform's changes. For example, it adds a list item that the platform has
// added since. It applies the change from each earlier managed value to the given one.
func (l *lineage) catchUp(value, managed any) caughtUp {
	result := caughtUp{value: value}
	seen := []any{managed}
	for i, version := range l.older {
		if slices.ContainsFunc(seen, func(other any) bool { return same(other, version.Managed) }) {
			continue
		}
		seen = append(seen, version.Managed)
		backToVersion := l.older[:i+1] // Newest first.
		change := step{lineage: l, since: backToVersion}
		change.old, change.now = withEdits(l.recorded, l.base(version.Managed), l.base(managed))
		if next := change.apply(result.value); !same(next, result.value) {
			result.value = next
			result.since = version.Managed // Ends as the oldest value that the override was stuck at.
			if change.isInDoubt && l.isFollowed {
				result.isInDoubt = true
			}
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

// apply updates an override with the platform's change from s.old to s.now.
func (s *step) apply(value any) any {
	if !merge.IsBehind(value, s.old, s.now) {
		// The override can lack only additions, and s.takes decides on each.
		return merge.CatchUp(value, s.old, s.now, s.takes)
	}
	// The override still has something that the platform has changed or removed, so it gets the whole change.
	// But if an earlier override was up to date, a person may have gone back on purpose.
	wasCurrent := func(v Version) bool { return IsMergeable(v.Override) && !merge.IsBehind(v.Override, s.old, s.now) }
	afterChange := s.since[:len(s.since)-1] // The versions are newest first, and the last one is from before the change.
	s.isInDoubt = slices.ContainsFunc(afterChange, wasCurrent)
	return merge.CatchUp(value, s.old, s.now, func(merge.Addition) bool { return true })
}

// takes decides whether the override gets something that the platform has added, such as a list item.
// The override gets it if it is missing by accident. If the history is unclear, takes sets s.isInDoubt.
// Only a key that follows the platform gets an addition in doubt.
func (s *step) takes(addition merge.Addition) bool {
	// s.since lists the key's versions, newest first, back to the one before the platform's change.
	lastWithAddition := slices.IndexFunc(s.since, func(v Version) bool { return addition.IsIn(v.Override) })
	if lastWithAddition >= 0 {
		// The override once had the addition, so a person has removed it. But a commit that also changes overrides.yaml
		// can be a squash or a merge, which may have lost the addition by accident.
		laterVersions := s.since[:lastWithAddition]
		changesOverridesFile := func(v Version) bool { return v.IsWithChoices }
		mayBeAccident := s.isWithChoices || slices.ContainsFunc(laterVersions, changesOverridesFile)
		s.isInDoubt = s.isInDoubt || mayBeAccident
		return mayBeAccident && s.isFollowed
	}
	// A version without an override shows that the override was created later.
	isNewerThanAddition := slices.ContainsFunc(s.since, func(v Version) bool { return merge.IsAbsent(v.Override) })
	if !isNewerThanAddition { // The override is older than the addition, so its author never saw the addition.
		return true
	}
	if !s.isFollowed {
		return false
	}
	// The author may have left the addition out on purpose. After a rebase, though, they never saw it.
	s.isInDoubt = s.isInDoubt || !s.isRebased()
	return true
}

// isRebased reports whether the override seems to have been rebased onto the platform's change. The sign is an author date
// before the commit date of that change. A squash cannot be detected this way.
func (s *step) isRebased() bool {
	if len(s.since) < 2 {
		return false
	}
	// s.since lists the key's versions, newest first. The last has the old managed value, so the second to last made the change.
	changedAt := s.since[len(s.since)-2].Committed
	predatesChange := func(v Version) bool {
		wasWrittenBefore := !v.Written.IsZero() && v.Written.Before(changedAt)
		return wasWrittenBefore && same(v.Override, s.old) // s.old is the old managed value with the user's edits.
	}
	current := Version{Override: s.override, Written: s.written}
	return predatesChange(current) || slices.ContainsFunc(s.since, predatesChange)
}

// hiddenSince reports whether an override hides a change that the platform made before the override was last edited.
// For example, the platform added a list item, and the user later edited another item without copying the new one.
// It also returns the managed value from before that change. The key must not be one that follows the platform.
func (a App) hiddenSince(key values.Path, origin Origin) (managed any, hides bool) {
	l := a.lineageOf(key)
	l.read(origin)
	updated := l.catchUp(l.override, origin.Managed)
	if !same(updated.value, l.override) {
		return updated.since, true // since is the managed value that the override is stuck at.
	}
	// Catching up skips a place that both sides have changed. Check the platform's previous change for such a conflict.
	for _, v := range l.older {
		if !IsMergeable(v.Override) {
			break
		}
		if !same(v.Managed, origin.Managed) {
			old := l.base(v.Managed)
			if isUnset(origin.Managed) {
				return v.Managed, false
			}
			earlierEdits := merge.Diff(old, v.Override)
			isResolved := merge.Answers(earlierEdits, old, origin.Managed, l.override)
			return v.Managed, !isResolved
		}
	}
	return nil, false
}
