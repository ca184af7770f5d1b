package reconcile

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleHidden = "custom-hides-update"

// reportHidden warns if the custom file hides a change by the platform. It does so if it overrides one of the user's
// _rawValues, or repeats a managed value that has changed or been removed. old is the body of the current managed file.
func (d *decision) reportHidden(old []byte, updated *values.Document) error {
	file := layout.CustomFile(d.id)
	text, _, err := repofiles.ReadOrFollow(d.in.Repo, file)
	if err != nil {
		return fmt.Errorf("read %s: %w", file, err)
	}
	custom, _ := values.Parse(file, text) // validate reports a custom file that does not parse
	if custom == nil || len(custom.Values) == 0 {
		return nil
	}
	before, _ := values.DecodeObject("", old)          // nil if invalid; no repeats are found then
	raw, _ := rawvalues.Read(d.id, d.in.Repo.ReadFile) // on error, check only for repeats
	effective := values.Merge(updated.Values, custom.Values)
	raw = slices.DeleteFunc(raw, func(r values.Leaf) bool { return !rawvalues.Has(updated.Values, r) || rawvalues.Has(effective, r) })
	for _, leaf := range values.Leaves(custom.Values, nil) {
		overlaps := func(r values.Leaf) bool { return r.Path.HasPrefix(leaf.Path) || leaf.Path.HasPrefix(r.Path) }
		message := "the override hides the value that _rawValues set in the console"
		switch {
		case rawvalues.Has(before, leaf) && !rawvalues.Has(updated.Values, leaf):
			message = "the platform changed or removed this value, but the custom file keeps a copy of the old one"
		case !slices.ContainsFunc(raw, overlaps):
			continue
		}
		path := d.detector.MaskPath(leaf.Path).String()
		line, column := custom.Position(leaf.Path)
		d.add(finding.Finding{Rule: ruleHidden, Severity: finding.Warning, File: file, Line: line, Column: column, Path: path,
			Message: message, Next: "to let it take effect: kubectl apl values " + d.id.String() + " --unset " + phrase.ShellQuote(path) + " --write"})
	}
	return nil
}
