package argocd

import (
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rule IDs of this package's findings.
const (
	// RuleDeleting reports an Application that is being deleted.
	RuleDeleting = "application-deleting"
	// RuleDeadSource reports a spec.source that is ignored because spec.sources is set.
	RuleDeadSource = "application-dead-source"
	// RuleSource reports an Application that does not have exactly one usable Helm source.
	RuleSource = "application-source"
	// RuleDeadValues reports helm.values that are ignored because helm.valuesObject is set.
	RuleDeadValues = "application-dead-values"
	// RuleValueFiles reports value files or file parameters that cannot be migrated, and ignoreMissingValueFiles.
	RuleValueFiles = "application-value-files"
	// RuleInline reports a helm.values or helm.valuesObject of the wrong type.
	RuleInline = "application-inline-values"
	// RuleParameter reports a Helm parameter that cannot be merged into a values file.
	RuleParameter = "application-parameter"
	// RuleSubstitution reports a $ that Argo CD expands in a parameter or in a value file's path.
	RuleSubstitution = "application-substitution"
	// RuleSyncOption reports a sync option that Build drops.
	RuleSyncOption = "application-sync-option"
)

// Origin names the field of an Application that holds its values.
type Origin string

// The origins. Parameters can override the values of any origin except OriginFiles.
const (
	// OriginNone means that neither helm.values nor helm.valuesObject is set.
	OriginNone Origin = ""
	// OriginText means that helm.values is set, possibly to an empty string.
	OriginText Origin = "values"
	// OriginObject means that helm.valuesObject is set. It overrides helm.values even if it is empty.
	OriginObject Origin = "valuesObject"
	// OriginFiles means that the Application reads only the managed and custom files. Its values must be read from the
	// values repo, never from a release Secret.
	OriginFiles Origin = "valueFiles"
)

// Live describes the sources of an Application's values. From lowest to highest precedence, they are Files, the inline
// values that Origin selects, and Parameters. It is valid only if Blocking is empty.
type Live struct {
	// Files lists the source's value files, lowest precedence first. It is empty for OriginFiles.
	Files  []ValueFile
	Origin Origin
	// At is the path of the Origin field, such as spec.source.helm.values. It is empty for OriginNone.
	At string
	// Text is the content of helm.values, for OriginText.
	Text string
	// Object is helm.valuesObject, for OriginObject. The caller must not modify it.
	Object map[string]any
	// Parameters are the assignments as Argo CD passes them to Helm: --set before --set-string, with variables expanded
	// and commas escaped.
	Parameters []values.Assignment
	// Warnings are informational. The Blocking findings give the reasons why the live values cannot be determined.
	Warnings, Blocking []finding.Finding
}

// NoInline reports whether the Application has no inline values, parameters or value files. The caller may then look
// for values elsewhere. It is false for an empty helm.values or helm.valuesObject, which explicitly set no values.
func (l Live) NoInline() bool {
	return l.Origin == OriginNone && len(l.Parameters) == 0 && len(l.Files) == 0
}

// LiveValues returns the sources of the Application's values, following Argo CD's GetSources, ValuesYAML and
// helmTemplate. It does not merge them; package values does that.
//
// The result omits the files named by OverrideFiles, which are in the chart's repo and not in the Application.
func (a *Application) LiveValues() Live {
	l := liveBuilder{app: a}
	if a.Deleting() {
		l.block(RuleDeleting, "metadata.deletionTimestamp", "the Application is being deleted", "wait until it is gone, or restore it")
	}
	if _, dead, _ := a.sources(); dead {
		l.warn(RuleDeadSource, "spec.source", "spec.source is ignored because spec.sources is set",
			"remove it from the live Application: "+a.dropSource())
	}
	source, reason := a.chartSource()
	if reason != nil {
		l.Blocking = append(l.Blocking, *reason)
		return l.Live
	}
	if v := text(source.helm, "version"); v != "" && v != "v3" && v != "v4" {
		l.block(RuleSource, source.At+".helm.version", "Argo CD does not support this Helm version", "remove helm.version")
	}
	l.inline(source)
	l.parameters(source)
	l.files(source)
	return l.Live
}

type liveBuilder struct {
	Live
	app *Application
}

func (l *liveBuilder) warn(rule, path, message string, next finding.Advice) {
	l.Warnings = append(l.Warnings, l.app.finding(finding.Warning, rule, path, message, next))
}

func (l *liveBuilder) block(rule, path, message string, next finding.Advice) {
	l.Blocking = append(l.Blocking, l.app.finding(finding.Error, rule, path, message, next))
}

// Blocked reports whether the live values cannot be determined.
func (l Live) Blocked() bool { return len(l.Blocking) > 0 }

// Moved reports whether the Application has the form that Build produces. Its single chart source must read exactly the
// managed and custom files of form.ID, and have no inline values. $values must refer to the repo and revision of the
// given Form. An ignored spec.source does not affect the result; LiveValues warns about it.
func (a *Application) Moved(form Form) bool {
	if id, err := a.ID(); err != nil || id != form.ID {
		return false
	}
	source, reason := a.chartSource()
	if reason != nil || !a.readsOurFiles(source) || source.hasInline() {
		return false
	}
	ref, ok := a.valuesRef()
	return ok && sameRepo(ref.RepoURL, form.ValuesRepoURL) && SameRevision(ref.TargetRevision, form.ValuesRevision)
}
