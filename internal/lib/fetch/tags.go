package fetch

import (
	"iter"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// HighestTag returns the name of the highest tag among the refs that is in a version range, or "". It also reports
// whether the revision is a range. An exact version is not: it is the name of a tag.
func HighestTag(revision string, refs iter.Seq[string]) (highest string, isRange bool) {
	_, notVersion := semver.NewVersion(revision)
	wanted, notRange := semver.NewConstraint(revision)
	if revision == "" || notRange != nil || notVersion == nil {
		return "", false
	}
	var best *semver.Version
	for _, ref := range slices.Sorted(refs) { // In this order, 1.0.0 wins over v1.0.0.
		tag, isTag := strings.CutPrefix(ref, "refs/tags/")
		v, err := semver.NewVersion(tag)
		if isTag && err == nil && wanted.Check(v) && (best == nil || v.GreaterThan(best)) {
			best, highest = v, tag
		}
	}
	return highest, true
}
