package reconcile

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func (p *planner) unattended() bool { return p.applied != nil && p.applied.Unattended }

// decideUnattended completes the plan for an app if no person will read it before it is pushed.
func (d *decision) decideUnattended(ctx context.Context) error {
	if !d.unattended() {
		return nil
	}
	if d.Action == Add && !d.hasPlaceholder() {
		if disabled, err := d.wasDisabled(ctx); err != nil || !disabled {
			d.skipDeletedFile()
			return err
		}
	}
	return nil
}

// skipDeletedFile drops the plan to restore an Application file that someone has deleted. A rollback begins that way,
// and with the file back the root app would set spec.sources again.
func (d *decision) skipDeletedFile() {
	d.App = App{App: d.App.App, Action: Skipped, Reason: "its Application file was deleted", Files: []File{}}
	d.hidden = nil
	d.add(finding.Finding{Rule: ruleNew, Severity: finding.Warning, File: layout.ApplicationFile(d.id),
		Message: "not updated: the app reads its values from git, but its Application file was deleted",
		Next: "restore the file with " + finding.Command("kubectl apl reconcile --push") + ", or complete " +
			finding.Command("kubectl apl rollback", d.id.String(), "--push")})
}
