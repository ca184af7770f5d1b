package apps

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkStagedChange adds an error to a result for all that would stop the staged change in the CI job. It leaves out the apps whose
// chart is missing, which the other checks have reported. A commit of our own commands has passed the same check, with its consent.
func (o *validateOptions) checkStagedChange(ctx context.Context, dir string, names []string, checked *check.Result) error {
	isWholeChange := o.staged && len(names) == 0 && !o.skipRender
	if !isWholeChange || o.Getenv(gitrepo.OwnCommit) != "" || finding.HasError(checked.Findings) {
		return nil
	}
	options := previewOptions(&o.Command, o.charts, argoFlags{filenames: o.filenames, repos: o.argo.repos, target: o.target})
	options.Repo.Dir = dir
	options.base.schemaDir = o.schemaDir
	p, err := options.openPreview(ctx, o.openChanges)
	if err != nil {
		return err
	}
	defer p.repo.Close()
	if p.repo.Commit == "" || len(p.repo.Changed()) == 0 {
		return nil
	}
	p.request.Workers = o.workers
	p.request.LongNames = o.ArgoRoot != ""
	previewed, err := options.checkChange(ctx, p)
	if errors.Is(err, preview.ErrNoApps) {
		return nil
	}
	if err != nil {
		return err
	}
	countCompared(checked, previewed)
	stopping := slices.DeleteFunc(previewed.Stopping(), func(f finding.Finding) bool { return f.Chart == finding.ChartUnavailable })
	settings := view.SettingsToAccept(previewed, stopping)
	for _, f := range stopping {
		if f.Severity == finding.Warning {
			f.Next = finding.JoinAdvice("; ", f.Next, finding.Prose("if this is intended, add to .apl.yaml in the same change: "+settings))
		}
		o.addAsError(checked, f)
	}
	return nil
}

// countCompared adds the apps that only the preview has checked, such as those of a changed chart in a values repo.
func countCompared(checked *check.Result, previewed *result.Report) {
	if len(checked.Checked) > 0 {
		return
	}
	for _, a := range previewed.Apps {
		if a.Reason == "" && a.MayBeAffected() {
			checked.Checked = append(checked.Checked, finding.Unit{App: a.Name, File: a.File})
		}
	}
}

// addAsError adds a finding of the preview. If the checks have the same warning, that one becomes the error, since it has the line.
func (o *validateOptions) addAsError(checked *check.Result, f finding.Finding) {
	isSame := func(other finding.Finding) bool {
		return other.Severity == finding.Warning && other.App == f.App && (other.Rule == f.Rule || (f.Path != "" && other.Path == f.Path))
	}
	if i := slices.IndexFunc(checked.Findings, isSame); i >= 0 {
		checked.Findings[i].Rule = f.Rule
		checked.Findings[i].Severity = finding.Error
		checked.Findings[i].Next = f.Next
		return
	}
	f.Severity = finding.Error
	checked.Findings = append(checked.Findings, f)
	o.addOnFindings = append(o.addOnFindings, f)
}
