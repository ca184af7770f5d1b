// Package config parses .apl.yaml, the configuration file at the root of a values repo. The file lists excluded apps,
// accepted secrets, rule severities, flag defaults, the versions of Argo CD and Helm, and what a preview ignores or hides.
// The package reads no files, and does not check that the named apps, paths and rules exist.
package config

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// MaxSize is the largest text that Parse accepts, in bytes.
const MaxSize = 1 << 20

// Config is the content of .apl.yaml. The zero Config equals an empty file.
type Config struct {
	Exclude []Exclusion // in file order
	Secrets []Exception // in file order
	Rules   []Rule      // in file order
	// Inputs are the defaults for flags, by their key under inputs. Further tenants repos are tenants[1] and so on.
	Inputs map[string]Input
	// Helm is the major version of Helm that reads values and renders charts: "3" or "4". If the file does not set it, it is
	// that of ArgoCD. The default, "", acts as "3".
	Helm helmversion.Major
	// ArgoCD is the version of Argo CD, such as 3.5.13. It may be empty.
	ArgoCD string
	// HelmFollowsArgoCD is true if the file has no Helm version of its own, so that Helm is that of ArgoCD.
	HelmFollowsArgoCD bool
	// PreviewIgnore holds patterns in the syntax of .gitignore, for files that a preview does not list as unowned.
	PreviewIgnore []string
	// PreviewHide holds the changes that a preview only counts, in file order.
	PreviewHide []HiddenChange
	// PreviewAccepted holds the entries of preview.dataLoss and preview.accept. An entry counts only for the change that adds it.
	PreviewAccepted []Acceptance
	// Recording is the folder of a recording, as a slash-separated path below that of the file. It may be empty.
	Recording string
}

// HiddenChange selects objects by their kind and name, or one of their fields with all below it. A * in any of the three
// stands for any characters. An empty Kind or Name matches all objects, and an empty Field means the whole object.
type HiddenChange struct{ Kind, Name, Field string }

// Acceptance names an app as a preview does, and says why a change may bring the warnings of a rule to it.
type Acceptance struct {
	App, Rule, Reason string
	// Object is set only in an entry of preview.dataLoss. It names the object whose data may go, as --accept-data-loss does.
	Object string
}

const (
	// AllApps is the app of an entry of preview.accept that is for every app.
	AllApps = "*"
	// RuleDataLoss is the rule of the entries of preview.dataLoss.
	RuleDataLoss = "data-loss"
)

// Covers reports whether the entry accepts a finding about an app. No entry accepts an error, and each loss of data needs an entry
// that names its app and its object.
func (a Acceptance) Covers(app string, f finding.Finding) bool {
	switch {
	case f.Rule != a.Rule || f.Severity != finding.Warning:
		return false
	case a.Rule == RuleDataLoss:
		return a.App == app && a.Object == f.Lost
	}
	return a.App == app || a.App == AllApps
}

// Input is the default for a flag. Line and Column locate its value and start at 1.
type Input struct {
	Value        string
	Line, Column int
}

// Off is the severity of a rule whose findings are not reported.
const Off finding.Severity = "off"

// Rule overrides the severity of a validation rule. Line and Column locate its entry and start at 1.
type Rule struct {
	Rule     string
	Severity finding.Severity
	Reason   string
	Line     int
	Column   int
}

// Exclusion excludes an app from every run. Line and Column locate its entry and start at 1.
type Exclusion struct {
	App    app.ID
	Reason string
	Line   int
	Column int
}

// Exception accepts the findings of one rule at one path in an app's values or in a settings file. Path and Rule are
// both required, spelled as in the finding. So an exception for a default password does not hide a private key at that
// path, or the same password at another path. Line and Column locate the entry and start at 1.
type Exception struct {
	App    app.ID // zero if File is set
	File   string // relative to the repo root; "" if App is set
	Path   string
	Rule   string
	Reason string
	Line   int
	Column int
}

// Excluded reports whether an app is excluded, and why.
func (c *Config) Excluded(id app.ID) (reason string, excluded bool) {
	for _, e := range c.Exclude {
		if e.App == id {
			return e.Reason, true
		}
	}
	return "", false
}
