package cause

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RulePasswordRemoved is the rule for a generated password that the platform's own update removes.
const RulePasswordRemoved = "password-removed"

// RemovedPasswords returns the ExternalSecrets whose removal deletes a generated Secret.
func (r Result) RemovedPasswords() (removed []manifest.ID) {
	for _, o := range r.Objects {
		losesData := slices.ContainsFunc(o.Risks, func(risk syncrisk.Risk) bool { return risk.Kind == syncrisk.DataLoss })
		isExternalSecret := o.ID.Group == "external-secrets.io" && o.ID.Kind == "ExternalSecret"
		if o.Change == manifest.Removed && isExternalSecret && losesData {
			removed = append(removed, o.ID)
		}
	}
	return removed
}

// AcceptRemoved returns the result without the loss of some of its RemovedPasswords, and a notice for each of them.
func (r Result) AcceptRemoved(passwords []manifest.ID, detector *secret.Detector) (_ Result, notices []finding.Finding) {
	isAccepted := func(id manifest.ID) bool { return slices.Contains(passwords, id) }
	r.Lost = slices.DeleteFunc(slices.Clone(r.Lost), isAccepted)
	r.Objects = slices.DeleteFunc(slices.Clone(r.Objects), func(o syncrisk.Object) bool { return isAccepted(o.ID) })
	for _, id := range passwords {
		notices = append(notices, finding.Finding{
			Rule: RulePasswordRemoved, Severity: finding.Warning,
			Message: "the platform removes ExternalSecret " + maskedName(r.masker(detector), id.Name) + "; its generated Secret is deleted too, and git has no copy",
		})
	}
	return r, notices
}
