package overridestate

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// InvalidKey is an override for which Argo CD cannot sync the app.
type InvalidKey struct {
	// Key can lead into a list, or name a map above the override. It is nil if no single key is at fault.
	Key values.Path
	// Why must be free of secrets.
	Why string
}

// markInvalid sets the state Invalid on each of the given overrides that keeps the app from syncing.
func (j *judge) markInvalid(all []Override) {
	if j.FindInvalid == nil || len(all) == 0 {
		return
	}
	for _, invalid := range j.FindInvalid() {
		for i := range all {
			o := &all[i]
			isCause := o.Path.HasPrefix(invalid.Key) || invalid.Key.HasPrefix(o.Path)
			hasBetterAdvice := slices.Contains([]State{Dead, Reverted, Conflict, Invalid}, o.State)
			if !isCause || hasBetterAdvice || o.IsRemoval {
				continue
			}
			o.State = Invalid
			o.Severity = finding.Warning
			o.Why = invalid.Why
			o.Next = j.command("--unset", j.shownKey(o.Leaf)) + ", or --set a valid value"
			if invalid.Key == nil { // No single key is at fault, so any of the overrides may be the cause.
				o.State = Unknown
				o.Next = finding.Command("kubectl apl validate")
			}
		}
	}
}
