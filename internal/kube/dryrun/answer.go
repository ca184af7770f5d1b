package dryrun

import (
	"cmp"
	"context"
	"slices"
)

// The rules of findings about an answer.
const (
	RuleRefused = "object-refused"
	RuleDropped = "object-dropped"
	RuleSuspect = "object-suspect"
	// RuleHadDuplicate is for a Suspect problem whose cause is older than the change.
	RuleHadDuplicate = "list-had-duplicate"
)

// RuleOfSuspect returns the rule of a problem that is not certain to fail a sync.
func RuleOfSuspect(p Problem) string {
	if p.HadDuplicate {
		return RuleHadDuplicate
	}
	return RuleSuspect
}

// DropsField is the message of RuleDropped.
const DropsField = "the API server drops an unknown field"

// Answer holds the problems of one object, sorted by whether its change brings them. The zero value is an object that
// was checked, and has none.
type Answer struct {
	// Unchecked is as in a Result.
	Unchecked string
	// Forced, Rebound and DiffFails are as in a Result, but the diff of the earlier object does not fail.
	Forced, Rebound, DiffFails bool
	// Invalid, Immutable and Dropped hold the problems that the change brings. With server-side apply, an unknown field is
	// among the invalid ones.
	Invalid, Immutable, Dropped []Problem
	// Suspect and Conditional hold the new problems of those types.
	Suspect, Conditional []Problem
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
	answer := Answer{Unchecked: result.Unchecked, Forced: result.Forced, Rebound: result.Rebound}
	if len(result.Problems) == 0 {
		return answer
	}
	var old []Located
	if earlier != nil {
		old = change.earlierProblems(ctx, server, earlier)
	}
	problems := change.locate(result)
	traces, mended := Traces(problems, old)
	for i, p := range problems {
		isRewritten := traces[i].Rewritten && p.isAboutOneField()
		answer.add(p.Problem, traces[i].Shared() && !isRewritten, change.refusesUnknownFields())
	}
	answer.Corrects = len(mended) > 0
	answer.DiffFails = result.DiffFails && answer.Refused()
	return answer
}

// earlierProblems judges the earlier object as a new one, by its own options and CRDs. A field that was only dropped
// does not count if it is refused now.
func (c Change) earlierProblems(ctx context.Context, server Server, earlier map[string]any) []Located {
	first := c
	first.Object = earlier
	first.Before = nil
	first.Sync = cmp.Or(c.EarlierSync, c.Sync)
	first.Definitions = cmp.Or(c.EarlierDefinitions, c.Definitions)
	problems := first.locate(Judge(ctx, server, first))
	if c.refusesUnknownFields() && !first.refusesUnknownFields() {
		problems = slices.DeleteFunc(problems, func(p Located) bool { return p.Type == Dropped })
	}
	return problems
}

// Problems returns all problems of the answer.
func (a Answer) Problems() []Problem {
	return slices.Concat(a.Invalid, a.Immutable, a.Dropped, a.Suspect, a.Conditional, a.Inherited)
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
	case isOld && (onlyDropped || p.Type == Suspect || p.Type == Conditional):
	case p.Type == Suspect:
		a.Suspect = append(a.Suspect, p)
	case p.Type == Conditional:
		a.Conditional = append(a.Conditional, p)
	case onlyDropped:
		a.Dropped = append(a.Dropped, p)
	case isOld:
		a.Inherited = append(a.Inherited, p)
	default:
		a.Invalid = append(a.Invalid, p)
	}
}
