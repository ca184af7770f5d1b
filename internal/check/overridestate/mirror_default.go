package overridestate

import (
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A key that the platform does not set can have mirrors too. Its override is then the chart's default with its images at the mirror, and
// follows that default. Git has no history of the defaults, so only the run that changes the chart can move the override on.

// followsDefault reports whether an override has mirrors, and was written over the chart's default.
func (a App) followsDefault(ctx context.Context, leaf values.Leaf) bool {
	isAtMirror := a.Choices.CanFollow(leaf.Path, leaf.Value) && a.Choices.HasMirrors(leaf.Path)
	if !isAtMirror || !isUnset(values.At(a.Managed.Values, leaf.Path)) {
		return false
	}
	return isUnset(a.Past.Origin(ctx, leaf.Path, leaf.Value).Managed)
}

// FollowingDefaults returns the overrides that follow an image of the chart's defaults to a mirror.
func (a App) FollowingDefaults(ctx context.Context) (overrides []values.Leaf) {
	for _, key := range a.Choices.Followed() {
		if leaf := (values.Leaf{Path: key, Value: values.At(a.Custom.Values, key)}); a.followsDefault(ctx, leaf) {
			overrides = append(overrides, leaf)
		}
	}
	return overrides
}

// FollowDefaults returns the new value of each of those overrides whose default image differs between two charts. before and after
// are the values of these charts without the custom file. One image stays if it is not the old default, as after an edit by hand. A
// list or a text keeps such edits, and stays only if they conflict.
func (a App) FollowDefaults(ctx context.Context, before, after map[string]any) (updates []values.Leaf) {
	for _, leaf := range a.FollowingDefaults(ctx) {
		if IsMergeable(leaf.Value) {
			old, now := a.Choices.atMirrors(leaf.Path, values.At(before, leaf.Path)), a.Choices.atMirrors(leaf.Path, values.At(after, leaf.Path))
			merged, fits := treediff.Values(old, leaf.Value, now)
			if fits && IsMergeable(merged) && !same(merged, leaf.Value) {
				updates = append(updates, values.Leaf{Path: leaf.Path, Value: merged})
			}
			continue
		}
		old, _ := a.defaultAtMirrors(leaf.Path, before)
		image, isImage := a.defaultAtMirrors(leaf.Path, after)
		if isImage && leaf.Value == old && image != old {
			updates = append(updates, values.Leaf{Path: leaf.Path, Value: image})
		}
	}
	return updates
}

// BehindDefaults returns a finding for each of those overrides that lacks the image of the given defaults.
func (a App) BehindDefaults(ctx context.Context, defaults map[string]any, detector *secret.Detector) (findings []finding.Finding) {
	j := a.newJudge(detector)
	for _, leaf := range a.FollowingDefaults(ctx) {
		if o := j.overDefault(leaf, defaults); o.Severity != "" {
			findings = append(findings, j.finding(o))
		}
	}
	return findings
}

// defaultAtMirrors returns the default of a key with the key's mirrors applied, and reports whether that is one image.
func (a App) defaultAtMirrors(key values.Path, defaults map[string]any) (image string, isImage bool) {
	image, _ = a.Choices.atMirrors(key, values.At(defaults, key)).(string)
	return image, !IsMergeable(image) && imagesIn(key, image) != nil
}

// followedDefault returns the state of an override that follows the chart's default.
func (j *judge) followedDefault(leaf values.Leaf) Override {
	if j.Chart == nil {
		return j.unlessChartIsMissing(Override{})
	}
	return j.overDefault(leaf, j.Chart.Without())
}

// overDefault is followedDefault for the given defaults.
func (j *judge) overDefault(leaf values.Leaf, defaults map[string]any) Override {
	shown := j.shownKey(leaf)
	o := Override{Leaf: leaf, State: Stale, Severity: finding.Warning}
	if IsMergeable(leaf.Value) {
		image := j.missedImage(leaf, defaults)
		if image == "" {
			return Override{State: Following}
		}
		o.Why = "the override does not contain the chart's default image, which your registry mirror serves as " + j.detector.Mask(image)
		o.Next = "put that image into the override, or stop following: " + j.command("--keep", shown)
		return o
	}
	switch image, isImage := j.defaultAtMirrors(leaf.Path, defaults); {
	case !isImage:
		o.Why = "the override no longer follows the chart, because the chart has no default image for this key"
		o.Next = j.command("--keep", shown) + ", or --unset"
	case leaf.Value != image:
		image = j.detector.Mask(image)
		o.Why = "your override is not the chart's default image, which your registry mirror serves as " + image
		o.Next = j.commandWith("--set "+finding.ShellQuote(shown.String()+"="+image)) + ", or --keep to stop following"
	default:
		return Override{State: Following}
	}
	return o
}

// missedImage returns an image of a key's default, at its mirror, that a list or a text has only with another tag. It returns "" if
// there is none.
func (a App) missedImage(override values.Leaf, defaults map[string]any) string {
	own := imagesIn(override.Path, override.Value)
	for _, image := range imagesIn(override.Path, a.Choices.atMirrors(override.Path, values.At(defaults, override.Path))) {
		isSameRepository := func(other string) bool {
			return versioned.ReplaceAllString(other, "") == versioned.ReplaceAllString(image, "")
		}
		if !slices.Contains(own, image) && slices.ContainsFunc(own, isSameRepository) {
			return image
		}
	}
	return ""
}

// mirrorsOfDefault returns the mirrors that turn the chart's default into an override that set registry has seen, or nil if the
// override is not that default. It is called on the app before the edit.
func (a App) mirrorsOfDefault(edited values.Leaf, chartDefault any, typed workload.Mirrors) workload.Mirrors {
	key := edited.Path
	earlier := a.Choices.mirror[key.String()]
	base := atMirrors(earlier, key, chartDefault)
	moved := atMirrors(typed, key, base)
	switch {
	case !same(moved, edited.Value):
		return nil
	case same(moved, base):
		return earlier
	}
	return earlier.Then(typed)
}

// isSameImage reports whether an override is the image of a default with another prefix, as m.test/web:2 is of a.test/web:2.
func isSameImage(override values.Leaf, chartDefault any) bool {
	own, _ := override.Value.(string)
	other, _ := chartDefault.(string)
	isImage := slices.Equal(imagesIn(override.Path, own), []string{own})
	return isImage && path.Base(own) == path.Base(other)
}
