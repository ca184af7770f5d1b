package chart

import (
	"bytes"
	"fmt"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"
)

// Helm returns "4" if the chart is coalesced and rendered with Helm 4, and "" for the default, Helm 3.
func (c *Chart) Helm() helmversion.Major { return c.major }

// For returns the chart for use with Helm "3" or "4". It fails if that version of Helm cannot parse values.yaml.
func (c *Chart) For(major helmversion.Major) (*Chart, error) {
	if major.Is4() == c.major.Is4() {
		return c, nil
	}
	c.other.Do(func() {
		other := &Chart{chart: clone(c.chart), missing: c.missing, caveat: c.caveat, note: c.note}
		if major.Is4() {
			other.major = helmversion.V4
		}
		if c.other.err = other.reload(other.chart); c.other.err == nil {
			c.other.chart = other
		}
	})
	return c.other.chart, c.other.err
}

func (c *Chart) library() helmsdk.Helm { return helmsdk.For(c.major) }

// reload parses values.yaml again if it has several documents or no final newline. Helm 3 and 4 differ on such files.
func (c *Chart) reload(part *chart.Chart) (err error) {
	text := raw(part, chartutil.ValuesfileName)
	separated := bytes.HasPrefix(text, []byte("---")) || bytes.Contains(text, []byte("\n---"))
	if separated || len(text) > 0 && text[len(text)-1] != '\n' {
		if part.Values, err = c.library().LoadValues(text); err != nil {
			return fmt.Errorf("%w: Helm %s cannot read %s/values.yaml", ErrUnfit, c.major.Version(), part.ChartFullPath())
		}
	}
	for _, sub := range part.Dependencies() {
		if err := c.reload(sub); err != nil {
			return err
		}
	}
	return nil
}
