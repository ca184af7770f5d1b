package validate

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// inParent moves a finding about a value that a parent chart generates to the line that has the same key and value: in the
// parent's values, or else in the template of the Application. It leaves the finding alone unless exactly one line fits.
func (v *validator) inParent(ctx context.Context, a appedit.App, f finding.Finding) finding.Finding {
	key := appedit.KeyIn(f)
	layer, at := a.LayerOf(key)
	isGenerated := at != nil && f.Line == 0 && layer.Field != ""
	if !isGenerated {
		return f
	}
	value := values.At(layer.Values, at)
	for _, from := range v.index.ChartsOf(a.Argo.Pair.Owner) {
		stack, err := from.LoadValues() // Another goroutine may be using the positions of the parent that v has.
		if err != nil {
			continue
		}
		parent := appedit.App{Argo: from}.WithStack(stack)
		if passed := keyThatPasses(parent, at, value, a.Argo.Pair.After.Name); passed != nil {
			source, _ := parent.LayerOf(passed)
			f.File = source.File
			f.Line, f.Column = source.Position(passed)
			return f
		}
		if file, line := lineInTemplate(ctx, v.load(ctx, from).App, a.Argo.Pair.After.Name, at, value); line > 0 {
			f.File, f.Line = file, line
			return f
		}
	}
	return f
}

// keyThatPasses returns the one key of a parent that has a child's value and ends like the child's key, or nil. Of several, it
// takes the one below the child's name.
func keyThatPasses(parent appedit.App, key values.Path, value any, child string) values.Path {
	all := values.Overlay("", appedit.DocumentsOf(parent.LayersWithDefaults())...).Values
	var same []values.Path
	values.Rewrite(all, func(at values.Path, other any) (any, bool) {
		if len(at) > 0 && at[len(at)-1] == key[len(key)-1] && values.Equal(other, value) {
			same = append(same, slices.Clone(at))
		}
		return other, true
	})
	isOfChild := func(at values.Path) bool {
		for i, step := range at {
			if step.Key == child || kubefields.NestedString(values.At(all, at[:i]), "name") == child {
				return true
			}
		}
		return false
	}
	if len(same) > 1 {
		same = group.Where(same, isOfChild)
	}
	if len(same) != 1 {
		return nil
	}
	return same[0]
}

// lineInTemplate returns the one line of the template of a child's Application that spells out a key with its value, or 0.
func lineInTemplate(ctx context.Context, parent appedit.App, child string, key values.Path, value any) (file string, line int) {
	texts, _ := parent.Argo.Objects(ctx) // The preview has rendered the parent, to find the child.
	for _, text := range texts {
		file = templateFile(parent, text.Source)
		if file == "" || !graph.Declares([]byte(text.Content)) || !mask.HasWord(text.Content, child) {
			continue
		}
		template, _ := parent.Argo.Pair.After.Side.Tree.ReadFile(file) // templateFile has found it.
		if lines := yamltext.LinesWith(string(template), key[len(key)-1].Key, fmt.Sprint(value)); len(lines) == 1 {
			return file, lines[0]
		}
	}
	return "", 0
}
