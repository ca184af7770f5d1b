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
	// IsHelm4 is true if a chart has got Helm 4, and NeedsHelm4 if it would also need that with other values.
	IsHelm4, NeedsHelm4 bool
}

// HelmGap merges the values with Helm 4 only if a null or the text of a file gives cause. Call it after Render.
func (s *Source) HelmGap() (gap HelmGap) {
	for _, c := range s.choices {
		helm3, err := c.withDefault()
		if err != nil || s.Err != nil {
			continue
		}
		if c.helm4.Load() != nil {
			gap.IsHelm4 = true
			gap.NeedsHelm4 = gap.NeedsHelm4 || c.source.asksForHelm4() || c.source.loader.mentionsHelm4(c.files, helm3.Chart)
		}
		nulls, reachesSubchart := helm3.Chart.DefaultNulls()
		for _, key := range nulls {
			value, isSet := values.Lookup(helm3.Values, key)
			gap.Nulls += fmt.Sprintln(c.files.Key, isSet, phrase.JSON(value))
		}
		if reachesSubchart || c.hasAmbiguousText(helm3) {
			gap.HasOtherValue = gap.HasOtherValue || c.hasOtherValue(helm3)
		}
	}
	return gap
}

// hasAmbiguousText reports whether Helm 4 may parse a file of values in another way.
func (c *helmChoice) hasAmbiguousText(helm3 *Release) bool {
	texts := [][]byte{helm3.Defaults.Text}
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

// hasOtherValue merges the values with both versions. It also reports true if only Helm 4 fails.
func (c *helmChoice) hasOtherValue(helm3 *Release) bool {
	with3, _, err := helm3.Chart.Judged(helm3.Values)
	if err != nil {
		return false
	}
	helm4, err := c.load(helmversion.V4)
	if err != nil {
		return true
	}
	with4, _, err := helm4.Chart.Judged(helm4.Values)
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
