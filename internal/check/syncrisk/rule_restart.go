package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// restart returns a risk if the change replaces the pods of a workload, and the API server accepts the change.
func restart(c change) []Risk {
	if !canRestart(c) || c.answer.Refused() || !changesPods(c) {
		return nil
	}
	return []Risk{newRisk(Restart, "", "")}
}

// mayRestart reports whether the API server refuses a change to a workload, and the change may restart the pods once the
// user has corrected it.
func mayRestart(c change) bool {
	if !canRestart(c) || !c.answer.Refused() {
		return false
	}
	// An invalid field is reason enough: what the user will correct it to is not known.
	return changesPods(c) || len(c.answer.Invalid) > 0
}

// canRestart reports whether the object has changed, is not a hook, and has fields whose change restarts pods.
func canRestart(c change) bool {
	return len(c.differences) > 0 && !c.after.Hook && restartingFields(c) != nil
}

func restartingFields(c change) []values.Path {
	return workload.RestartingFields(manifest.Object{ID: c.id, Tree: c.after.Tree})
}

// changesPods reports whether the workload is recreated, or a field changes that restarts its pods.
func changesPods(c change) bool {
	return c.recreatedFor != "" || slices.ContainsFunc(restartingFields(c), c.changes)
}

// changes reports whether a field gets another value. An empty map or list counts as a missing one.
func (c change) changes(field values.Path) bool {
	isTouched := slices.ContainsFunc(c.differences, func(d manifest.Difference) bool {
		return d.Path.HasPrefix(field) || field.HasPrefix(d.Path)
	})
	staysEmpty := values.IsEmpty(values.At(c.before.Tree, field)) && values.IsEmpty(values.At(c.after.Tree, field))
	return isTouched && !staysEmpty && values.Differs(c.before.Tree, c.after.Tree, field)
}
