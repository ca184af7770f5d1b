package view

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Edit reports an edit of a custom file: its risks first, then its lines and values, and the objects that change. The
// sets argument is false if the edit only removes keys.
func (v View) Edit(result *workflow.EditResult, sets bool) *report.Report {
	o, effect := result.Report, result.Effect
	r := v.Values(o)
	if c := result.Choices; c != nil && !o.Change.Refused {
		r.Add(report.Group{Title: c.File, Lines: []string{"Follows the platform: " + cmp.Or(v.list(c.Followed), "no key") + "."}})
	}
	if !sets && !o.Change.Refused {
		r.Verdict = o.App + ": the values without the override."
	}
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
	if effect.LosesData() {
		r.Verdict = o.App + ": this change deletes data."
	}
	changes, _ := v.changes(apps)
	if len(apps) == 1 && len(changes) == 1 {
		changes[0].Title = "OBJECTS"
	}
	ofEdit := r.Groups
	r.Groups = nil
	r.Add(report.Group{Findings: errs})
	r.Add(risks...)
	r.Add(v.notCompared(apps, false), v.changedFiles(apps), v.assumed(apps))
	r.Add(slices.Insert(ofEdit, min(len(ofEdit), 1), changes...)...)
	rest = slices.DeleteFunc(rest, func(f finding.Finding) bool {
		return slices.ContainsFunc(o.Change.Findings, func(shown finding.Finding) bool { return shown.Rule == f.Rule })
	})
	r.Add(report.Group{Findings: rest}, report.Group{Lines: slices.Concat(effect.Notes, v.counted(effect).Lines)})
	return r
}
