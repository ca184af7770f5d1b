package reconcile

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// hiddenValue is a leaf of the custom file that overrides a value of the platform.
type hiddenValue struct {
	values.Leaf
	message string
}

// findHidden finds where the custom file hides a change by the platform. It does so if it overrides one of the user's
// _rawValues, or repeats a managed value that has changed or been removed. old is the body of the current managed file.
func (d *decision) findHidden(old []byte, updated *values.Document) error {
	file := layout.CustomFile(d.id)
	text, _, err := d.readOrFollow(file)
	if err != nil {
		return err
	}
	custom, _ := values.Parse(file, text) // validate reports a custom file that does not parse
	if custom == nil || len(custom.Values) == 0 {
		return nil
	}
	before, _ := values.DecodeObject("", old)      // nil if invalid; no repeats are found then
	raw, _ := rawvalues.Read(d.id, d.readOrFollow) // on error, check only for repeats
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
		d.hidden = append(d.hidden, hiddenValue{leaf, message})
	}
	d.custom = custom
	return nil
}

func (d *decision) reportHidden() {
	for _, h := range d.hidden {
		path := overridestate.ShownKey(d.detector, h.Path).String()
		line, column := d.custom.Position(h.Path)
		d.add(finding.Finding{Rule: overridestate.RuleStale, Severity: finding.Warning, File: d.custom.Name, Line: line, Column: column, Path: path,
			Message: h.message, Next: "to let it take effect: " +
				finding.Command("kubectl apl values", d.id.String(), "--unset", path, "--write")})
	}
}
