package appsets

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type step = cluster.Step[string]

// Step is one write to the cluster.
type Step struct {
	// Text describes the step.
	Text string `json:"text"`
	// Done is true if this run has completed the step, or if the step has passed a server-side dry run.
	Done bool `json:"done"`

	write step
	proof func(context.Context) (waitingFor finding.Advice, err error)
}

// Check runs every step as a server dry run, so that the old set is not deleted if the new one would be refused.
func (p *Plan) Check(ctx context.Context) error {
	for _, s := range p.Steps {
		if err := s.write.Do(ctx, true); err != nil {
			return err
		}
	}
	return nil
}

// Apply runs each step and waits up to timeout for it to take effect. It calls the begin function before each step.
func (p *Plan) Apply(ctx context.Context, timeout time.Duration, begin func(text string)) error {
	written := 0
	// next waits for the previous step to take effect. Then it returns the next step, or nil after the last one.
	next := func(ctx context.Context) (*step, error) {
		if written > 0 {
			if err := p.Steps[written-1].verify(ctx, timeout); err != nil {
				return nil, err
			}
		}
		if written == len(p.Steps) {
			return nil, nil
		}
		begin(p.Steps[written].Text)
		return &p.Steps[written].write, p.checkSets(ctx)
	}
	runner := cluster.StepRunner[string]{Next: next, Done: func(step) { written++ }, Object: "applicationsets -n " + p.in.Namespace}
	return runner.Run(ctx)
}

// verify waits until the step has taken effect, and then marks it as done.
func (s *Step) verify(ctx context.Context, timeout time.Duration) (err error) {
	var waitingFor finding.Advice
	s.Done, err = cluster.Wait(ctx, timeout, func() (_ bool, err error) {
		waitingFor, err = s.proof(ctx)
		return waitingFor == "" && err == nil, err
	})
	if s.Done || err != nil {
		return err
	}
	return finding.Errorf("timed out after %s: %s", timeout, waitingFor)
}

// checkSets rereads the old and the new set. It fails if the new set is gone, or if a set was recreated.
func (p *Plan) checkSets(ctx context.Context) error {
	now := &Plan{Old: p.Old, New: p.New, in: p.in}
	if _, err := now.readSets(ctx); err != nil {
		return err
	}
	uid := func(set object) string { return kubefields.NestedString(set, "metadata", "uid") }
	oldIsRecreated := now.old != nil && uid(now.old) != uid(p.old)
	newIsRecreated := uid(now.new) != uid(p.new)
	if oldIsRecreated || newIsRecreated {
		return fmt.Errorf("ApplicationSet %s or %s was recreated", p.Old, p.New)
	}
	return nil
}

// orphan deletes the old ApplicationSet but keeps its Applications. It succeeds if the set is already gone.
func (p *Plan) orphan(ctx context.Context, options cluster.WriteOptions) error {
	if err := p.in.Client.Orphan(ctx, p.old, options); !errors.Is(err, cluster.ErrNotFound) {
		return err
	}
	return nil
}

// orphaned returns "" once the old ApplicationSet is gone, and until then a text that says what to wait for. When the set
// is gone, the garbage collector has released its Applications.
func (p *Plan) orphaned(ctx context.Context) (finding.Advice, error) {
	if _, err := p.in.Client.Live(ctx, p.old); !errors.Is(err, cluster.ErrNotFound) {
		return finding.Prose("ApplicationSet " + p.Old + " is still there"), err
	}
	return "", nil
}

// reconcile applies the new set and requests a refresh. Without the refresh, the ApplicationSet controller would back
// off for minutes after its "already owned" error.
func (p *Plan) reconcile(ctx context.Context, options cluster.WriteOptions) error {
	const refresh = "argocd.argoproj.io/application-set-refresh"
	set := p.in.Manifest
	if set == nil {
		// There is no manifest, so apply only the annotation. That takes a field manager of its own, because a
		// server-side apply removes the fields that its manager has set before and now leaves out.
		options.Manager += "-refresh"
		metadata := object{"name": p.New, "namespace": p.in.Namespace, "uid": kubefields.NestedString(p.new, "metadata", "uid")}
		set = object{"apiVersion": apiVersion, "kind": kind, "metadata": metadata}
	}
	set = values.Merge(set, object{"metadata": object{"annotations": object{refresh: "true"}}})
	_, err := p.in.Client.ServerSideApply(ctx, set, options, true) // force: the controller owns spec.generators
	return err
}

// adopted returns "" once the new ApplicationSet owns each Application of the plan, and until then a text that says what
// to wait for. It fails if one of the Applications was deleted.
func (p *Plan) adopted(ctx context.Context) (finding.Advice, error) {
	live, err := p.in.Client.Applications(ctx, cluster.ListOptions{Namespace: p.in.Namespace})
	if err != nil {
		return "", err
	}
	lost := maps.Clone(p.uids) // The UID of each Application by its name. Those that still exist are removed below.
	var waiting []string
	for _, a := range live {
		isOriginal := a.UID() == p.uids[a.Name()] // A recreated Application has another UID.
		if isOriginal && !a.Deleting() {
			delete(lost, a.Name())
			if owner, _ := a.Owner(); owner != p.New {
				waiting = append(waiting, a.Name())
			}
		}
	}
	switch {
	case len(lost) > 0:
		return "", fmt.Errorf("something has deleted %s; check the workloads", phrase.List(slices.Sorted(maps.Keys(lost)), 5))
	case len(waiting) > 0:
		return finding.Advicef("%s does not own %s yet; see %s",
			p.New, phrase.List(waiting, 5), finding.Command("kubectl describe applicationset", p.New, "-n", p.in.Namespace)), nil
	}
	return "", nil
}
