package render

import (
	"fmt"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// HelmGap says how far Helm 3 and Helm 4 disagree on the merged values of a source. The zero value means that they agree.
type HelmGap struct {
	// HasOtherValue is true if they give some key different values, and not only null and none.
	HasOtherValue bool
	// Nulls is empty unless the defaults have nulls, which Helm 4 drops. It is equal for the same charts with the same values at those keys.
	Nulls string
	// IsHelm3 is true if a chart has got Helm 3, because Helm 4 fails. NeedsHelm4 is true if a chart needs that with any values.
	IsHelm3, NeedsHelm4 bool
}

// HelmGap merges the values with Helm 3 only if a null or the text of a file gives cause. Call it after Render.
func (s *Source) HelmGap() (gap HelmGap) {
	for _, c := range s.choices {
		helm4, err := c.withDefault()
		gap.IsHelm3 = gap.IsHelm3 || c.helm3.Load() != nil
		if err != nil || s.Err != nil {
			continue
		}
		gap.NeedsHelm4 = gap.NeedsHelm4 || c.needsHelm4
		nulls, reachesSubchart := helm4.Chart.DefaultNulls()
		for _, key := range nulls {
			value, isSet := values.Lookup(helm4.Values, key)
			gap.Nulls += fmt.Sprintln(c.files.Key, isSet, phrase.JSON(value))
		}
		if reachesSubchart || c.hasAmbiguousText(helm4) {
			gap.HasOtherValue = gap.HasOtherValue || c.hasOtherValue(helm4)
		}
	}
	return gap
}

// hasAmbiguousText reports whether Helm 3 may parse a file of values in another way.
func (c *helmChoice) hasAmbiguousText(helm4 *Release) bool {
	texts := [][]byte{helm4.Defaults.Text}
	if options := c.source.options.Helm; options != nil {
		texts = append(texts, []byte(options.Values))
	}
	for _, in := range c.source.Charts {
		for _, slot := range in.Slots {
			texts = append(texts, slot.Text)
		}
	}
	return slices.ContainsFunc(texts, helmversion.MayParseOtherwise)
}

// hasOtherValue merges the values with both versions. It also reports true if only Helm 3 fails.
func (c *helmChoice) hasOtherValue(helm4 *Release) bool {
	with4, _, err := helm4.Chart.Judged(helm4.Values)
	if err != nil {
		return false
	}
	helm3, err := c.load(helmversion.V3)
	if err != nil {
		return true
	}
	with3, _, err := helm3.Chart.Judged(helm3.Values)
	isSet := func(key values.Path) bool { return values.At(with3, key) != nil || values.At(with4, key) != nil }
	const limit = 100_000
	return err != nil || slices.ContainsFunc(values.Differences(with3, with4, limit), isSet)
}

// UseHelm gives the charts of the source a version of Helm, whether or not they render with it. Auto takes that back. Nothing may
// render meanwhile.
func (s *Source) UseHelm(major helmversion.Major) {
	for _, c := range s.choices {
		c.forced = nil
		usual, _ := c.release() // The forced version has the same error.
		if major == helmversion.Auto || usual == nil {
			continue
		}
		c.forced = sync.OnceValues(func() (*Release, error) {
			release, err := c.load(major)
			if err == nil {
				release.APIVersions, release.AssumesAPIs = usual.APIVersions, usual.AssumesAPIs
			}
			return release, err
		})
	}
}
