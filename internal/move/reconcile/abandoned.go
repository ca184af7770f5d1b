package reconcile

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// The rule IDs of the warnings about an app that apl-operator no longer writes.
const (
	RuleDropped    = "app-dropped"
	RuleUnwritten  = "app-not-written"
	RuleNotUpdated = "app-not-updated"
)

// warnOfAbandoned names an app that stays in git, although the operator no longer writes it.
func (d *decision) warnOfAbandoned(kind applied.Abandonment, why string) {
	rule := RuleUnwritten
	switch {
	case kind.IsLeft():
		rule = RuleDropped
	case kind == applied.NotUpdated:
		rule = RuleNotUpdated
	}
	d.add(finding.Finding{Rule: rule, Severity: finding.Warning, File: layout.ApplicationFile(d.id), Message: why, Next: kind.Advice(d.id)})
}

// hasWrittenFile reports whether migrate, reconcile or the controller has made the last change of the app's Application file. A file
// that a person has written can be an app of their own, which the operator has never had.
func (d *decision) hasWrittenFile(ctx context.Context) bool {
	log := d.log()
	if log == nil {
		return false
	}
	last, _ := log.LastChange(ctx, log.Head, layout.ApplicationFile(d.id)) // After an error, it has no message.
	isByCommand := strings.Contains(last.Message, "\nWritten by kubectl apl migrate") || strings.Contains(last.Message, "\n"+writtenByReconcile)
	return !last.IsCut && (isByCommand || last.Author == controllerstatus.Name)
}

// planDeleted takes the file of an app that the operator has deleted out of git, so that the root app does not create it again.
func (d *decision) planDeleted(why string) error {
	if err := d.planRemove(); err != nil || d.Action != Remove {
		return err
	}
	d.Reason = "deleted by apl-operator"
	d.isDeletedByOperator = true
	d.Findings = nil // The note for a disabled app does not apply.
	d.add(finding.Finding{Rule: RuleUnwritten, Severity: finding.Warning, File: layout.ApplicationFile(d.id),
		Message: why + "; its Application file leaves git, and its value files stay",
		Next:    "if the Application is still there once the commit is synced: " + finding.Command("kubectl apl remove", d.id.String())})
	return nil
}

// Trailers returns a paragraph of the commit message, after an empty line, or "" if the plan needs none.
func (p *Plan) Trailers() string {
	var lines []string
	for i := range p.Apps {
		if a := &p.Apps[i]; a.isDeletedByOperator && a.Action == Remove {
			lines = append(lines, applied.DeletedTrailer+a.App+"\n")
		}
	}
	if lines == nil {
		return ""
	}
	return "\n" + strings.Join(lines, "")
}
