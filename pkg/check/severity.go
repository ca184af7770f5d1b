package check

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// severities maps rule ids to their severity in .apl.yaml. config.Off disables a rule.
type severities map[string]finding.Severity

// newSeverities reads the severities from c. The error lists each unknown rule with its position.
func newSeverities(c *config.Config) (severities, error) {
	var known []string
	for _, r := range Rules() {
		known = append(known, r.ID)
	}
	out := severities{}
	var problems []error
	for _, r := range c.Rules {
		if !slices.Contains(known, r.Rule) {
			problems = append(problems, fmt.Errorf("%s:%d:%d: unknown rule %q%s", layout.ConfigFile, r.Line, r.Column, r.Rule,
				cmp.Or(phrase.Suggest(r.Rule, known), "; valid rules: "+strings.Join(known, ", "))))
		}
		out[r.Rule] = r.Severity
	}
	return out, errors.Join(problems...)
}

// apply returns the findings, sorted, with the severities that .apl.yaml gives their rules.
func (s severities) apply(list []finding.Finding) []finding.Finding {
	out := make([]finding.Finding, 0, len(list))
	for _, f := range list {
		switch severity, given := s[f.Rule]; {
		case !given:
		case severity == config.Off:
			continue
		default:
			f.Severity = severity
		}
		out = append(out, f)
	}
	slices.SortFunc(out, finding.Compare)
	return slices.Compact(out)
}
