package secret

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Rule IDs. They are stable, because exceptions in .apl.yaml and SARIF reports refer to them.
const (
	RuleObject        = "secret-object"
	RulePrivateKey    = "secret-private-key"
	RuleDockerConfig  = "secret-docker-config"
	RuleURLPassword   = "secret-url-password"
	RuleAuthorization = "secret-authorization"
	RuleNamedKey      = "secret-named-key"
	RuleNamedEnv      = "secret-named-env"
	RuleArgument      = "secret-argument"
	RuleJavaProperty  = "secret-java-property"
	RuleAssignment    = "secret-assignment"
	RulePasswordHash  = "secret-password-hash"
	RuleUnscanned     = "secret-unscanned"
	// RuleRendered is for a value that only a render shows to be secret. No scan of the detector has such a hit.
	RuleRendered = "secret-rendered"
	// RuleGitleaks represents all gitleaks rules. In a hit, <id> is replaced by the ID of the matching rule.
	RuleGitleaks = "secret-gitleaks-<id>"
)

// Rule describes one rule of the detector. Doc is the message for its hits.
type Rule struct {
	ID  string
	Doc string
}

// NameRule adds the detector's rule to the message of a finding that has a more general rule, such as values-secret.
func NameRule(message, rule string) string { return message + " (detector: " + rule + ")" }

// Rules returns all rules, most specific first. The gitleaks rules share the single entry RuleGitleaks.
func Rules() []Rule {
	return []Rule{
		{RuleObject, "Secret with plaintext data"},
		{RulePrivateKey, "private key (PEM, base64 PEM or JSON Web Key)"},
		{RuleDockerConfig, "registry credentials in a Docker config"},
		{RuleURLPassword, "password or token in a URL"},
		{RuleAuthorization, "credentials in an Authorization header"},
		{RulePasswordHash, "password hash"},
		{RuleNamedKey, "this key is named like a secret, and has a plaintext value"},
		{RuleNamedEnv, "plaintext value in a secret-like name/value entry"},
		{RuleArgument, "plaintext value in a secret-like command-line argument"},
		{RuleJavaProperty, "plaintext value in a secret-like Java system property"},
		{RuleAssignment, "this text seems to contain a secret in plaintext"},
		{RuleRendered, "this value seems to be a plaintext password, because the chart puts it into a Secret"},
		{RuleUnscanned, "cannot scan for secrets: too large, too deep or too many aliases"},
		{RuleGitleaks, "secret matched by a gitleaks rule"},
	}
}

// Knows reports whether rule is an ID that a hit can have. It returns false for RuleGitleaks itself: gitleaks' rules
// differ in precision, so an exception must name a specific rule.
func (d *Detector) Knows(rule string) bool {
	if id, ok := strings.CutPrefix(rule, leakPrefix); ok {
		l, err := d.leaks()
		return err == nil && slices.ContainsFunc(l.Rules, func(r *leakRule) bool { return r.ID == id })
	}
	return slices.ContainsFunc(Rules(), func(r Rule) bool { return r.ID == rule })
}

func describe(h Hit) (message string, next finding.Advice) {
	message = h.Rule
	for _, r := range Rules() {
		if r.ID == h.Rule {
			message = r.Doc
		} else if id, ok := strings.CutPrefix(h.Rule, leakPrefix); ok && r.ID == RuleGitleaks {
			message = r.Doc + ", " + id
		}
	}
	switch {
	case h.Severity == finding.Info:
		return message + " (probably a placeholder)", "make sure it is replaced before use"
	case h.unfinished():
		return message, "shorten it, or commit it to git: " + finding.Command("kubectl apl validate") + " has no such limit"
	case h.Rule == RuleUnscanned:
		return message, "shorten or flatten it, or add an exception under secrets: in .apl.yaml"
	case h.Rule == RuleObject:
		return message, "use a SealedSecret or an ExternalSecret, or add an exception under secrets: in .apl.yaml"
	case h.Severity == finding.Warning:
		return message + " (well-known default or example)", "use a reference (existingSecret, secretKeyRef)"
	default:
		return message, "use a reference (existingSecret, secretKeyRef), or add an exception under secrets: in .apl.yaml"
	}
}

// verdict is the result of checking a value. Higher verdicts are more severe.
type verdict int8

const (
	clean verdict = iota
	placeholder
	wellKnown
	literal
)

func (v verdict) severity() finding.Severity {
	return [...]finding.Severity{placeholder: finding.Info, wellKnown: finding.Warning, literal: finding.Error}[v]
}

func (h Hit) verdict() verdict {
	return max(placeholder, wellKnown.when(h.Severity == finding.Warning), literal.when(h.Severity == finding.Error))
}

// when returns v if the condition holds, and clean otherwise.
func (v verdict) when(condition bool) verdict {
	if condition {
		return v
	}
	return clean
}
