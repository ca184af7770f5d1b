package reconcile

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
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

// removeStaleCopies lets changed raw values take effect, by removing the copies that migrate made of the old ones. A
// copy stays in d.hidden if the custom file is a link, or if the key cannot be removed by itself.
func (d *decision) removeStaleCopies(ctx context.Context) error {
	if len(d.hidden) == 0 || d.Action == Blocked {
		return nil
	}
	file := layout.CustomFile(d.id)
	existing, _, err := d.in.Repo.ReadFile(file)
	if errors.Is(err, gitrepo.ErrUnsafePath) {
		return nil
	} else if err != nil {
		return &readError{file, err}
	}
	var leaves []values.Leaf
	for _, h := range d.hidden {
		leaves = append(leaves, h.Leaf)
	}
	if leaves, err = d.applied.Unattended.StaleCopies(ctx, d.id, leaves); err != nil {
		return err
	}
	text := existing
	for _, leaf := range leaves {
		edited, err := rawvalues.Remove(d.custom, text, leaf.Path)
		if err != nil {
			continue
		}
		if d.custom, err = values.Parse(file, edited); err != nil {
			return err
		}
		text = edited
		d.hidden = slices.DeleteFunc(d.hidden, func(h hiddenValue) bool { return h.Path.Compare(leaf.Path) == 0 })
	}
	if !bytes.Equal(text, existing) {
		d.write(file, existing, text, reasonRaw)
	}
	return nil
}

func (d *decision) reportHidden() {
	for _, h := range d.hidden {
		path := overridestate.ShownKey(d.detector, h.Path).String()
		line, column := d.custom.Position(h.Path)
		d.add(finding.Finding{Rule: overridestate.RuleStale, Severity: finding.Warning, File: d.custom.Name, Line: line, Column: column, Path: path,
			Message: h.message, Next: "to let it take effect: kubectl apl values " + d.id.String() + " --unset " + phrase.ShellQuote(path) + " --write"})
	}
}
