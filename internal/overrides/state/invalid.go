package state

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

// markInvalid gives the state Invalid to each override that makes the app fail, unless its state has a better answer. If no
// single override is the cause, none of them is known to be ok.
func (j *judge) markInvalid(all []Override) {
	if j.FindInvalid == nil || len(all) == 0 {
		return
	}
	for _, invalid := range j.FindInvalid() {
		for i := range all {
			o := &all[i]
			isCause := o.Path.HasPrefix(invalid.Key) || invalid.Key.HasPrefix(o.Path)
			hasAnswer := slices.Contains([]State{Dead, Reverted, Conflict, Invalid}, o.State)
			if !isCause || hasAnswer || o.IsRemoval {
				continue
			}
			o.State = Invalid
			o.Severity = finding.Warning
			o.Why = invalid.Why
			o.Next = j.command("--unset", j.shownKey(o.Leaf)) + ", or --set a valid value"
			if invalid.Key == nil {
				o.State = Unknown
				o.Next = "kubectl apl validate"
			}
		}
	}
}
