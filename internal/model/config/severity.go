package config

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Severities maps rule ids to their severity. config.Off disables a rule.
type Severities map[string]finding.Severity

// SeveritiesOf returns the severities that c sets, including those of unknown rules. Outside a values repo, the problems of
// objects have rule ids of their own, which an entry for the values covers too.
func SeveritiesOf(c *Config) Severities {
	severities := Severities{}
	for _, r := range c.Rules {
		severities[r.Rule] = r.Severity
	}
	for _, problem := range []string{"refused", "dropped"} {
		if ofValues := severities["values-"+problem]; ofValues != "" {
			severities["object-"+problem] = cmp.Or(severities["object-"+problem], ofValues)
		}
	}
	return severities
}

// SeveritiesBelowError is like Configured, but leaves out the rules that c sets to error.
func SeveritiesBelowError(c *Config) Severities {
	severities := SeveritiesOf(c)
	maps.DeleteFunc(severities, func(_ string, s finding.Severity) bool { return s == finding.Error })
	return severities
}

// CheckRuleIDs returns an error with the position of each rule in c that is not known. The message suggests a similar rule, or
// else ends with the next step.
func CheckRuleIDs(c *Config, known []string, next finding.Advice) error {
	var problems []error
	for _, r := range c.Rules {
		if !slices.Contains(known, r.Rule) {
			hint := cmp.Or(finding.Prose(phrase.Suggest(r.Rule, known)), "; "+next)
			problems = append(problems, finding.Errorf("%s:%d:%d: unknown rule %q%s", layout.ConfigFile, r.Line, r.Column, r.Rule, hint))
		}
	}
	return errors.Join(problems...)
}

// Apply returns a copy of the findings with these severities, and without the findings of disabled rules.
func (s Severities) Apply(found []finding.Finding) []finding.Finding {
	kept := make([]finding.Finding, 0, len(found))
	for _, f := range found {
		f.Severity = cmp.Or(s[f.Rule], f.Severity)
		if f.Severity != Off {
			kept = append(kept, f)
		}
	}
	return kept
}
