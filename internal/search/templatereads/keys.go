package templatereads

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxEntries limits the keys that one computed key stands for.
const maxEntries = 200

// keysOf returns a copy of like for each key of the values that a template's key can stand for.
func (t *Template) keysOf(key path, like Key) (keys []Key) {
	if key == "" {
		return nil
	}
	paths := []treediff.Path{nil}
	for _, step := range t.inWholeChart(key.steps()) {
		var longer []treediff.Path
		for _, parent := range paths {
			for _, next := range stepsInto(treediff.At(t.effective, parent), step.Key) {
				longer = append(longer, slices.Concat(parent, treediff.Path{next}))
			}
		}
		paths = longer[:min(len(longer), maxEntries)]
	}
	for _, found := range paths {
		like.Path = found
		keys = append(keys, like)
	}
	return keys
}

// stepsInto returns the steps of a value that a template's step can stand for. A map need not have an entry of a constant
// name, and need not exist. A list or a scalar has no such entry.
func stepsInto(value any, step string) (steps []treediff.Step) {
	entries, isMap := value.(map[string]any)
	if step != anyStep {
		if isMap || value == nil || treediff.IsAbsent(value) {
			return []treediff.Step{{Key: step}}
		}
		return nil
	}
	if items, isList := value.([]any); isList {
		return treediff.Steps(items)
	}
	for _, name := range values.Keys(entries, nil) {
		steps = append(steps, treediff.Step{Key: name})
	}
	return steps
}

// inWholeChart returns the key that a user sets for a key of the template's own chart. A global is set at the top, unless
// only the subchart has it.
func (t *Template) inWholeChart(steps []string) values.Path {
	own := values.PathOf(steps...)
	inSubchart := slices.Concat(t.subchart, own)
	if len(steps) == 0 || steps[0] != "global" {
		return inSubchart
	}
	inSubchartValue := values.At(t.effective, inSubchart)
	isSetInSubchart := inSubchartValue != "" && !values.IsEmpty(inSubchartValue)
	if isSetInSubchart && treediff.IsAbsent(values.At(t.effective, own)) {
		return inSubchart
	}
	return own
}
