package finding

// docs is the base URL of the rule pages, docs/rules/<id>.md.
const docs = "https://github.com/kubectl-apl/kubectl-apl/blob/main/docs/rules/"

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
func RuleURL(id string) string { return docs + escapeURI(id) + ".md" }
