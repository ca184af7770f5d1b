package status

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/preflight"
)

// update recomputes the status of one app, including its drift.
func (r *reporter) look(ctx context.Context, id app.ID, found fromRepo) error {
	n, incomparable, err := r.drift(ctx, found, r.live[id])
	if err != nil {
		return fmt.Errorf("compare %s: %w", id, err)
	}
	a := App{App: id.String(), Application: id.Name(), Managed: keys(found.Managed), Custom: keys(found.Custom), Drift: n}
	was := entry{App: a, problem: found.problem, incomparable: incomparable, behind: r.behind(found.App, r.live[id])}
	if n != nil && *n > 0 {
		if was.drifts, err = r.drifting(ctx, id, r.live[id]); err != nil {
			return fmt.Errorf("check the sync state of %s: %w", id, err)
		}
	}
	r.apps[id] = r.judge(id, was)
	return nil
}

// classify sets the stage of an app and its next step. Failures take precedence over the migration, and the migration
// over drift.
func (r *reporter) judge(id app.ID, was entry) entry {
	a, live := &was.App, r.live[id]
	if live != nil {
		a.Application = live.Name()
	}
	e := evidence{live: live, root: r.root, file: r.written[id.Name()], inGit: r.inGit[a.Application], operator: r.operatorActive()}
	a.Stage, a.RevertedBy = stageOf(e)
	stage := r.reasonOf(a, e)
	trouble := ""
	if live != nil {
		said := live.Reported()
		a.Sync, a.Health = said.Sync, said.Health
		trouble = r.trouble(live)
	}
	excluded, left := "", false
	if r.in.Config != nil {
		excluded, left = r.in.Config.Excluded(id)
	}
	switch disabled := r.disabled(id, e); {
	case disabled.why != "" && !left:
		stage = disabled
	case trouble != "":
		stage = reason{trouble, r.describe(a.Application), true}
	case was.problem != "":
		stage = reason{was.problem, "kubectl apl validate" + r.in.RepoFlags, true}
	case was.behind.waits && !left:
		stage = was.behind
	case a.Stage == Inline && left:
		stage = reason{layout.ConfigFile + " excludes it: " + excluded, "", false}
	case a.Drift != nil && *a.Drift > 0 && a.Stage == HandedOff:
		stage = was.drifts
	case was.incomparable != nil && a.Stage == HandedOff:
		stage = r.incomparable(a, was.incomparable)
	}
	a.Why, a.Next, a.Waits = stage.why, stage.next, stage.waits
	return was
}

// report returns a report of the given apps, sorted, with the findings about the platform.
func (r *reporter) report(ids []app.ID) *Report {
	out := &Report{APIVersion: APIVersion, Kind: Kind, Apps: make([]App, 0, len(ids)), Findings: r.platform}
	slices.SortFunc(ids, app.Compare)
	for _, id := range ids {
		a := r.apps[id].App
		out.Apps = append(out.Apps, a)
		if a.Waits {
			out.Waiting++
		}
	}
	for _, f := range out.Findings {
		// The operator gives every root app the options that can stall it. That needs action only once it has stalled.
		risk := f.Rule == preflight.RuleRootStalls && (r.root == nil || r.root.Reported().Sync != "Unknown")
		if f.Severity != finding.Info && !risk && r.wanted == nil { // platform findings do not count if apps were named
			out.Waiting++
		}
	}
	return out
}
