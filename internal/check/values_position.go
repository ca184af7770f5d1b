package check

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// global is the key whose values Helm copies into every subchart.
const global = "global"

// place returns a finding positioned at the cause of a violation. The first argument selects the file: 0 for the
// Application, n for the n-th layer of values, and -1 for the top layer. The paths are the possible locations of the
// cause in the coalesced values, best first.
func (j *schemaCheck) place(lowest int, top chart.Part, paths []values.Path) finding.Finding {
	if lowest == 0 {
		return j.check.atChart(j.source)
	}
	if lowest < 0 {
		lowest = len(j.layers)
	}
	doc := j.layers[lowest-1]
	f := finding.Finding{File: doc.Name, Line: 1, Column: 1}
	missing := -1 // for the best path so far, the number of its steps that the file lacks
	for _, coalesced := range paths {
		for _, path := range sources(coalesced, top) {
			line, column, depth := doc.Locate(path)
			if line == 0 || missing >= 0 && len(path)-depth >= missing {
				continue
			}
			f.Line, f.Column, missing = line, column, len(path)-depth
		}
	}
	return f
}

// sources returns the paths in the user's values that can supply a path in the coalesced values. For a subchart's
// global, the parents' paths come first, because they take precedence.
func sources(path values.Path, top chart.Part) (out []values.Path) {
	for i, step := range path {
		if !step.IsIndex && step.Key == global {
			for parents := range i {
				out = append(out, append(append(values.Path{}, path[:parents]...), path[i:]...))
			}
			break
		}
		next := slices.IndexFunc(top.Parts, func(sub chart.Part) bool { return !step.IsIndex && sub.Name == step.Key })
		if next < 0 {
			break
		}
		top = top.Parts[next]
	}
	return append(out, path)
}
