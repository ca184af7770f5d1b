package finding

import "github.com/kubectl-apl/kubectl-apl/internal/model/rules"

// Rule describes a check. Severity is the default severity of its findings, which .apl.yaml can override. Summary
// describes in one sentence the problem that the rule detects.
type Rule struct {
	ID       string
	Severity Severity
	Summary  string
}

// URL returns the address of the page that explains the rule.
func (r Rule) URL() string { return RuleURL(r.ID) }

// RuleURL returns the address of the page that explains the rule with the given id.
func RuleURL(id string) string {
	page, known := rules.PageOf(id)
	if !known {
		page = escapeURI(id) + ".md"
	}
	return rules.Repository + "/blob/main/docs/rules/" + page
}
