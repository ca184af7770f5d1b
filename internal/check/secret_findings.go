package check

import (
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// secretFindings assigns findings of package scan to the given rule. Each message names the detector's rule, because
// an exception must name that rule. The scope is the "app:" or "file:" field of the suggested exception. The
// integer argument is the number of lines in the file before the scanned document.
func secretFindings(rule, file, scope string, above int, list []finding.Finding) []finding.Finding {
	for i := range list {
		f := &list[i]
		f.Secret.Rule = f.Rule
		if f.File != layout.ConfigFile { // findings about accepted secrets keep pointing at .apl.yaml
			f.Message = secret.NameRule(f.Message, f.Rule)
			if f.File = file; f.Line > 0 {
				f.Line += above
			}
			f.Next = secretAdvice(*f, scope)
		}
		f.Rule = rule
	}
	return list
}

// secretAdvice returns the next step for a secret, including an exception that would accept it.
func secretAdvice(f finding.Finding, scope string) finding.Advice {
	if f.Severity == finding.Info || f.Rule == secret.RuleUnscanned && !strings.Contains(f.Next.String(), layout.ConfigFile) {
		return f.Next
	}
	step := f.Next
	if !strings.Contains(step.String(), layout.ConfigFile) {
		step += ", or add an exception under secrets: in " + layout.ConfigFile
	}
	place := f.Path
	if place == "" { // the secret is in a comment
		place = values.Path(nil).String()
	}
	return step + finding.Advicef(`: - {%s, path: %s, rule: %s, reason: "..."}`, scope, strconv.Quote(place), f.Rule)
}
