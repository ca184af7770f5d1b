package overridestate

import (
	"context"
	"errors"
	"iter"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A followed key can have mirrors. They are its first edit: each managed value of the key, past or present, gets its images
// at the mirrors before the other edits are found or made. So a new tag is a change of the platform like any other.

// HasMirrors reports whether a key follows the platform with its images at a mirror.
func (c Choices) HasMirrors(key values.Path) bool { return c.mirror[key.String()] != nil }

// atMirrors returns a managed value of a key with the key's mirrors applied.
func (c Choices) atMirrors(key values.Path, managed any) any {
	return atMirrors(c.mirror[key.String()], key, managed)
}

// withMirrors returns a copy of c in which a key follows the platform with the given mirrors, which can be nil.
func (c Choices) withMirrors(key values.Path, mirrors workload.Mirrors) Choices {
	c = c.withEdits(key, c.follow[key.String()])
	delete(c.mirror, key.String())
	if mirrors != nil {
		c.mirror[key.String()] = mirrors
	}
	return c
}

// WithMirrorsOf returns a copy of c in which a renamed key has the mirrors of its old name.
func (c Choices) WithMirrorsOf(from, to values.Path) Choices {
	if !c.HasMirrors(from) {
		return c
	}
	return c.withMirrors(to, c.mirror[from.String()])
}

// addMirrors records one entry of the section mirror in c. The file must have passed the schema.
func (c Choices) addMirrors(name string, entry any) error {
	key, isKey := parseWholeKey(name)
	if !isKey {
		return errors.New("expected the path of a key, such as cluster.imageName")
	}
	prefixes := map[string]string{}
	fields, _ := entry.(map[string]any)
	for from, to := range fields {
		prefixes[from], _ = to.(string)
	}
	mirrors, areValid := workload.NewMirrors(prefixes)
	if !areValid {
		return errors.New("expected hosts with an optional path, as in docker.io: mirror.example.com/hub")
	}
	c.mirror[key.String()] = mirrors
	c.follow[key.String()] = nil
	return nil
}

// origin returns the origin of a key's override, with the key's mirrors applied to each version.
func (a App) origin(ctx context.Context, key values.Path, override any) Origin {
	origin := a.Past.Origin(ctx, key, override)
	origin.Managed = a.Choices.atMirrors(key, origin.Managed)
	origin.Older = a.versionsAtMirrors(key, origin.Older)
	origin.Newer = a.versionsAtMirrors(key, origin.Newer)
	return origin
}

// versionsAtMirrors applies the mirrors of a key to each of its versions, which can be nil.
func (a App) versionsAtMirrors(key values.Path, versions iter.Seq[Version]) iter.Seq[Version] {
	if versions == nil {
		return nil
	}
	return func(yield func(Version) bool) {
		for version := range versions {
			version.Managed = a.Choices.atMirrors(key, version.Managed)
			version.Override = a.Choices.atMirrors(key, version.Override)
			if !yield(version) {
				return
			}
		}
	}
}

// isChosenImage reports whether a person has replaced the one-line override of a key that has mirrors, as for another tag.
// That ends following. Without the history, it reports true for an outdated override too, and returns ErrNoHistory.
func (a App) isChosenImage(ctx context.Context, key values.Path) (bool, error) {
	override := values.At(a.Custom.Values, key)
	if IsMergeable(override) || same(override, a.Choices.atMirrors(key, values.At(a.Managed.Values, key))) {
		return false, nil
	}
	origin := a.origin(ctx, key, override)
	switch {
	case same(override, origin.Managed):
		return false, nil
	case !origin.IsExact:
		return true, ErrNoHistory
	case !origin.IsWithChoices:
		return true, nil
	}
	// The commit of set registry can have been rebased or squashed onto a newer tag.
	for version := range origin.Older {
		if same(override, version.Managed) {
			return false, nil
		}
		if same(version.Override, version.Managed) { // The key has followed before, so someone has gone back to an old tag.
			break
		}
	}
	return true, nil
}

// mergeImage is Merge for a one-line override, whose only edit is its mirrors. They are applied to the managed value already.
func (a App) mergeImage(ctx context.Context, key values.Path, managed any) (Merged, error) {
	override := values.At(a.Custom.Values, key)
	m := Merged{Value: override, Managed: managed, Base: override, Last: override, override: override}
	if isChosen, err := a.isChosenImage(ctx, key); isChosen {
		return m, err
	}
	m.mirrors = a.Choices.mirror[key.String()]
	_, isText := managed.(string)
	switch {
	case isUnset(managed):
		m.Conflicts = []treediff.Conflict{{Cause: treediff.Dropped}}
	case !isText:
		m.Conflicts = []treediff.Conflict{{Cause: treediff.BothChange}}
	default:
		m.Value = managed
	}
	return m, nil
}

// followsPlatform reports whether a key is followed, and its override is one that can follow.
func (a App) followsPlatform(ctx context.Context, key values.Path) bool {
	if !a.Choices.CanFollow(key, values.At(a.Custom.Values, key)) || !a.Choices.Follows(key) {
		return false
	}
	isChosen, _ := a.isChosenImage(ctx, key) // Such an override gets the state of any other.
	return !isChosen
}

// CanFollow reports whether an override is a list, a text of several lines, or an image at the mirrors of its key.
func (c Choices) CanFollow(key values.Path, override any) bool {
	_, isText := override.(string)
	return IsMergeable(override) || (isText && c.HasMirrors(key))
}
