package environments

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// release returns an environment on a chart. All its value files together count as its custom values. The schema is
// skipped, because the callers have applied it.
func (f *Fleet) release(r Renderer, e *Environment, loaded *chart.Chart, rendering chart.Rendering) cause.App {
	var out cause.App
	out.Chart = loaded
	out.Rendering = rendering
	out.SkipSchema = true
	out.Below = f.rendering(r, e, nil).Values
	out.Custom = &values.Document{Name: "the environment's values", Values: out.Values}
	return out
}

// judgement holds the dry runs of an environment's objects.
type judgement struct {
	cause.Result
	layers []*values.Document
}

// findings describes the problems that keep accepts. Those without a key point at the chart reference.
func (j judgement) findings(r Renderer, e *Environment, reference Origin, keep func(cause.Problem) bool) []finding.Finding {
	problems := slices.DeleteFunc(slices.Clone(j.Problems), func(p cause.Problem) bool { return !keep(p) })
	found := j.Findings(problems, r.Detector)
	for i := range found {
		f := &found[i]
		f.App = e.ID()
		f.File, f.Line, f.Column = reference.File, reference.Line, 0
		if f.Path != "" {
			locateKey(f, j.layers)
		}
	}
	return found
}

// refusedObjects returns an error for each refusal that an upgrade brings, whether the values or the chart cause it.
func (j judgement) refusedObjects(r Renderer, e *Environment) []finding.Finding {
	found := j.findings(r, e, e.place(), isNewRefusal)
	for i := range found {
		found[i].Rule = ruleBreaking
		found[i].Severity = finding.Error
		found[i].Next = correctIt
	}
	return found
}

func isNewRefusal(p cause.Problem) bool { return p.New && p.Type == dryrun.Invalid }

func isNewDrop(p cause.Problem) bool { return p.New && !p.Refuses() }
