package overridestate

import (
	"context"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// foundEdits holds what the user has changed in a managed value.
type foundEdits struct {
	edits []treediff.Edit
	// base is the newest managed value that the edits are known to fit.
	base any
	// isInDoubt is true if the override lacks a change of the platform, and a person may have meant that.
	isInDoubt bool
}

// edits returns what the user has changed in the managed value of key: the edits recorded in overrides.yaml, and the changes
// made by hand since. It reads the history only if the recorded choices do not explain the override. This is the only place
// that derives edits from an override. The only error is ErrNoHistory.
func (a App) edits(ctx context.Context, key values.Path) (foundEdits, error) {
	managed := a.Choices.atMirrors(key, values.At(a.Managed.Values, key))
	l := a.lineageOf(key)
	if l.editsReproduceOverride(managed) {
		return foundEdits{edits: l.recordedEdits, base: managed}, nil
	}
	if l.isKeptFor(managed) { // After --keep, every difference is meant.
		return foundEdits{edits: treediff.Diff(l.base(managed), l.override), base: managed}, nil
	}
	// Go back to the moment when the override was written.
	origin := a.origin(ctx, key, l.override)
	recorded := foundEdits{edits: l.recordedEdits, base: origin.Managed}
	if l.isFollowed && l.editsReproduceOverride(origin.Managed) {
		return recorded, nil
	}
	l.loadHistory(origin)
	if base, isAnswered := l.answeredBase(origin); isAnswered {
		return foundEdits{edits: l.recordedEdits, base: base}, nil
	}
	if base, _, isHeld := l.heldBase(Version{Managed: origin.Managed, Override: l.override}, l.olderVersions); isHeld {
		return foundEdits{edits: l.recordedEdits, base: base}, nil
	}
	// Conflicts are ignored here. Edits that were recorded to resolve a conflict are newer than the override, so they can
	// conflict with the managed value that the override was written for.
	result, _ := replay(l.recordedEdits, origin.Managed, l.override)
	givesOverride := l.isFollowed && same(result, l.override)
	platformChangedSince := !same(origin.Managed, managed)
	matchesOlderVersion := slices.ContainsFunc(l.olderVersions, func(v Version) bool { return l.editsReproduceOverride(v.Managed) })
	switch {
	case givesOverride && platformChangedSince && !matchesOlderVersion:
		return recorded, nil
	case !origin.IsExact, l.lacksLastFit(origin): // The override, or its conflict, may be older than the known history.
		return recorded, ErrNoHistory
	}
	return l.allEdits(origin), nil
}

// lineage is an override with its recorded edits and its earlier versions.
type lineage struct {
	override      any
	recordedEdits []treediff.Edit
	isFollowed    bool
	keptDigest    string // the digest of the managed value for which the key was kept, or ""
	// olderVersions is sorted newest first.
	olderVersions []Version
	// authorDate and commitChangesChoices describe the commit that wrote the override. The choices are in overrides.yaml.
	authorDate           time.Time
	commitChangesChoices bool
}

func (a App) lineageOf(key values.Path) *lineage {
	l := &lineage{override: values.At(a.Custom.Values, key), keptDigest: a.Choices.keep[key.String()]}
	l.recordedEdits, l.isFollowed = a.Choices.follow[key.String()]
	return l
}

// loadHistory fills l with the details of the commit that wrote the override, and with the versions before that commit.
func (l *lineage) loadHistory(origin Origin) {
	l.commitChangesChoices = origin.IsWithChoices
	if origin.Commit != nil {
		l.authorDate = origin.Commit.Date
	}
	l.olderVersions = l.versionsBefore(origin)
}

// versionsBefore returns the versions of the key from before the override was written, newest first. It stops at a managed
// value that the user has accepted with --keep, or where nobody had set the key yet.
func (l *lineage) versionsBefore(origin Origin) (versions []Version) {
	if origin.Older == nil || l.isKeptFor(origin.Managed) {
		return nil
	}
	for version := range origin.Older {
		versions = append(versions, version)
		isUnsetByPlatform := isUnset(origin.Managed) && isUnset(version.Managed)
		isUnsetByBoth := isUnsetByPlatform && treediff.IsAbsent(version.Override)
		if isUnsetByBoth || l.isKeptFor(version.Managed) {
			break
		}
	}
	return versions
}

// isKeptFor reports whether the user ran --keep on the key while it had the given managed value.
func (l *lineage) isKeptFor(managed any) bool { return l.keptDigest == digestOf(managed) }

func (l *lineage) base(managed any) any { return baseFor(managed, l.override) }

// editsFit reports whether the recorded edits have no conflict with a managed value.
func (l *lineage) editsFit(managed any) bool {
	_, conflicts := treediff.Apply(l.recordedEdits, l.base(managed))
	return len(conflicts) == 0
}

// editsReproduceOverride reports whether the recorded edits turn a managed value into the override.
func (l *lineage) editsReproduceOverride(managed any) bool {
	result, conflicts := replay(l.recordedEdits, managed, l.override)
	return len(conflicts) == 0 && same(result, l.override)
}

// allEdits returns the recorded edits together with what a person has changed by hand since.
func (l *lineage) allEdits(origin Origin) foundEdits {
	value, base := l.backToLastFit(origin.Managed)
	// Catch up first, so that a missed change of the platform is not taken for an edit by hand.
	caughtUp := l.catchUp(value, base)
	edits := treediff.Amend(l.recordedEdits, l.base(base), caughtUp.override)
	return foundEdits{edits: edits, base: base, isInDoubt: caughtUp.isInDoubt}
}

// backToLastFit rewinds to the time before an unresolved conflict, so that the conflict is not taken for an edit by hand.
// It returns the override and the managed value of that time, and drops the newer versions from l.olderVersions.
// Without such a conflict, it returns both values unchanged.
func (l *lineage) backToLastFit(managed any) (override, base any) {
	l.resolveHeldVersion()
	lastFit := l.lastFit(l.olderVersions)
	if lastFit < 0 || l.editsFit(managed) {
		return l.override, managed
	}
	base = l.olderVersions[lastFit].Managed
	old, now := l.base(base), l.base(managed)
	if treediff.Answers(l.recordedEdits, old, now, l.override) { // The override has resolved the conflict.
		return l.override, managed
	}
	l.olderVersions = l.olderVersions[lastFit:]

	// Catching up from the newer value to the older one takes the platform's change back.
	before, after := applyToBoth(l.recordedEdits, old, now)
	hasPlatformChange := treediff.IsBehind(l.override, after, before)
	restoresRemoved := func(treediff.Addition) bool { return hasPlatformChange } // In reverse, a removal is an addition.
	return treediff.CatchUp(l.override, after, before, restoresRemoved), base
}

// applyToBoth applies the user's edits to two managed values. The results then differ only where the user has edited nothing.
// If a conflict needs a person to resolve it, both values are returned unedited.
func applyToBoth(edits []treediff.Edit, old, now any) (before, after any) {
	before, oldConflicts := treediff.Apply(edits, old)
	after, newConflicts := treediff.Apply(edits, now)
	if !treediff.AreDecidable(oldConflicts) || !treediff.AreDecidable(newConflicts) {
		return old, now
	}
	return before, after
}

// caughtUp is an override that has been given the changes of the platform that it lacked.
type caughtUp struct {
	override any
	// stuckAt is the oldest managed value whose change the override lacked. It is valid if the override has changed.
	stuckAt   any
	isInDoubt bool
}

// catchUp gives an override the platform's changes that it has missed, such as a new list item.
func (l *lineage) catchUp(override, managed any) caughtUp {
	result := caughtUp{override: override}
	for _, change := range l.changesLeadingTo(managed) {
		updated, isInDoubt := change.applyTo(result.override)
		if same(updated, result.override) {
			continue
		}
		result.override = updated
		result.stuckAt = change.oldestVersion().Managed
		if isInDoubt && l.isFollowed {
			result.isInDoubt = true
		}
	}
	return result
}

// changesLeadingTo returns the change from each distinct earlier managed value to the given one, newest first.
func (l *lineage) changesLeadingTo(managed any) (changes []platformChange) {
	seen := []any{managed}
	for i, version := range l.olderVersions {
		isRepeated := slices.ContainsFunc(seen, func(other any) bool { return same(other, version.Managed) })
		if isRepeated {
			continue
		}
		seen = append(seen, version.Managed)
		before, after := applyToBoth(l.recordedEdits, l.base(version.Managed), l.base(managed))
		changes = append(changes, platformChange{lineage: l, before: before, after: after, versions: l.olderVersions[:i+1]})
	}
	return changes
}

// platformChange is the change from an earlier managed value to the one that an override is compared with.
type platformChange struct {
	*lineage
	// before and after are the two managed values, with the recorded edits applied.
	before, after any
	// versions is sorted newest first, and ends with the version that has the earlier managed value.
	versions []Version
}

func (c platformChange) oldestVersion() Version { return c.versions[len(c.versions)-1] }

// applyTo updates an override with the platform's change. isInDoubt is true if a person may have left the change out on purpose.
func (c platformChange) applyTo(override any) (updated any, isInDoubt bool) {
	if treediff.IsBehind(override, c.before, c.after) {
		// The override still has something that the platform has changed or removed, so it gets the whole change.
		updated = treediff.CatchUp(override, c.before, c.after, everyAddition)
		return updated, c.wasOnceApplied(override, updated)
	}
	// The override can lack only additions, which are decided one by one.
	updated = treediff.CatchUp(override, c.before, c.after, func(addition treediff.Addition) bool {
		decided := c.decideOn(addition)
		isInDoubt = isInDoubt || decided.isInDoubt
		return decided.shouldAdd
	})
	return updated, isInDoubt
}

// everyAddition makes treediff.CatchUp copy all that the platform has added.
func everyAddition(treediff.Addition) bool { return true }

// wasOnceApplied reports whether an earlier version of the override had the part of the platform's change that leads from
// override to updated. That version need not have the later parts, which arrive during a conflict.
func (c platformChange) wasOnceApplied(override, updated any) bool {
	versionsAfterChange := c.versions[:len(c.versions)-1]
	return slices.ContainsFunc(versionsAfterChange, func(v Version) bool {
		return IsMergeable(v.Override) && !treediff.IsBehind(v.Override, override, updated)
	})
}

// decision says what to do about an addition of the platform that an override lacks.
type decision struct {
	shouldAdd bool
	// isInDoubt is true if the history does not tell whether a person has left the addition out on purpose.
	isInDoubt bool
}

// decideOn decides whether to copy an addition of the platform, such as a new list item, into an override that lacks it.
func (c platformChange) decideOn(addition treediff.Addition) decision {
	newestWithAddition := slices.IndexFunc(c.versions, func(v Version) bool { return addition.IsIn(v.Override) })
	if newestWithAddition >= 0 {
		versionsSinceRemoval := c.versions[:newestWithAddition]
		return c.decideOnRemoved(versionsSinceRemoval)
	}
	if c.isNewerThanOverride() { // The override's author never saw the addition.
		return decision{shouldAdd: true}
	}
	if !c.isFollowed {
		return decision{shouldAdd: false}
	}
	// The author may have left the addition out on purpose. After a rebase, though, they never saw it.
	return decision{shouldAdd: true, isInDoubt: !c.isRebased()}
}

// decideOnRemoved decides whether to put back an addition of the platform that the override once had. Its removal counts as
// deliberate, unless a commit since then also changes overrides.yaml: that can be a squash or a merge, which may have lost it.
func (c platformChange) decideOnRemoved(versionsSinceRemoval []Version) decision {
	changesChoices := func(v Version) bool { return v.IsWithChoices }
	mayBeAccident := c.commitChangesChoices || slices.ContainsFunc(versionsSinceRemoval, changesChoices)
	if mayBeAccident {
		return decision{shouldAdd: c.isFollowed, isInDoubt: true}
	}
	return decision{shouldAdd: false}
}

// isNewerThanOverride reports whether the key has had an override ever since before the platform's change.
func (c platformChange) isNewerThanOverride() bool {
	lacksOverride := func(v Version) bool { return treediff.IsAbsent(v.Override) }
	return !slices.ContainsFunc(c.versions, lacksOverride)
}

// isRebased reports whether the override seems to have been rebased onto the platform's change. The sign is an author date
// before the commit date of that change. A squash cannot be detected this way.
func (c platformChange) isRebased() bool {
	if len(c.versions) < 2 {
		return false
	}
	// The versions are newest first. The last has the old managed value, so the second to last made the change.
	changedAt := c.versions[len(c.versions)-2].Committed
	predatesChange := func(v Version) bool {
		wasWrittenBefore := !v.Written.IsZero() && v.Written.Before(changedAt)
		return wasWrittenBefore && same(v.Override, c.before)
	}
	current := Version{Override: c.override, Written: c.authorDate}
	return predatesChange(current) || slices.ContainsFunc(c.versions, predatesChange)
}

// hiddenSince reports whether an override hides a change that the platform made before the override was last edited.
// For example, the platform added a list item, and the user later edited another item without copying the new one.
// It also returns the managed value from before that change. The key must not be one that follows the platform.
func (a App) hiddenSince(key values.Path, origin Origin) (managed any, hides bool) {
	l := a.lineageOf(key)
	l.loadHistory(origin)
	updated := l.catchUp(l.override, origin.Managed)
	if !same(updated.override, l.override) {
		return updated.stuckAt, true
	}
	// Catching up skips a place that both sides have changed, so look for such a conflict too.
	return l.unresolvedConflict(origin)
}

// unresolvedConflict reports whether the platform's last change before the override was written conflicts with the user's
// earlier edits, and the override leaves that conflict open. It also returns the managed value from before that change.
func (l *lineage) unresolvedConflict(origin Origin) (managed any, isOpen bool) {
	for _, v := range l.olderVersions {
		if !IsMergeable(v.Override) {
			break
		}
		if same(v.Managed, origin.Managed) {
			continue
		}
		if isUnset(origin.Managed) {
			return v.Managed, false
		}
		old := l.base(v.Managed)
		earlierEdits := treediff.Diff(old, v.Override)
		isResolved := treediff.Answers(earlierEdits, old, origin.Managed, l.override)
		return v.Managed, !isResolved
	}
	return nil, false
}
