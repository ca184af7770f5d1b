package reconcile

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// releases returns the releases to plan, sorted by ID.
func (p *planner) releases() []release.Release {
	all := slices.Collect(p.in.Registry.All())
	for _, id := range slices.Concat(p.withoutRelease(), p.dormant) {
		all = append(all, release.Release{ID: id})
	}
	for id := range p.files {
		if _, known := p.in.Registry.Get(id); !known && p.applied == nil {
			all = append(all, release.Release{ID: id}) // an orphan, which only follows the values repo
		}
	}
	slices.SortFunc(all, func(a, b release.Release) int { return app.Compare(a.ID, b.ID) })
	return all
}

// withoutRelease returns the apps in git for which the operator has applied nothing. Such apps may be disabled: unlike
// helmfile's list, the cluster does not show disabled releases.
func (p *planner) withoutRelease() []app.ID {
	if p.applied == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Collect(maps.Keys(p.files)), func(id app.ID) bool { _, ok := p.applied.Get(id); return ok })
}

// readDormant finds the apps of which git has only the value files, and for which the operator has applied nothing.
func (p *planner) readDormant() error {
	if p.applied == nil {
		return nil
	}
	files, err := p.in.Repo.List(layout.ValuesDir)
	if err != nil {
		return err
	}
	_, ids := inventory.AppsWithValues(files)
	p.dormant = slices.DeleteFunc(ids, func(id app.ID) bool {
		_, isApplied := p.applied.Get(id)
		return isApplied || p.files[id] != nil
	})
	return nil
}

// checkOperator warns when spec.source may be out of date.
func (p *planner) checkOperator() {
	if p.applied == nil || p.applied.Operator == nil {
		return
	}
	const unchecked = ": spec.source may be older than git, so no values or charts are updated"
	f := finding.Finding{Severity: finding.Warning, Next: "take the values from helmfile, with --helmfile DIR"}
	switch state := liveapps.CheckOperator(*p.applied.Operator); {
	case state.Unknown != "":
		f.Rule, f.Message = preflight.RuleOperatorBlind, state.Message("")
		f.Next = "check that it runs; if not, " + f.Next
	case state.Active:
		return
	case state.Found:
		f.Rule, f.Message = preflight.RulePaused, "apl-operator is paused"+unchecked
		f.Next = "resume it and wait for its next round, or " + f.Next
	default:
		f.Rule, f.Message = preflight.RuleNoOperator, "apl-operator is not installed"+unchecked
	}
	p.plan.Findings = append(p.plan.Findings, f)
}

// followOperator plans an app from the spec.source that the operator applied. The app leaves git only if the settings
// disable it, or if the operator has deleted it: a missing Application or spec.source may have been deleted by mistake.
func (d *decision) followOperator(ctx context.Context) error {
	if d.in.Gate != nil {
		if on, known, _ := d.in.Gate(d.id); known && !on {
			if d.file == nil {
				return nil
			}
			return d.planRemove()
		}
	}
	abandoned, why := d.applied.Abandoned(d.id)
	switch {
	case d.file == nil || abandoned == 0:
	case abandoned == applied.Deleted && d.hasWrittenFile(ctx):
		return d.planDeleted(why)
	default:
		d.warnOfAbandoned(abandoned, why)
	}
	if d.file == nil && abandoned.IsLeft() { // Someone is about to remove the app.
		return nil
	}
	written, found := d.applied.Get(d.id)
	d.version = written.Source.TargetRevision
	if found && d.file == nil && !written.Live.HasSources() {
		restore, err := d.canRestore(ctx, written)
		if err != nil {
			return err
		}
		if !restore {
			d.skipNotMigrated()
			return nil
		}
	}
	switch {
	case !found && d.hasPlaceholder():
		d.Action, d.Reason = Skipped, reasonAwaited
		d.noteAwaited()
	case !found:
		d.Action, d.Reason = Skipped, applied.NoSource
	case d.applied.Stopped():
		d.Action, d.Reason = Skipped, "apl-operator is not running"
	case d.version != "" && argocd.CheckRevision(d.version) != nil:
		d.block(ruleCharts, "spec.source.targetRevision is not a valid revision", "correct the platform's version")
	case d.skipOtherRepository(written):
	case d.file == nil, d.hasPlaceholder():
		return d.planAdd(ctx)
	default:
		return d.planUpdate(ctx)
	}
	return nil
}

// skipOtherRepository skips an app whose spec.source and git name different chart repositories. Otherwise anyone who
// can patch the Application could change its repository in git. The values may also not fit the chart in git.
func (d *decision) skipOtherRepository(written applied.Release) bool {
	moved := written.Live
	if d.file != nil && d.file.application != nil {
		moved = d.file.application
	}
	inGit, err := moved.ChartSource()
	if d.file == nil && !moved.HasSources() && inGit.Path != "" && d.charts != "" {
		inGit.RepoURL = d.charts // an inline app has nothing but spec.source, so compare it with the other apps
	}
	if err != nil || argocd.SameRepo(inGit.RepoURL, written.Source.RepoURL) && inGit.Chart == written.Source.Chart {
		return false // planUpdate reports any error
	}
	next := finding.Prose("if the platform has moved its charts, set repoURL in this file; for a chart of your own, use --helmfile DIR")
	if d.file == nil && !moved.HasSources() {
		next = "if that repository is right, run " + finding.Command("kubectl apl migrate", d.id.String())
	}
	d.Action, d.Reason = Skipped, "spec.source names another chart repository"
	d.add(finding.Finding{Rule: "chart-repo-differs", Severity: finding.Warning, File: layout.ApplicationFile(d.id),
		Message: "not updated: spec.source takes the chart from " + argocd.RedactURL(written.Source.RepoURL) +
			", git from " + argocd.RedactURL(inGit.RepoURL),
		Next: next})
	return true
}
