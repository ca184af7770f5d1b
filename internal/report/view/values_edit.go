package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Edits reports an edit of custom files: its risks first, then its lines and values, and the objects that change.
func (v View) Edits(edits *overrides.Edits) *report.Report {
	switch {
	case edits.Objects == nil:
		return v.editOfKeys(edits)
	case len(edits.Apps) == 0:
		return v.missedObjects(edits.Objects)
	}
	return v.withObjects(v.editOfKeys(edits), edits.Objects, edits.Refused())
}

func (v View) editOfKeys(edits *overrides.Edits) *report.Report {
	single := edits.Single()
	if single == nil {
		return v.withEffect(v.editOfSeveral(edits), edits)
	}
	r := v.Values(single.Report)
	r.Add(v.choices(single))
	if !single.Sets && !single.Change.Refused {
		r.Verdict = single.App + ": the edit is accepted."
	}
	return v.withEffect(r, edits)
}

func (v View) choices(a *overrides.EditResult) report.Group {
	if a.Choices == nil || a.Change.Refused {
		return report.Group{}
	}
	g := report.Group{Title: a.Choices.File}
	if a.Choices.Followed != nil || a.Choices.Removed == nil {
		g.Line("Follows the platform: %s.", cmp.Or(v.list(a.Choices.Followed), "no key"))
	}
	if a.Choices.Removed != nil {
		g.Line("Left out of the managed file: %s.", v.list(a.Choices.Removed))
	}
	return g
}

// editOfSeveral lists the lines of each app, and the apps that are left alone.
func (v View) editOfSeveral(edits *overrides.Edits) *report.Report {
	var findings []finding.Finding
	var refusing []string
	var files []report.Group
	for _, a := range edits.Apps {
		findings = append(findings, a.Change.Findings...)
		if a.Change.Refused {
			refusing = append(refusing, a.App)
		}
		files = append(files, changedLines(a.Change), v.choices(a))
	}
	alone := report.Group{Title: "LEFT ALONE"}
	for _, key := range edits.LeftAlone {
		alone.Row(key.App, phrase.Join("; ", "the chart does not read "+key.Path, key.Next))
	}
	verdict := "The edit is accepted for " + finding.Count(len(edits.Apps), "app") + "."
	switch {
	case refusing != nil:
		verdict = "The edit is refused for " + v.list(refusing) + "."
	case len(edits.Apps) == 0:
		verdict = "The edit fits none of the apps."
	}
	if len(edits.Apps) > 0 && edits.LeftAlone != nil {
		verdict += " It leaves " + finding.Count(len(edits.LeftAlone), "app") + " alone."
	}
	return newReport(verdict, findings, append(files, alone)...)
}

// withEffect adds the risks and the objects to the report of an edit.
func (v View) withEffect(r *report.Report, edits *overrides.Edits) *report.Report {
	effect := edits.Effect
	if effect == nil {
		return r
	}
	summary, risks, severe := v.risks(effect.Apps)
	var findings []finding.Finding
	objects := 0
	apps := slices.Clone(effect.Apps)
	for i, a := range apps {
		findings = append(findings, a.Findings...)
		objects += len(a.Objects)
		apps[i].Values = nil // The report has the values and the lines already.
		apps[i].Files = nil
	}
	errs, rest := splitErrors(findings)
	isUnknown := effect.Uncertain()
	r.Failed = r.Failed || severe || isUnknown
	r.Summary = phrase.Join(" ", "It changes "+finding.Count(objects, "object")+".", summary)
	if isUnknown {
		r.Summary = phrase.Join(" ", "Its effect on the objects is not fully known.", summary)
	}
	changes, _ := v.changes(apps)
	single := edits.Single()
	switch danger := Danger(effect); {
	case danger != "" && single == nil:
		r.Verdict = "This change " + danger + "."
	case danger != "":
		r.Verdict = single.App + ": this change " + danger + "."
	case single == nil:
	case !v.Wide && !r.Failed && isHarmless(single, changes):
		return v.shortEdit(r, single, changes)
	}
	if len(apps) == 1 && len(changes) == 1 && single != nil {
		changes[0].Title = "OBJECTS"
	}
	ofEdit := r.Groups
	r.Groups = nil
	r.Add(report.Group{Findings: errs})
	r.Add(risks...)
	r.Add(v.notCompared(apps, false), v.changedFiles(apps), v.assumed(apps))
	afterLines := 0
	for i, g := range ofEdit {
		if g.Diff != nil {
			afterLines = i + 1
		}
	}
	r.Add(slices.Insert(ofEdit, afterLines, changes...)...)
	for _, a := range edits.Apps {
		rest = slices.DeleteFunc(rest, func(f finding.Finding) bool {
			return slices.ContainsFunc(a.Change.Findings, func(shown finding.Finding) bool { return shown.Rule == f.Rule })
		})
	}
	r.Add(report.Group{Findings: rest}, report.Group{Lines: slices.Concat(effect.Notes, v.counted(effect).Lines)})
	r.Add(replacedByHand(effect.Apps))
	r.Add(stepsAfterPush(effect.Apps)...)
	return r
}

// Danger says the worst that a change does, to follow "this change". It returns "" if nothing is lost or can break.
func Danger(effect *result.Report) string {
	switch {
	case effect.LosesData():
		return "deletes data"
	case effect.MayFailSync():
		return "may not sync"
	case effect.MayBreak():
		return "can break what runs"
	}
	return ""
}

// ruleInput is the rule of a warning about the charts that were used. It says nothing about the edit.
const ruleInput = "preview-input"

// isHarmless reports whether an edit sets one plain value, has at most a restart as its risk, and gets no remark.
func isHarmless(a *overrides.EditResult, changes []report.Group) bool {
	isOneValue := len(a.Values) == 1 && len(a.Removed) == 0 && !state.IsMergeable(a.Values[0].Value)
	hasRemark := len(a.Unknown)+len(a.Removable)+len(a.NewSecrets)+len(a.Effect.Notes) > 0 || a.Choices != nil
	if !a.Sets || !isOneValue || hasRemark || len(a.Effect.Apps) != 1 || len(changes) > 1 {
		return false
	}
	app := a.Effect.Apps[0]
	risks := slices.Clone(app.Risks)
	for _, o := range app.Objects {
		risks = append(risks, o.Risks...)
	}
	isRisk := func(r assess.Risk) bool { return r.Kind != assess.Restart || r.Condition != "" }
	isRemark := func(f finding.Finding) bool { return f.Rule != check.RuleSchemaMissing && f.Rule != ruleInput }
	return !slices.ContainsFunc(risks, isRisk) && !slices.ContainsFunc(slices.Concat(a.Change.Findings, app.Findings), isRemark) && app.Assumptions == nil
}

// shortEdit reduces the report of a harmless edit to the value and the objects. -o wide has the rest.
func (v View) shortEdit(r *report.Report, a *overrides.EditResult, changes []report.Group) *report.Report {
	leaf, app := a.Values[0], a.Effect.Apps[0]
	origin := strings.ReplaceAll(v.history(leaf), "\n", " ")
	g := report.Group{Title: fmt.Sprintf("%s: %s (%s)", leaf.Path, v.value(leaf.Value), origin)}
	for _, f := range app.Findings {
		g.Line("warning: %s", f.Message)
	}
	if changes != nil {
		g.Lines = append(g.Lines, changes[0].Lines...)
		g.Diff = changes[0].Diff
	}
	if app.Hooks != nil {
		r.Summary += " Its hooks run again."
	}
	if app.Unchecked > 0 {
		r.Summary += " Not checked for what the API server refuses: " + finding.Count(app.Unchecked, "object") + "."
	}
	return &report.Report{Verdict: r.Verdict, Summary: r.Summary, Groups: []report.Group{g}}
}
