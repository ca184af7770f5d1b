package overridestate

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// IdleKey is an override that reaches no object now.
type IdleKey struct {
	Key values.Path
	// Cause is the switch or the global that keeps it from the objects, or nil if none was found.
	Cause values.Path
	// IsGlobal is false for a switch, and IsOn is the value that a switch has now.
	IsGlobal, IsOn bool
}

// Explain says why the key has no effect, and what gives it one.
func (k IdleKey) Explain(detector *secret.Detector) (why, next string) {
	cause := ShownKey(detector, k.Cause)
	switch {
	case k.Cause == nil:
		return "this value currently affects no object", "look for a related key, such as enabled, in the chart's values.yaml"
	case k.IsGlobal:
		return "this value affects no object, because " + cause.String() + " overrides it", "set " + cause.String() + " instead"
	}
	return "this value affects no object while " + cause.String() + " is " + phrase.JSON(k.IsOn),
		"also set " + finding.ShellQuote(cause.Name()+"="+phrase.JSON(!k.IsOn))
}

// markIdle gives the state Idle to the overrides that would be ok, but reach no object.
func (j *judge) markIdle(all []Override) {
	var keys []values.Path
	for _, o := range all {
		if isFine := o.State == OK || o.State == Unknown && o.Severity == ""; isFine && !o.IsRemoval {
			keys = append(keys, o.Path)
		}
	}
	if j.FindIdle == nil || j.WarningsOnly || len(keys) == 0 {
		return
	}
	for _, idle := range j.FindIdle(keys) {
		o := &all[slices.IndexFunc(all, func(o Override) bool { return slices.Equal(o.Path, idle.Key) })]
		o.State = Idle
		o.Severity = finding.Info
		o.Why, _ = idle.Explain(j.detector)
		o.Next = j.command("--unset", j.shownKey(o.Leaf)) + ", unless you need it later"
	}
}
