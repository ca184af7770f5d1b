package artifact

import "github.com/kubectl-apl/kubectl-apl/pkg/finding"

// RuleSecret is the rule that rejects a Secret with data. An exception for this rule in .apl.yaml leaves the Secret out
// of git; it never allows the Secret to be committed.
const RuleSecret = "artifact-secret"

const (
	ruleDocument    = "artifact-document"
	ruleUnknownKind = "artifact-unknown-kind"
	ruleCRD         = "artifact-crd"
	ruleTwice       = "artifact-twice"
	ruleApplication = "artifact-application"
	ruleNoRelease   = "artifact-no-namespace"
	ruleNamespace   = "artifact-namespace-dropped"
	ruleHook        = "artifact-hook"
	ruleGenerated   = "artifact-generated-name"
	ruleWord        = "artifact-name-word"
	ruleSize        = "artifact-size"
	ruleSyncOption  = "artifact-sync-option"
	ruleWrite       = "artifact-write"
	ruleLive        = "artifact-live"
)

// addFinding adds a finding at the first line of the item's object.
func (i *Item) addFinding(severity finding.Severity, rule, message string, next finding.Advice) {
	i.Findings = append(i.Findings, finding.Finding{Rule: rule, Severity: severity, App: appOf(i.Release), File: i.Source, Line: i.Object.Line,
		Path: i.Object.Place(), Message: message, Next: next})
}

// Failed reports whether the item has a finding of severity error.
func (i *Item) Failed() bool {
	return finding.HasError(i.Findings)
}
