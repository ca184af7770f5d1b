package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrNotDone means that an Application still has pending steps after repeated writes.
var ErrNotDone = errors.New("the Application keeps changing")

// ErrLost means that an object was deleted or recreated after its old Application was removed.
var ErrLost = errors.New("a resource was deleted or recreated")

// Carry applies the plan. It runs Mark and Hold for all Applications, waits until all objects are adopted, and only
// then deletes the Applications one by one. onStep is called after each completed step, and must not be nil.
//
// Carry returns ErrRefused if the plan is refused, or if a precondition fails during the run. It returns ErrNotAdopted
// if the wait fails; the findings then name the objects. After any error, the plan shows the completed steps, and the
// next run continues from there.
func (p *Plan) Carry(ctx context.Context, dryRun cluster.DryRun, onStep func(a *App, s Step)) error {
	if dryRun != cluster.DryRunNone {
		p.DryRun = dryRun
	}
	switch {
	case p.Refused():
		return ErrRefused
	case dryRun == cluster.DryRunClient:
		return nil
	case dryRun == cluster.DryRunServer:
		return p.eachPending(func(a *App) error { return p.serverDryRun(ctx, a) })
	}
	if err := p.eachPending(func(a *App) error { return p.advance(ctx, a, Hold, onStep) }); err != nil || p.options.HoldOnly {
		return err
	}
	if err := p.refuseBlocked(); err != nil {
		return err
	}
	if err := p.await(ctx, onStep); err != nil {
		return err
	}
	if p.Pending() > 0 { // include objects that became tracked during the wait
		if err := p.scanTracked(ctx); err != nil {
			return err
		}
	}
	if err := p.eachPending(func(a *App) error { return p.checkDeletable(ctx, a) }); err != nil {
		return err
	}
	err := p.eachPending(func(a *App) error { return p.advance(ctx, a, Delete, onStep) })
	p.setNext()
	return err
}

// eachPending calls do(app) for every app whose action is HandOver, and stops at the first error.
func (p *Plan) eachPending(do func(a *App) error) error {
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

// serverDryRun sends each pending write as a server-side dry run. No write sees the effect of an earlier one.
func (p *Plan) serverDryRun(ctx context.Context, a *App) error {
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

// advance runs an app's pending steps, up to and including the given step.
func (p *Plan) advance(ctx context.Context, a *App, last StepName, onStep func(a *App, s Step)) error {
	next := func(ctx context.Context) (*step, error) {
		switch err := p.planApp(ctx, a); {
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
		return &a.pending[0], p.checkOperator(ctx)
	}
	return cluster.StepRunner[StepName]{Next: next, Done: func(s step) { p.markDone(a, s, onStep) },
		Object: cluster.KubectlArguments(p.in.Namespace, a.Application), Unfinished: ErrNotDone}.Run(ctx)
}

// markDone records a completed step at once, so that the plan shows it even if the next read fails.
func (p *Plan) markDone(a *App, s step, onStep func(a *App, s Step)) {
	step := Step{Name: s.Name, Text: s.Text, Done: true}
	left := slices.DeleteFunc(a.Steps, func(other Step) bool { return other.Done || other.Name == s.Name })
	a.done = append(a.done, step)
	a.Steps = slices.Concat(a.done, left)
	onStep(a, step)
}

func rank(name StepName) int {
	return slices.Index([]StepName{Mark, Hold, Adopt, Release, Delete}, name)
}

// checkDeletable rereads an app after the wait, and returns an error unless only the Release and Delete steps remain.
func (p *Plan) checkDeletable(ctx context.Context, a *App) error {
	if err := p.planApp(ctx, a); err != nil {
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

// notAdopted calls addNotAdopted, and returns an error that wraps ErrNotAdopted.
func (p *Plan) notAdopted(a *App) error {
	p.addNotAdopted(a)
	if waiting := a.objectsIn(Waiting); len(waiting) > 0 {
		return fmt.Errorf("%w: %s", ErrNotAdopted, shortList(phrase.Strings(waiting)))
	}
	return fmt.Errorf("%w: the Application changed or started syncing", ErrNotAdopted)
}

// addNotAdopted adds an error for each waiting object, and for a running sync of the old Application.
func (p *Plan) addNotAdopted(a *App) {
	for _, o := range a.objectsIn(Waiting) {
		a.add(finding.Error, RuleNotAdopted, finding.Advicef("see why it does not sync: %s",
			finding.Command("kubectl get applications.argoproj.io "+o.Adopter+" -n", p.in.Namespace, "-o", "yaml")),
			"%s is not tracked by %s: %s", o, o.Adopter, o.Why)
	}
	if a.live.Syncing() {
		a.add(finding.Error, RuleNotAdopted, finding.Advicef("wait for the sync or terminate it: %s",
			finding.Command("kubectl get applications.argoproj.io", a.Application, "-n", p.in.Namespace, "-o", "yaml")),
			"a running sync of the Application can reclaim resources")
	}
}

// verify checks that the objects of a deleted Application still exist, with the same uid.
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
