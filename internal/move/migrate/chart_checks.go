package migrate

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// warnChartNote adds the located chart's note, if any, as a warning. Each note is reported once per app.
func (d *decision) warnChartNote(l *chart.Located) {
	if note := l.Note(); note != "" && !d.noted[note] {
		d.noted[note] = true
		d.add(finding.Finding{Rule: ruleChartNote, Severity: finding.Warning, Message: note})
	}
}

// checkOverrides blocks an app if its chart folder has a file that Argo CD merges over the Application's source. Image
// updaters write such files. The check runs only if the chart is located for another reason.
func (d *decision) checkOverrides(l *chart.Located) {
	if d.overridesChecked {
		return
	}
	d.overridesChecked = true
	for _, name := range d.source.OverrideFiles() {
		if _, err := l.ReadFile(name); !errors.Is(err, fs.ErrNotExist) {
			d.block(argocd.RuleSource, "cannot migrate the source overrides in "+name,
				"move them into the Application and remove the file")
		}
	}
}

// checkRevisions checks an app whose chart is in the values repo. If the chart and the value files are at different
// revisions, it blocks the app: Argo CD allows an Application only one revision per repo. Otherwise it warns, because
// Argo CD resolves the branch once for each source, and a commit can arrive in between (argo-cd issue 29716).
func (d *decision) checkRevisions() {
	const rule = "values-repo-revision"
	source, err := d.source.ChartSource()
	switch {
	case err != nil, source.Path == "", !argocd.SameRepo(source.RepoURL, d.form.ValuesRepoURL):
	case d.inValuesRepo(source):
		d.add(finding.Finding{Rule: rule, Severity: finding.Warning,
			Message: "chart and values share a repo, so Argo CD can fail or sync an old commit",
			Next:    "keep charts in a separate repo"})
	default:
		d.block(rule, fmt.Sprintf("Argo CD rejects two revisions of one repo: chart at %s, values at %s",
			revisionOf(source), d.form.ValuesRevision), "use one revision: change the Application or set --values-revision")
	}
}

func revisionOf(s argocd.Source) string {
	if s.TargetRevision == "" {
		return "HEAD"
	}
	return s.TargetRevision
}
