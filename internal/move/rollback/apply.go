package rollback

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrNotDone means that an Application still has pending steps after repeated writes.
var ErrNotDone = errors.New("the Application keeps changing")

// Carry restores the apps one by one and then removes their files. With Input.Await, it removes the Application files
// first. onStep is called after each completed step, and must not be nil.
//
// If any app is refused, Carry changes nothing and returns ErrRefused. It stops at the first error. The plan then shows
// the completed steps, and the next run continues from there.
func (p *Plan) Carry(ctx context.Context, dryRun cluster.DryRun, onStep func(a *App, s Step)) error {
	if dryRun != cluster.DryRunNone {
		p.DryRun = dryRun
	}
	if p.Refused() {
		return ErrRefused
	}
	if dryRun == cluster.DryRunClient {
		return nil
	}
	if err := p.Check(ctx); err != nil {
		return err
	}
	if p.pushes() && dryRun == cluster.DryRunNone {
		return p.applyGitFirst(ctx, onStep)
	}
	for i := range p.Apps {
		a := &p.Apps[i]
		var err error
		switch {
		case a.Action == Restore && dryRun == cluster.DryRunServer:
			err = p.serverDryRun(ctx, a)
		case a.Action == Restore:
			err = p.restore(ctx, a, onStep)
		case a.Action == Restored && dryRun == cluster.DryRunNone: // An earlier run may have ended before the release.
			err = p.endPause(ctx, a)
		}
		if err != nil {
			return fmt.Errorf("roll back %s: %w", a.App, err)
		}
	}
	if dryRun != cluster.DryRunNone {
		return nil
	}
	message := p.commitMessage(restoredSubject+restoredBody, p.changes)
	r, err := commit.Apply(ctx, p.in.Repo, commit.Plan{Changes: p.changes, Message: message, NoCommit: p.options.WorkTree})
	p.Commit = r.Commit
	p.setNext()
	return commit.Failure(err)
}

// serverDryRun sends each pending step as a server-side dry run. No step sees the effect of an earlier one.
func (p *Plan) serverDryRun(ctx context.Context, a *App) error {
	live, err := p.in.Cluster.Application(ctx, p.in.Namespace, a.Application)
	if err != nil {
		return err
	}
	for i, s := range a.target.pending(live, p.label) {
		if err := s.Do(ctx, true); err != nil {
			return err
		}
		if i < len(a.Steps) {
			a.Steps[i].Done = true
		}
	}
	return nil
}

// restore runs the steps of one app, and checks the preconditions again before each step.
func (p *Plan) restore(ctx context.Context, a *App, onStep func(a *App, s Step)) error {
	var before *argocd.Application
	done, planned := []Step{}, a.Findings
	next := func(ctx context.Context) (*step, error) {
		live, err := p.in.Cluster.Application(ctx, p.in.Namespace, a.Application)
		if err != nil {
			return nil, err
		}
		before = cmp.Or(before, live)
		if err = p.decide(a, live); err == nil {
			err = p.checkPreconditions(ctx, a)
		}
		a.Steps = append(slices.Clone(done), a.Steps...)
		switch {
		case err != nil:
			return nil, err
		case a.Action == Refused:
			return nil, fmt.Errorf("%w: %s", ErrRefused, a.Reason)
		case a.Action == Restored:
			if a.Findings = planned; len(done) > 0 {
				a.Reason = "restored: " + finding.Count(len(done), "step")
			}
			return nil, a.target.verify(live, p.label, before)
		}
		return &a.target.pending(live, p.label)[0], nil
	}
	record := func(step) {
		s := &a.Steps[len(done)]
		s.Done = true
		done = append(done, *s)
		onStep(a, *s)
	}
	runner := cluster.StepRunner[StepName]{Next: next, Done: record, Object: cluster.KubectlArguments(p.in.Namespace, a.Application), Unfinished: ErrNotDone}
	if err := runner.Run(ctx); err != nil {
		return err
	}
	return p.endPause(ctx, a)
}

// endPause releases an app that an upgrade has paused. It comes last, so that the app syncs its inline values next.
func (p *Plan) endPause(ctx context.Context, a *App) error {
	_, err := pause.Apps{Cluster: p.in.Cluster, Namespace: p.in.Namespace}.Release(ctx, []string{a.Application}, nil)
	return err
}

// setNext sets p.Next to the user's remaining steps. A push alone is not enough, because Argo CD caches the commit that
// it last resolved. If auto-sync is turned on too early, the root app applies the removed files again.
func (p *Plan) setNext() {
	const byPush = "and wait until the root app has read it: run the same command with --push"
	switch {
	case p.in.Repo == nil:
		p.Next = []finding.Advice{"remove the apps' files from git and push, or the root app will reapply them",
			finding.Prose("refresh "+p.RootApp+", and wait until its status.sync.revisions has that commit: ") +
				finding.Command("kubectl annotate "+cluster.KubectlArguments(p.in.Namespace, p.RootApp)+" argocd.argoproj.io/refresh=normal --overwrite")}
	case p.Commit != "":
		p.Next = []finding.Advice{"push the commit, " + byPush}
	case p.options.WorkTree && len(p.changes) > 0:
		p.Next = []finding.Advice{"commit the file removal, push it, " + byPush + " instead of --no-commit"}
	default:
		return
	}
	p.Next = append(p.Next, finding.Prose("only then restore auto-sync on "+p.RootApp+" and resume apl-operator, if you turned them off: ")+argocd.ResumeOperator())
}
