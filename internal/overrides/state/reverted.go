package state

import (
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/operator"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func (j *judge) reverted(leaf values.Leaf) (Override, bool) {
	enforced, isReverted := operator.Reverts(j.ID, j.Managed.Values, leaf)
	if !isReverted {
		return Override{}, false
	}
	return Override{
		Leaf: leaf, State: Reverted, Severity: finding.Warning,
		Why:  whyReverted(enforced) + "; " + useSetting(enforced),
		Next: j.command("--unset", j.shownKey(leaf)),
	}, true
}

func whyReverted(e operator.Enforced) string {
	return "in every round, apl-operator reverts this and " + e.Effect
}

func useSetting(e operator.Enforced) string {
	return "set " + e.Setting + " instead, or use the console"
}

// NewlyReverted returns an error for each override that apl-operator would revert, unless the custom values before the
// change had it already. A severity in .apl.yaml wins, for a platform whose operator is gone. Managed and before may be
// nil. It needs neither Past nor Chart.
func (a App) NewlyReverted(before *values.Document, settings *config.Config, detector *secret.Detector) (findings []finding.Finding) {
	severity := finding.Error
	for _, rule := range settings.Rules {
		if rule.Rule == RuleReverted {
			severity = rule.Severity
		}
	}
	if severity == config.Off {
		return nil
	}
	a.Managed = cmp.Or(a.Managed, &values.Document{})
	before = cmp.Or(before, &values.Document{})
	j := a.newJudge(detector)
	for _, leaf := range values.Leaves(a.Custom.Values, nil) {
		enforced, isReverted := operator.Reverts(a.ID, a.Managed.Values, leaf)
		if !isReverted || same(Lookup(before.Values, leaf.Path), leaf.Value) {
			continue
		}
		findings = append(findings, j.finding(Override{
			Leaf: leaf, State: Reverted, Severity: severity,
			Why: whyReverted(enforced), Next: useSetting(enforced),
		}))
	}
	return findings
}
