package view

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/relations"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// CountUnknowns replaces the notes of validate about references and namespaces that git cannot show by one line, unless the
// view is wide. Most repositories have dozens, and none needs a change.
func (v View) CountUnknowns(r *report.Report) {
	if v.Wide {
		return
	}
	isUnknown := func(f finding.Finding) bool {
		isAboutCluster := f.Rule == relations.RuleUnknownReference || f.Rule == relations.RuleUnknownNamespace
		return isAboutCluster && f.Severity == finding.Info
	}
	count := 0
	for i, g := range r.Groups {
		r.Groups[i].Findings = slices.DeleteFunc(slices.Clone(g.Findings), isUnknown)
		count += len(g.Findings) - len(r.Groups[i].Findings)
	}
	if count == 0 {
		return
	}
	var line report.Group
	line.Line("-o wide lists %s about references and namespaces that cannot be verified from git.", finding.Count(count, "note"))
	r.Groups = report.NonEmpty(append(r.Groups, line)...)
}
