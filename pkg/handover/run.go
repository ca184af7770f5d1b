package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrNotDone is wrapped for an Application that does not become what it is to be.
var ErrNotDone = errors.New("the Application keeps changing")

// ErrLost is wrapped where an object went although nothing that was done here deletes it.
var ErrLost = errors.New("a resource was deleted or recreated")

// Carry does what the plan says. said is told of each step that was done. First nothing of any Application that could hold up
// the others is deleted: all are marked and held, all objects are waited for, and only then the Applications go, one after the
// other.
//
// A plan that is refused does nothing, and returns ErrRefused; so does one against which something comes to stand meanwhile.
// ErrNotAdopted says that the wait was in vain; the findings name the objects. Whatever ends it, the plan says what was done,
// and the next run goes on from there.
func (p *Plan) Carry(ctx context.Context, dryRun cluster.DryRun, said func(a *App, s Step)) error {
	if dryRun != cluster.DryRunNone {
		p.DryRun = dryRun
	}
	switch {
	case p.Refused():
		return ErrRefused
	case dryRun == cluster.DryRunClient:
		return nil
	case dryRun == cluster.DryRunServer:
		return p.each(func(a *App) error { return p.try(ctx, a) })
	}
	if err := p.each(func(a *App) error { return p.advance(ctx, a, Hold, said) }); err != nil || p.options.HoldOnly {
		return err
	}
	if err := p.stop(); err != nil {
		return err
	}
	if err := p.await(ctx, said); err != nil {
		return err
	}
	if p.Pending() > 0 { // what came to be marked meanwhile counts too
		if err := p.scan(ctx); err != nil {
			return err
		}
	}
	if err := p.each(func(a *App) error { return p.ready(ctx, a) }); err != nil {
		return err
	}
	err := p.each(func(a *App) error { return p.advance(ctx, a, Delete, said) })
	p.next()
	return err
}

// each does the same with every Application that is to be handed over.
func (p *Plan) each(do func(a *App) error) error {
	for i := range p.Apps {
		a := &p.Apps[i]
		if a.Action != HandOver {
			continue
		}
		if err := do(a); err != nil {
			return fmt.Errorf("hand %s over: %w", a.App, err)
		}
	}
	return nil
}

// try has the server check every write of an Application as if it were the next. A step tests nothing that the one before it
// makes.
func (p *Plan) try(ctx context.Context, a *App) error {
	for i, s := range a.pending {
		if s.Write == nil {
			continue
		}
		if err := s.Do(ctx, true); err != nil {
			return err
		}
		a.Steps[i].Done = true
	}
	return nil
}

// advance does the steps of an Application up to and including last.
func (p *Plan) advance(ctx context.Context, a *App, last StepName, said func(a *App, s Step)) error {
	next := func(ctx context.Context) (*step, error) {
		switch err := p.look(ctx, a); {
		case err != nil:
			return nil, err
		case a.Action == Refused:
			return nil, fmt.Errorf("%w: %s", ErrRefused, a.Reason)
		case a.Action == Done:
			return nil, p.verify(ctx, a)
		case rank(a.pending[0].Name) > rank(last):
			return nil, nil
		case a.pending[0].Name == Adopt:
			return nil, p.notAdopted(a)
		}
		return &a.pending[0], p.guard(ctx)
	}
	return steps.Runner[StepName]{Next: next, Done: func(s step) { p.did(a, s, said) },
		Object: steps.Application(p.in.Namespace, a.Application), Unfinished: ErrNotDone}.Run(ctx)
}

// did records a step that was done: the plan says so also when the next look fails.
func (p *Plan) did(a *App, s step, said func(a *App, s Step)) {
	step := Step{Name: s.Name, Text: s.Text, Done: true}
	left := slices.DeleteFunc(a.Steps, func(other Step) bool { return other.Done || other.Name == s.Name })
	a.done = append(a.done, step)
	a.Steps = slices.Concat(a.done, left)
	said(a, step)
}

func rank(name StepName) int {
	return slices.Index([]StepName{Mark, Hold, Adopt, Release, Delete}, name)
}

// ready looks once more whether an Application may go: after the wait, and before any other goes.
func (p *Plan) ready(ctx context.Context, a *App) error {
	if err := p.look(ctx, a); err != nil {
		return err
	}
	switch {
	case a.Action == Refused:
		return fmt.Errorf("%w: %s", ErrRefused, a.Reason)
	case a.Action == HandOver && rank(a.pending[0].Name) < rank(Release):
		return p.notAdopted(a)
	}
	return nil
}

// notAdopted says that an Application may not go, and why.
func (p *Plan) notAdopted(a *App) error {
	p.addNotAdopted(a)
	if waiting := a.with(Waiting); len(waiting) > 0 {
		return fmt.Errorf("%w: %s", ErrNotAdopted, named(names(waiting)))
	}
	return fmt.Errorf("%w: the Application changed or started syncing", ErrNotAdopted)
}

// addNotAdopted says what an Application waits for.
func (p *Plan) addNotAdopted(a *App) {
	for _, o := range a.with(Waiting) {
		a.add(finding.Error, RuleNotAdopted, fmt.Sprintf("see why it does not sync: kubectl get applications.argoproj.io %s -n %s -o yaml", o.Adopter, p.in.Namespace),
			"%s is not tracked by %s: %s", o, o.Adopter, o.Why)
	}
	if a.live.Syncing() {
		a.add(finding.Error, RuleNotAdopted, fmt.Sprintf("wait for the sync or terminate it: kubectl get applications.argoproj.io %s -n %s -o yaml", a.Application, p.in.Namespace),
			"a running sync of the Application can reclaim resources")
	}
}

// verify looks, after an Application went, whether all that it had is still there.
func (p *Plan) verify(ctx context.Context, a *App) error {
	if len(a.done) == 0 {
		return nil
	}
	var lost []string
	for i := range a.Objects {
		o := &a.Objects[i]
		if o.State == Gone || o.State == Other {
			continue
		}
		meta, err := p.in.Cluster.Metadata(ctx, o.ref)
		switch {
		case errors.Is(err, cluster.ErrNotFound), errors.Is(err, cluster.ErrUnserved):
			lost = append(lost, o.String())
		case err != nil:
			return err
		case meta.Deleting, meta.UID != o.meta.UID:
			lost = append(lost, o.String())
		}
	}
	if len(lost) > 0 {
		return fmt.Errorf("%w after the Application was removed: %s; find out what deleted it",
			ErrLost, strings.Join(lost, ", "))
	}
	return nil
}
