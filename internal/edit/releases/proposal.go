package releases

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Proposal is a change of an app's objects that is not committed yet.
type Proposal struct {
	Objects []Proposed
	// Today is the render of the app, and Paths holds the files and folders that it is made from.
	Today []manifest.Text
	Paths []string
}

// Proposed is one object of a Proposal. Today is empty for a new one.
type Proposed struct {
	ID            manifest.ID
	Today, Wanted map[string]any
}

// TakesBack returns the newest commit of which the proposal takes back a change, or nil. It renders only the commits whose lines
// suggest that, and calls open only if there is one. dir is the top of the clone.
func (p Proposal) TakesBack(ctx context.Context, dir, name string, open func(context.Context) (Request, error)) (*history.Commit, error) {
	suspects, err := p.suspects(ctx, dir)
	if err != nil || len(suspects) == 0 {
		return nil, err
	}
	request, err := open(ctx)
	if err != nil {
		return nil, err
	}
	request.Warn = func(string, ...any) {} // The edit has printed what matters.
	app, err := request.Apps.One(name)
	if err != nil {
		return nil, err
	}
	for _, suspect := range suspects {
		step, err := request.Clone.StepOf(ctx, suspect)
		if err != nil {
			return nil, err
		}
		t, err := transitionOf(ctx, request, app, step)
		if err != nil {
			return nil, err
		}
		change, renders := t.change(ctx)
		if renders && slices.ContainsFunc(change.objects(p.Today), p.undoes) {
			return new(describeCommit(step, request.Detector, secretsOf(ctx, request.Detector, t.earlier, t.later))), nil
		}
	}
	return nil, nil
}

// undoes reports whether the proposal takes back a part of an object's change: the change can be made again on the wanted object,
// and not on today's.
func (p Proposal) undoes(o objectChange) bool {
	i := slices.IndexFunc(p.Objects, func(proposed Proposed) bool { return proposed.ID == o.id })
	if i < 0 || o.before == nil {
		return false
	}
	proposed := p.Objects[i]
	if o.after == nil {
		return len(proposed.Today) == 0
	}
	today, wanted := values.AsInFile(proposed.Today), values.AsInFile(proposed.Wanted)
	return slices.ContainsFunc(treediff.Diff(values.AsInFile(o.before), values.AsInFile(o.after)), func(edit treediff.Edit) bool {
		return len(today) > 0 && isOpenIn(edit, wanted) && !isOpenIn(edit, today)
	})
}

// isOpenIn reports whether an edit fits an object, and changes it.
func isOpenIn(edit treediff.Edit, object map[string]any) bool {
	edited, conflicts := treediff.Apply([]treediff.Edit{edit}, object)
	return len(withoutNarrowed(conflicts)) == 0 && !values.Equal(edited, object)
}
