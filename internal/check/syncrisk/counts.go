package syncrisk

import "github.com/kubectl-apl/kubectl-apl/pkg/finding"

// Counts holds how many objects were judged.
type Counts struct {
	// Checked counts the objects that were fully checked, with or without problems.
	Checked int
	// Unchecked counts the others by reason, such as "no CRD".
	Unchecked map[string]int
	// FailedRenders counts the apps that have no objects to count, because they fail to render.
	FailedRenders int
}

// Count adds one object, by the reason in its dryrun.Result.
func (c *Counts) Count(unchecked string) {
	if unchecked == "" {
		c.Checked++
		return
	}
	c.Skip(unchecked, 1)
}

// Add adds other counts.
func (c *Counts) Add(other Counts) {
	c.Checked += other.Checked
	c.FailedRenders += other.FailedRenders
	for reason, n := range other.Unchecked {
		c.Skip(reason, n)
	}
}

// Report returns the counts for a report, or nil if there are no objects.
func (c Counts) Report() *finding.Objects {
	if c.Checked == 0 && len(c.Unchecked) == 0 {
		return nil
	}
	return &finding.Objects{Checked: c.Checked, Unchecked: c.Unchecked}
}

// Skip adds objects that were not checked.
func (c *Counts) Skip(reason string, n int) {
	if n == 0 {
		return
	}
	if c.Unchecked == nil {
		c.Unchecked = map[string]int{}
	}
	c.Unchecked[reason] += n
}
