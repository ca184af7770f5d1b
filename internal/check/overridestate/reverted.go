package overridestate

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// reverted reports whether apl-operator undoes the override leaf. If so, it also returns the override in the state Reverted.
func (j *judge) reverted(leaf values.Leaf) (Override, bool) {
	enforced, isReverted := liveapps.Reverts(j.ID, j.Managed.Values, leaf)
	if !isReverted {
		return Override{}, false
	}
	return Override{
		Leaf: leaf, State: Reverted, Severity: finding.Warning,
		Why:  whyReverted(enforced) + "; " + useSetting(enforced),
		Next: j.command("--unset", j.shownKey(leaf)),
	}, true
}

// omits reports whether the managed file leaves out key although the platform sets it. apl-operator treats such a key as if
// it were overridden with null.
func (a App) omits(key values.Path) bool {
	return slices.ContainsFunc(valuefile.OmittedKeys(a.Managed.Text()), func(other values.Path) bool { return slices.Equal(key, other) })
}

func whyReverted(e liveapps.Enforced) string {
	return "on every reconciliation, apl-operator overwrites your value and " + e.Effect
}

func useSetting(e liveapps.Enforced) string {
	return "set " + e.Setting + " instead, or use the web console"
}

// NewlyReverted returns a finding for each new override or removal that apl-operator would revert.
// The findings are errors by default. A platform without the operator can change that in .apl.yaml.
//
// It reads only the value files of the two apps. Of these files, only a.Custom is required.
func (a App) NewlyReverted(before App, settings *config.Config, detector *secret.Detector) (findings []finding.Finding) {
	configured := cmp.Or(config.SeveritiesOf(settings)[RuleReverted], finding.Error)
	if configured == config.Off {
		return nil
	}
	a.Managed = cmp.Or(a.Managed, &values.Document{})
	before.Managed = cmp.Or(before.Managed, &values.Document{})
	before.Custom = cmp.Or(before.Custom, &values.Document{})
	j := a.newJudge(detector)
	check := func(o Override, isNew bool) {
		enforced, isReverted := liveapps.Reverts(a.ID, a.Managed.Values, o.Leaf)
		if !isReverted || !isNew {
			return
		}
		o.State, o.Severity = Reverted, configured
		o.Why, o.Next = whyReverted(enforced), finding.Prose(useSetting(enforced))
		findings = append(findings, j.finding(o))
	}
	for _, leaf := range values.Leaves(a.Custom.Values, nil) {
		old := values.At(before.Custom.Values, leaf.Path)
		check(Override{Leaf: leaf}, !same(old, leaf.Value))
	}
	for _, key := range valuefile.OmittedKeys(a.Managed.Text()) {
		check(Override{Path: key, IsRemoval: true}, !before.omits(key))
	}
	return findings
}
