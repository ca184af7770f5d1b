package dryrun

import "context"

// The rules of findings about an answer.
const (
	RuleRefused = "object-refused"
	RuleDropped = "object-dropped"
)

// DropsField is the message of RuleDropped.
const DropsField = "the API server drops an unknown field"

// Answer holds the problems of one object, sorted by whether its change brings them. The zero value is an object that
// was checked, and has none.
type Answer struct {
	Unchecked bool
	// Forced is as in a Result.
	Forced bool
	// Invalid, Immutable and Dropped hold the problems that the change brings. With server-side apply, an unknown field is
	// among the invalid ones.
	Invalid, Immutable, Dropped []Problem
	// Inherited holds the reasons for a refusal that the earlier object has too.
	Inherited []Problem
	// Corrects is true if the earlier object was refused for a reason that is gone, so the cluster may not have that
	// object. It is only set if there is another problem.
	Corrects bool
}

// Refused reports whether the change makes the API server refuse the object.
func (a Answer) Refused() bool { return len(a.Invalid)+len(a.Immutable) > 0 }

// Ask judges a change, and sets apart the problems of the earlier object, which is nil for a new one.
func Ask(ctx context.Context, server Server, change Change, earlier map[string]any) Answer {
	result := Judge(ctx, server, change)
	answer := Answer{Unchecked: result.Unchecked != "", Forced: result.Forced}
	if len(result.Problems) == 0 {
		return answer
	}
	var old []Located
	if earlier != nil {
		first := change
		first.Object = earlier
		first.Before = nil
		old = first.locate(Judge(ctx, server, first))
	}
	problems := change.locate(result)
	traces, mended := Traces(problems, old)
	for i, p := range problems {
		isRewritten := traces[i].Rewritten && p.isAboutOneField()
		answer.add(p.Problem, traces[i].Shared() && !isRewritten, change.isServerSide())
	}
	answer.Corrects = len(mended) > 0
	return answer
}

func (c Change) locate(result Result) (problems []Located) {
	for _, p := range result.Problems {
		problems = append(problems, Located{Problem: p, Object: c.ID, Tree: c.Object})
	}
	return problems
}

// isAboutOneField reports false for a problem of a map or a list. An edit of any field in it changes the value, also if
// that field has no part in the problem.
func (p Located) isAboutOneField() bool {
	switch p.Value().(type) {
	case map[string]any, []any:
		return false
	}
	return true
}

func (a *Answer) add(p Problem, isOld, serverSide bool) {
	onlyDropped := p.Type == Dropped && !serverSide
	switch {
	case p.Type == Immutable:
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
