package finding

// Rule describes a check. Severity is the default severity of its findings, which .apl.yaml can override. Summary
// describes in one sentence the problem that the rule detects.
type Rule struct {
	ID       string
	Severity Severity
	Summary  string
}
