// Package refusal tells what an API server has against a change of one object. It sets apart what the object had before,
// which the change does not cause.
package refusal

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rules of findings about an answer.
const (
	RuleRefused = "object-refused"
	RuleDropped = "object-dropped"
)

// DropsField is the message of RuleDropped.
const DropsField = "the API server drops an unknown field"

// Change is an object that a sync applies. Request.Before is set only if the sync tries to update it.
type Change struct {
	dryrun.Request
	ID manifest.ID
	// Earlier is the object before the change, also if the sync creates it again. It is nil for a new object.
	Earlier map[string]any
	// Fields holds the paths at which the two differ.
	Fields []values.Path
}

// Answer holds the problems of a change. The zero value is an object that was checked, and has none.
type Answer struct {
	Unchecked bool
	// Invalid, Immutable and Dropped hold the problems that the change brings. With server-side apply, an unknown field is
	// among the invalid ones.
	Invalid, Immutable, Dropped []dryrun.Problem
	// Inherited holds the reasons for a refusal that the earlier object has too.
	Inherited []dryrun.Problem
	// Corrects is true if the earlier object was refused for a reason that is gone, so the cluster may not have that
	// object. It is only set beside another problem.
	Corrects bool
}

// Refused reports whether the change makes the API server refuse the object.
func (a Answer) Refused() bool { return len(a.Invalid)+len(a.Immutable) > 0 }

// Ask dry-runs a change.
func Ask(ctx context.Context, server dryrun.Server, change Change) Answer {
	result := server.DryRun(ctx, change.Request)
	answer := Answer{Unchecked: result.Unchecked != ""}
	problems := result.Problems
	// The check of an update may not have been reached for an invalid object.
	hasImmutable := slices.ContainsFunc(problems, func(p dryrun.Problem) bool { return p.Type == dryrun.Immutable })
	if change.Before != nil && !hasImmutable && (answer.Unchecked || result.Refused()) {
		problems = slices.Concat(problems, listed(change))
	}
	problems = slices.Concat(problems, shrunkVolumes(change))
	if len(problems) == 0 {
		return answer
	}
	earlier := earlierProblems(ctx, server, change)
	for _, p := range problems {
		i := slices.IndexFunc(earlier, func(old dryrun.Problem) bool { return isSame(old, p) })
		if i >= 0 {
			earlier = slices.Delete(earlier, i, i+1)
		}
		answer.add(p, i >= 0, change.ServerSide)
	}
	answer.Corrects = dryrun.Result{Problems: earlier}.Refused()
	return answer
}

func earlierProblems(ctx context.Context, server dryrun.Server, change Change) []dryrun.Problem {
	if change.Earlier == nil {
		return nil
	}
	request := change.Request
	request.Object = change.Earlier
	request.Before = nil
	return slices.Clone(server.DryRun(ctx, request).Problems)
}

func (a *Answer) add(p dryrun.Problem, isOld, serverSide bool) {
	onlyDropped := p.Type == dryrun.Dropped && !serverSide
	switch {
	case p.Type == dryrun.Immutable:
		a.Immutable = append(a.Immutable, p)
	case onlyDropped && isOld:
	case onlyDropped:
		a.Dropped = append(a.Dropped, p)
	case isOld:
		a.Inherited = append(a.Inherited, p)
	default:
		a.Invalid = append(a.Invalid, p)
	}
}

// isSame compares two problems without the indexes in their paths, which change when an item is inserted.
func isSame(a, b dryrun.Problem) bool {
	return a.Message == b.Message && slices.EqualFunc(a.At, b.At, func(x, y values.Step) bool { return x.Key == y.Key })
}

// listed returns a problem for each changed field that package manifest lists as immutable.
func listed(change Change) (problems []dryrun.Problem) {
	// Without hooks and sync options, only the API server's rules apply.
	before := values.Merge(change.Before, map[string]any{"metadata": nil})
	after := values.Merge(change.Object, map[string]any{"metadata": nil})
	for _, at := range change.Fields {
		if manifest.Immutable(change.ID, before, after, at) {
			problems = append(problems, Immutable(at))
		}
	}
	return slices.CompactFunc(problems, func(a, b dryrun.Problem) bool { return a.At.Compare(b.At) == 0 })
}

// Immutable returns the problem of a field that package manifest lists as immutable.
func Immutable(at values.Path) dryrun.Problem {
	return dryrun.Problem{Type: dryrun.Immutable, At: at[:min(2, len(at))], Message: "field is immutable"}
}
