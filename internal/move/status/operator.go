package status

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func (r *reporter) operatorActive() bool { return liveapps.CheckOperator(r.in.Operator).Active }

func (r *reporter) reconcileCommand() finding.Advice {
	return r.withRoot(finding.Command("kubectl apl reconcile --push --wait"))
}

// behind returns a reason if git lags behind the spec.source that apl-operator wrote. Argo CD ignores that field in a
// migrated app. A reason is also returned if an annotation hides edits of the value files from Argo CD.
func (r *reporter) behind(inGit inventory.App, live *argocd.Application) reason {
	if live == nil {
		return reason{}
	}
	form, moved := live.InNewForm()
	chart, err := live.ChartSource()
	if !moved || err != nil {
		return reason{}
	}
	edit := "$EDITOR " + path.Join(finding.ShellQuote(r.in.RepoDir), layout.ApplicationFile(form.ID))
	written, found := applied.Of(live)
	wanted := written.Source.TargetRevision
	current := found && r.operatorActive() && applied.OperatorOwns(live) && written.Writer() == ""
	otherChart := fmt.Sprintf("git is behind apl-operator: the platform is at %s, but the app's chart is still at %s", wanted, chart.TargetRevision)
	switch {
	case !found || !argocd.SameRepo(written.Source.RepoURL, chart.RepoURL):
		if current {
			return reason{codeChartRepoDiffers, "spec.source names another chart repository, so reconcile does not update the app", finding.Prose(edit), true}
		}
	case argocd.CheckRevision(wanted) != nil || !newer(wanted, chart.TargetRevision, current):
		if current && live.Name() != argocd.OperatorApp && valuesDiffer(written, inGit) {
			return r.cloneBehind("git is behind apl-operator: it has computed different managed values")
		}
	case live.Name() == argocd.OperatorApp: // reconcile skips this app
		return reason{codeGitBehind, otherChart + "; set its targetRevision", finding.Prose(edit), true}
	case current:
		return r.chartBehind(otherChart)
	default:
		return reason{codeGitBehind, otherChart + "; check out apl-core at the new version, reconcile, and push",
			finding.Command("kubectl apl reconcile --helmfile apl-core --revision", wanted), true}
	}
	if paths := live.Annotation(argocd.RefreshPaths); paths != argocd.WatchValueFiles(paths, form.ID) {
		return reason{codeEditsHidden, "annotation " + argocd.RefreshPaths + " can make Argo CD miss edits; add the absolute paths of both value files",
			finding.Prose(edit), true}
	}
	return reason{}
}

// valuesDiffer reports whether the operator's values differ from the managed file. It returns false if it lacks one of
// them, for example because there is no repo, or because the Application comes from a masked recording.
func valuesDiffer(written applied.Release, inGit inventory.App) bool {
	text, err := written.Values()
	if err != nil || inGit.Managed == nil {
		return false
	}
	computed, err := overridestate.Computed([]byte(inGit.Managed.Text()))
	return err == nil && !valuesinput.SameMeaning(text, computed)
}

// newer reports whether revision a is a later version than revision b. Branches and commits have no order. For them,
// any difference counts as newer if the current argument is true, which means that a running operator wrote revision a.
func newer(a, b string, current bool) bool {
	x, errX := semver.NewVersion(argocd.ShortRevision(a))
	y, errY := semver.NewVersion(argocd.ShortRevision(b))
	if errX != nil || errY != nil {
		return current && !argocd.SameRevision(a, b)
	}
	return x.GreaterThan(y)
}

// readFile reads a file of the values repo, like gitrepo.Repo.ReadFile.
func (r *reporter) readFile(path string) (data []byte, found bool, err error) {
	data, err = r.in.Repo.Read(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	return data, err == nil, err
}

func (r *reporter) readGates() {
	if r.in.Repo == nil {
		return
	}
	gates, err := settings.ReadEnabledFlags(r.readFile)
	if err != nil {
		r.platform = append(r.platform, finding.Finding{Rule: "settings-parse", Severity: finding.Info,
			Message: "disabled apps not checked: " + r.masked(err.Error()), Next: finding.Command("kubectl apl validate")})
		return
	}
	r.gate = gates.Gate
	r.hasDropped = gates.HasDropped
}

// disabled returns the reason for an app that the settings disable, and the zero reason for other apps.
func (r *reporter) disabled(id app.ID, e evidence) reason {
	if r.gate == nil {
		return reason{}
	}
	on, known, why := r.gate(id)
	why = "disabled (" + why + ")"
	switch {
	case on || !known:
		return reason{}
	case e.file && e.operator:
		return r.cloneBehind(why + ", but its Application file is still in git. As a result, apl-operator keeps deleting the app " +
			"with its data, and Argo CD keeps recreating it")
	case e.file:
		return r.cloneBehind(why + ", but its Application file is still in git")
	case e.live == nil:
		return reason{codeDisabled, why + "; its value files stay in git", "", false}
	case e.live.Deleting():
		return reason{codeDisabled, why + "; it is being deleted", "", false}
	case e.live.HasSources() && (!e.operator || !hasSource(e.live)):
		return reason{codeDisabled, why + ", but its Application is still there", r.withRoot(finding.Command("kubectl apl remove", id.String())), true}
	}
	return reason{codeDisabled, why + ": a running apl-operator deletes it with its data", "", false}
}
