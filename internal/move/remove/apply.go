package remove

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type step = cluster.Step[StepName]

// Carry applies the plan and waits for the Application to disappear, at most for the timeout. With a timeout of 0, it
// checks once and does not wait. If onStep is not nil, it is called after each completed step.
//
// Carry checks the preconditions again before it writes, and returns ErrRefused if one fails. The error wraps
// cluster.ErrChanged if the Application changed after planning, ErrAnew if it was recreated, or ErrStuck on a timeout.
func (p *Plan) Carry(ctx context.Context, dryRun cluster.DryRun, timeout time.Duration, onStep func(Step)) error {
	if dryRun != cluster.DryRunNone {
		p.DryRun = dryRun
	}
	switch {
	case p.Refused():
		return ErrRefused
	case p.Action == Gone, dryRun == cluster.DryRunClient:
		return nil
	case dryRun == cluster.DryRunServer:
		return p.serverDryRun(ctx)
	}
	if p.Writes() {
		if err := p.recheck(ctx); err != nil {
			return err
		}
		// Dry-run the deletion before removing the protection. Otherwise a user without permission to delete the Application
		// could still cause the root app to prune it.
		if err := p.delete(ctx, true, func(StepName) {}); err != nil {
			return err
		}
		if err := p.delete(ctx, false, func(name StepName) { p.markDone(name, onStep) }); err != nil {
			return err
		}
	}
	return p.wait(ctx, timeout, onStep)
}

// recheck reads the Application and plans again, because the user may have taken a long time to confirm.
func (p *Plan) recheck(ctx context.Context) error {
	now, err := liveapps.Get(ctx, p.in.Cluster, p.in.Namespace, p.name)
	if now == nil {
		return err
	}
	if !p.unchanged(now) {
		return fmt.Errorf("remove %s: %w since it was shown; run again", p.App, cluster.ErrChanged)
	}
	shown, data := p.live, p.Data
	p.live = now
	if err := p.decide(ctx); err != nil {
		return err
	}
	if p.Refused() {
		return ErrRefused
	}
	more := slices.DeleteFunc(slices.Clone(p.Data), func(r Resource) bool { return slices.Contains(data, r) })
	if len(more) > 0 && p.Action == Remove {
		return fmt.Errorf("remove %s: %w since it was shown: %s %s would also be deleted; run again",
			p.App, cluster.ErrChanged, more[0].Kind, more[0].Name)
	}
	if now.Deleting() && !shown.Deleting() {
		p.Reason = "already being deleted"
	}
	return nil
}

// unchanged reports whether an Application still has the uid and the user-declared fields that it had when planned.
func (p *Plan) unchanged(now *argocd.Application) bool {
	return now.UID() == p.live.UID() && values.Equal(now.Declared(), p.live.Declared())
}

// serverDryRun sends each write as a server-side dry run against the current state.
func (p *Plan) serverDryRun(ctx context.Context) error {
	if operations, _ := p.prepare(p.live); len(operations) > 0 {
		prepare := step{Name: Prepare, Write: cluster.PatchApplication(p.in.Cluster, p.live, operations...)}
		if err := prepare.Do(ctx, true); err != nil {
			return err
		}
		p.markDone(Prepare, nil)
	}
	return p.delete(ctx, true, func(name StepName) { p.markDone(name, nil) })
}

// delete prepares the Application and deletes it. It fails if the Application changed after planning. A dry run skips
// the preparation and only asks the server to check the deletion.
func (p *Plan) delete(ctx context.Context, dryRun bool, done func(StepName)) error {
	var last StepName
	next := func(ctx context.Context) (*step, error) {
		switch last {
		case Prepare: // delete the patched version at once, before Argo CD restores its hook finalizers
			last = ""
			return p.deleteStep(p.live), nil
		case Delete: // done; Plan.wait verifies the deletion
			return nil, nil
		}
		live, err := liveapps.Get(ctx, p.in.Cluster, p.in.Namespace, p.name)
		switch {
		case live == nil:
			return nil, err
		case live.UID() != p.live.UID():
			return nil, fmt.Errorf("delete %s: %w", p.App, ErrAnew)
		case !live.Deleting() && !p.unchanged(live):
			return nil, fmt.Errorf("delete %s: %w since it was shown; run again", p.App, cluster.ErrChanged)
		}
		if operations, _ := p.prepare(live); len(operations) > 0 && !dryRun {
			return &step{Name: Prepare, Write: p.patch(live, operations)}, nil
		}
		return p.deleteStep(live), nil
	}
	return cluster.StepRunner[StepName]{Next: next, Done: func(s step) { last = s.Name; done(last) }, DryRun: dryRun,
		Object: cluster.KubectlArguments(p.in.Namespace, p.name)}.Run(ctx)
}

func (p *Plan) deleteStep(live *argocd.Application) *step {
	return &step{Name: Delete, Write: func(ctx context.Context, options cluster.WriteOptions) error {
		if live.Deleting() {
			return nil
		}
		return p.in.Cluster.DeleteApplication(ctx, live, options)
	}}
}

// patch returns a write that fails if the Application changed since it was read. On success it updates p.live.
func (p *Plan) patch(live *argocd.Application, operations []cluster.Operation) cluster.Write {
	operations = slices.Insert(operations, 0, cluster.Test(live.UID(), "metadata", "uid"),
		cluster.Test(live.ResourceVersion(), "metadata", "resourceVersion"))
	return func(ctx context.Context, options cluster.WriteOptions) error {
		patched, err := p.in.Cluster.Patch(ctx, p.in.Namespace, p.name, operations, options)
		p.live = cmp.Or(patched, p.live)
		return err
	}
}

// markDone marks a step as done and calls onStep, at most once per step.
func (p *Plan) markDone(name StepName, onStep func(Step)) {
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Name == name && !s.Done {
			if s.Done = true; onStep != nil {
				onStep(*s)
			}
		}
	}
}
