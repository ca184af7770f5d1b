package config

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// NoWeakerThan returns the settings with which a change is checked, given the settings of its base. A change cannot weaken its own
// check, so an app stays excluded only if the base excludes it too, and no rule gets a lower severity than it has in the base. The
// second result reports whether that sets an entry of c aside.
//
// Accepted secrets stay, because the change that adds a secret has to add its exception too.
func (c *Config) NoWeakerThan(base *Config) (_ *Config, isWeaker bool) {
	strict := *c
	strict.Exclude = slices.DeleteFunc(slices.Clone(c.Exclude), func(e Exclusion) bool {
		_, wasExcluded := base.Excluded(e.App)
		return !wasExcluded
	})
	isWeaker = len(strict.Exclude) < len(c.Exclude)

	before := SeveritiesOf(base)
	strict.Rules = slices.Clone(c.Rules)
	for i, entry := range c.Rules {
		if isBelow(entry.Severity, before[entry.Rule]) {
			strict.Rules[i].Severity = before[entry.Rule]
			isWeaker = true
		}
	}
	after := SeveritiesOf(c)
	for _, entry := range base.Rules {
		_, isKnown := rules.Lookup(entry.Rule) // The change may be the one that removes a misspelled rule.
		if isKnown && entry.Severity == finding.Error && after[entry.Rule] == "" {
			strict.Rules = append(strict.Rules, entry)
			isWeaker = true
		}
	}
	return &strict, isWeaker
}

// isBelow reports whether a severity is lower than another one. The empty severity leaves a rule as it is, which can mean an error.
func isBelow(severity, other finding.Severity) bool {
	order := []finding.Severity{Off, finding.Info, finding.Warning, "", finding.Error}
	return slices.Index(order, severity) < slices.Index(order, other)
}
