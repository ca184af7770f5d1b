package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleSkippedFile = "value-file-skipped"

// noteSkippedValueFiles names the value files that an app starts to lack, and that Argo CD skips in silence. That is a
// warning if a new entry takes the place of a file that exists. A set often names files that most of its apps lack.
func (c *description) noteSkippedValueFiles() {
	before, after := c.Pair.Before, c.Pair.After
	if after == nil || after.Guessed {
		return
	}
	wasNamed, wasMissing := valueFileEntries(before)
	named, missing := valueFileEntries(after)
	dropsFile := slices.ContainsFunc(wasNamed, func(entry string) bool { return !slices.Contains(wasMissing, entry) && !slices.Contains(named, entry) })
	for _, entry := range missing {
		f := finding.Finding{
			Rule: ruleSkippedFile, Severity: finding.Info, App: c.Name, File: after.File, Line: after.Line,
			Message: "the value file " + c.mask.Hide(entry) + " does not exist, and Argo CD skips it", Next: "check its name, or add the file",
		}
		if dropsFile && !slices.Contains(wasNamed, entry) {
			f.Severity = finding.Warning
		}
		isExpected := c.Pair.HasSetAsOwner() && f.Severity == finding.Info
		if !slices.Contains(wasMissing, entry) && !isExpected {
			c.Findings = append(c.Findings, f)
		}
	}
}

// valueFileEntries returns the entries of helm.valueFiles of a node, and those that name no file. The node may be nil.
func valueFileEntries(n *graph.Node) (named, missing []string) {
	for _, in := range n.AllInputs() {
		named = append(named, in.ValueFileEntries...)
		missing = append(missing, in.MissingValueFiles...)
	}
	return named, missing
}
