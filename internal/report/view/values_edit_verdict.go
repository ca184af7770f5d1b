package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// editVerdict returns the first line of an edit's report. The line starts with "Refused", "Incomplete", "Warning" or
// "OK", whichever is the worst that applies.
func (v View) editVerdict(edits *appedit.Edits, effect *result.Report, found sortedFindings) string {
	if edits.Refused() {
		return "Refused: " + v.refusal(edits, found.errors) + "."
	}
	warning := phrase.Join(", and ", promotionWarning(promotionOf(edits)), editWarning(edits, effect, found.warnings))
	extent := v.extent(edits, effect)
	switch {
	case edits.MissesFields() && warning != "":
		return "Incomplete: " + missedObjects(edits.Objects) + ", and " + warning + ". The edit " + extent + "."
	case edits.MissesFields():
		return "Incomplete: " + missedObjects(edits.Objects) + ". The rest of the edit " + extent + "."
	case warning != "":
		return "Warning: " + warning + ". The edit " + extent + "."
	}
	return "OK: this " + extent + "."
}

// refusal says why an edit is refused.
func (v View) refusal(edits *appedit.Edits, errors []finding.Finding) string {
	var refusing []string
	for _, a := range edits.Apps {
		if a.Change.Refused {
			refusing = append(refusing, a.App)
		}
	}
	switch {
	case refusing != nil && len(errors) == 0: // Only the lack of a place refuses an edit without an error.
		return "no file was found that would change only " + v.named("app", refusing)
	case refusing != nil:
		counted := "the edit of " + v.named("app", refusing) + " causes " + finding.Count(len(errors), "error")
		at := " at "
		if len(errors) > 1 {
			at = ", the first at "
		}
		return phrase.Join(": ", phrase.Join(at, counted, phrase.Cut(errors[0].Path, maxInHeading)), Cause(errors[0]))
	case edits.MissesFields():
		return missedObjects(edits.Objects)
	}
	return "the edit applies to none of the apps"
}

// editWarning returns a phrase for the most serious problem of an edit that is not refused, or "" if there is no
// problem.
func editWarning(edits *appedit.Edits, effect *result.Report, warnings []finding.Finding) string {
	unread := slices.IndexFunc(edits.Apps, func(a *appedit.EditResult) bool { return len(a.Unknown) > 0 })
	idle := slices.IndexFunc(warnings, func(f finding.Finding) bool { return f.Rule == overridestate.RuleIdle })
	stuck := slices.IndexFunc(warnings, func(f finding.Finding) bool { return syncrisk.DoubtsArrival(f.Rule) })
	assumed := slices.IndexFunc(edits.Apps, func(a *appedit.EditResult) bool { return a.WhyAssumed() != "" })
	causes := decision.Decide(decision.Writer{}, edits.Brought()...).Causes
	stopsForFinding := len(causes) > 0 && !slices.Contains(syncrisk.RiskKinds(), syncrisk.RiskKind(causes[0].Rule))
	switch worst := danger(effect); {
	case stopsForFinding:
		return Cause(causes[0])
	case worst != "":
		return "this edit " + worst
	case stuck >= 0:
		return meaningOf(warnings[stuck])
	case isIgnored(effect):
		return "ignoreDifferences keeps this change from syncing"
	case assumed >= 0:
		return edits.Apps[assumed].WhyAssumed()
	case effect.Uncertain():
		return "the effect of this edit is not fully known"
	case len(edits.LeftAlone) > 0:
		return "this edit leaves " + finding.Count(len(edits.LeftAlone), "app") + " alone"
	case unread >= 0:
		return "the chart does not use " + phrase.Named("the key", edits.Apps[unread].Unknown[0].Path)
	case idle >= 0:
		return phrase.Named("the key", warnings[idle].Path) + " affects no object"
	case len(warnings) > 0:
		return meaningOf(warnings[0])
	}
	return ""
}

// Cause returns a clause that says why a finding stops a write.
func Cause(f finding.Finding) string {
	if f.Rule == check.RuleUnknownKey || f.Rule == decision.RuleUnchecked { // Their messages are short, and name the key or the app.
		return f.Message
	}
	return meaningOf(f)
}

func meaningOf(f finding.Finding) string {
	rule, _ := rules.Lookup(f.Rule)
	return cmp.Or(rule.Meaning, f.Rule)
}

// isIgnored reports whether the changes of an app start no sync.
func isIgnored(effect *result.Report) bool {
	startsSync := func(o result.Object) bool {
		return len(o.Fields) == 0 || slices.ContainsFunc(o.Fields, func(f result.Field) bool { return !f.Ignored })
	}
	return slices.ContainsFunc(effect.Apps, func(a result.App) bool {
		return len(a.Objects) > 0 && !slices.ContainsFunc(a.Objects, startsSync)
	})
}

// danger returns the worst effect of a change, in words that can follow "this change", such as "deletes data". It
// returns "" if the change loses no data and can break nothing.
func danger(effect *result.Report) string {
	switch {
	case effect.LosesData():
		return "deletes data"
	case effect.MayFailSync():
		return "may not sync"
	case effect.MayBreak():
		return "can break running workloads"
	}
	return ""
}

// extent counts what an edit does, as in `changes 1 object in the app "web", and restarts 1 workload`.
func (v View) extent(edits *appedit.Edits, effect *result.Report) string {
	var objects []result.Object
	for _, a := range effect.Apps {
		objects = append(objects, a.Objects...)
	}
	editedApps := report.Distinct(edits.Apps, func(a *appedit.EditResult) string { return a.App })
	switch {
	case len(objects) == 0 && effect.Uncertain():
		return "has an unknown effect on " + v.named("app", editedApps)
	case len(objects) == 0:
		return "changes no object in " + v.named("app", editedApps)
	}
	changed := v.someApps(appNames(effect.Apps, func(a result.App) bool { return len(a.Objects) > 0 }))
	parts := []string{"changes " + finding.Count(len(objects), "object") + " in " + changed}
	if pruned := countWithRisk(objects, syncrisk.Prune, syncrisk.DataLoss); pruned > 0 {
		parts = append(parts, "prunes "+finding.Count(pruned, "object"))
	}
	if restarted := countWithRisk(objects, syncrisk.Restart); restarted > 0 {
		parts = append(parts, "restarts "+finding.Count(restarted, "workload"))
	}
	if last := len(parts) - 1; last > 0 {
		parts[last] = "and " + parts[last]
	}
	return strings.Join(parts, ", ")
}

// someApps names one app, or counts and names several, as in "2 apps (shop/web, shop/api)".
func (v View) someApps(names []string) string {
	if len(names) == 1 {
		return theApp(names[0])
	}
	return finding.Count(len(names), "app") + " (" + v.list(names) + ")"
}

// countWithRisk counts the objects that have a risk of one of the kinds.
func countWithRisk(objects []result.Object, kinds ...syncrisk.RiskKind) (count int) {
	for _, o := range objects {
		if slices.ContainsFunc(o.Risks, func(r syncrisk.Risk) bool { return slices.Contains(kinds, r.Kind) }) {
			count++
		}
	}
	return count
}
