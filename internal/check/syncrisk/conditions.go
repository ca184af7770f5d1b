package syncrisk

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// awaitSync makes the effects of a sync depend on the next one, if only ignored fields would start it. It reports
// whether that is so.
func awaitSync(edited, rerun []Object) bool {
	compared := slices.DeleteFunc(slices.Clone(edited), func(o Object) bool { return o.onlyIgnored })
	if !startsSync(edited) || startsSync(compared) {
		return false
	}
	for _, o := range slices.Concat(edited, rerun) {
		if o.Change == manifest.Removed {
			continue
		}
		for i := range o.Risks {
			o.Risks[i].Condition = cmp.Or(o.Risks[i].Condition, NextSync)
		}
	}
	return true
}

// awaitConfirmation gives a condition to the losses of changed objects, if their sync stops to have a prune confirmed.
// Only an earlier wave, or PruneLast, lets them happen before that.
func (s *syncing) awaitConfirmation(objects []Object) {
	const condition = "at the latest once the pruning is confirmed"
	for i := range objects {
		o := &objects[i]
		isDeleted := o.Recreated || slices.ContainsFunc(o.Risks, func(r Risk) bool { return r.Kind == DataLoss })
		if o.Change != manifest.Changed || !isDeleted {
			continue
		}
		if !s.policy.Prunes || s.pruning.Confirmation(syncrules.ConfirmPrune) == "" {
			return
		}
		if at := slices.IndexFunc(o.Risks, Risk.isLoss); at >= 0 {
			o.Risks[at].Condition = cmp.Or(o.Risks[at].Condition, condition)
		} else {
			o.Risks = append(o.Risks, newRisk(Prune, "it is recreated", condition))
		}
	}
}

// Await adds a condition to all risks of an object.
func (o Object) Await(condition string) {
	for i := range o.Risks {
		o.Risks[i].await(condition)
	}
}
