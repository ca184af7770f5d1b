package check

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkApps checks the values of each selected app. checkApplications checks their Applications.
func (r *run) checkApps(ctx context.Context) error {
	var selected []*unit
	for _, u := range r.units {
		if u.selected {
			selected = append(selected, u)
			r.checked = append(r.checked, u.checked()...)
		}
	}
	err := r.each(ctx, len(selected), func(ctx context.Context, i int) []finding.Finding {
		return r.checkValues(ctx, selected[i])
	})
	r.found = append(r.found, copiedManaged(selected)...)
	return err
}

// copiedManaged warns about managed files whose headers name the same release. A copy keeps a valid checksum, so it
// would otherwise look unedited.
func copiedManaged(units []*unit) (out []finding.Finding) {
	first := map[string]string{}
	for _, u := range units {
		file := layout.ManagedFile(u.id)
		switch {
		case u.release == "" || u.application == nil:
		case first[u.release] == "":
			first[u.release] = file
		default:
			out = append(out, finding.Finding{Rule: RuleEdited, Severity: finding.Warning, App: u.id.String(), File: file, Line: 1, Column: 1,
				Message: "this file and " + first[u.release] + " name the same Helm release in their headers; one of them was probably copied from another app",
				Next:    "run " + finding.Command("kubectl apl reconcile")})
		}
	}
	return out
}
