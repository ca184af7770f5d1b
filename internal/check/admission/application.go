package admission

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Application validates the creation or update of an Application; old is nil on creation. It runs check.Application if
// check.Binds selects the new Application. Any other Application is allowed, unless the update reverts a migration. The
// requesting user, status and operation are ignored.
//
// An update is always allowed if it changes no checked spec field, or if the Application is being deleted. This lets
// Argo CD write the status, and lets users pause a broken app without fixing it first.
//
// An unmigrated Application gets a warning. A migrated one may revert to spec.source only if it gives a reason in
// argocd.AllowInlineAnnotation. Findings in metadata are warnings, because a change of metadata alone is never denied.
// The exception is a wrong name on creation, because a name cannot be changed later.
func Application(old, updated *argocd.Application) Verdict {
	switch {
	case old != nil && (old.Deleting() || sameCheckedSpec(old, updated)):
		return Verdict{}
	case !check.Binds(updated):
		// Removing the label and the value files in one update also reverts the migration.
		return inlineVerdict(Verdict{}, old != nil && old.HasSources() && check.Binds(old), updated.AllowsInline())
	}
	created := old == nil
	var out Verdict
	for _, f := range check.Application(updated) {
		if f.Severity == finding.Error && denies(f, created) {
			out.Denied = append(out.Denied, f)
			continue
		}
		if !isOperatorsSource(f, updated) {
			out.Warnings = append(out.Warnings, nonBlocking(f))
		}
	}
	if !updated.HasSources() && inline(updated) {
		out = inlineVerdict(out, !created && old.HasSources(), updated.AllowsInline())
	}
	if set, owned := updated.Owner(); owned {
		referToApplicationSet(out.Denied, set)
		referToApplicationSet(out.Warnings, set)
	}
	slices.SortFunc(out.Denied, finding.Compare)
	slices.SortFunc(out.Warnings, finding.Compare)
	return out
}

// isOperatorsSource reports whether a finding is about the spec.source that apl-operator writes beside spec.sources. That
// field is the input of apl-controller and of a rollback, so nobody should remove it.
func isOperatorsSource(f finding.Finding, a *argocd.Application) bool {
	if f.Rule != check.RuleShape || f.Path != sourcePath || !a.HasSources() {
		return false
	}
	return slices.ContainsFunc(a.SourceOwners(), func(m argocd.Manager) bool { return m.Name == liveapps.OperatorManager })
}

// sameCheckedSpec reports whether a and b agree in every spec field that a rule reads. Keep the list in sync with
// config/base/webhooks.yaml.
func sameCheckedSpec(a, b *argocd.Application) bool {
	for _, keys := range [][]string{{"source"}, {"sources"}, {"sourceHydrator"}, {"destination"}, {"project"}, {"syncPolicy", "syncOptions"}} {
		at := values.Path{}.Key("spec")
		for _, key := range keys {
			at = at.Key(key)
		}
		one, _ := values.Lookup(a.Object(), at)
		two, _ := values.Lookup(b.Object(), at)
		if !values.Equal(one, two) {
			return false
		}
	}
	return true
}

// denies reports whether an error from check.Application leads to a denial. That is true for any error in the spec, and
// for a wrong name on creation.
func denies(f finding.Finding, created bool) bool {
	if !slices.Contains([]string{check.RuleShape, check.RuleOrder, check.RuleInline}, f.Rule) {
		return false
	}
	return !strings.HasPrefix(f.Path, "metadata.") || created && f.Path == "metadata.name"
}

func nonBlocking(f finding.Finding) finding.Finding {
	if f.Severity == finding.Error {
		f.Severity = finding.Warning
	}
	return f
}

func inline(a *argocd.Application) bool {
	spec, _ := a.Object()["spec"].(map[string]any)
	_, there := spec["source"].(map[string]any)
	return there
}

const sourcePath = "spec.source"

// inlineVerdict adjusts v for an Application that uses spec.source, by turning its denials into warnings. If the update
// reverts a migration, it adds a denial, or a warning if the Application gives a reason.
func inlineVerdict(v Verdict, reverts, hasReason bool) Verdict {
	var out Verdict
	migrate := "run " + finding.Command("kubectl apl migrate APP")
	for _, f := range v.Denied {
		if reverts && f.Rule == check.RuleInline && f.Path == sourcePath {
			migrate = f.Next
			continue // this denial is replaced by the finding below
		}
		out.Warnings = append(out.Warnings, nonBlocking(f))
	}
	out.Warnings = append(out.Warnings, v.Warnings...)
	if !reverts {
		return out
	}
	f := finding.Finding{Rule: check.RuleInline, Severity: finding.Error, Path: sourcePath,
		Message: "reverting to inline values disables the custom file",
		Next: finding.Advicef("keep spec.sources, use %s, or give a reason in the annotation %s",
			finding.Command("kubectl apl rollback"), argocd.AllowInlineAnnotation)}
	if len(v.Denied) > 0 {
		f.App = v.Denied[0].App
	}
	if !hasReason {
		out.Denied = append(out.Denied, f)
		return out
	}
	f.Severity, f.Next = finding.Warning, "allowed by the annotation "+argocd.AllowInlineAnnotation+"; "+migrate+" to undo"
	out.Warnings = append(out.Warnings, f)
	return out
}

// referToApplicationSet points the next step of each finding at the ApplicationSet that generates the Application,
// because its controller reverts direct edits.
func referToApplicationSet(list []finding.Finding, set string) {
	for i := range list {
		next := finding.Advicef("change ApplicationSet %q, which generates this Application", set)
		if list[i].Next != "" {
			next += ": " + list[i].Next
		}
		list[i].Next = next
	}
}
