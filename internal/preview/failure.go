package preview

import (
	"context"
	"errors"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// place points a finding at the line that sets a value.
func (c *description) place(f *finding.Finding, layers []rendered.Layer, at values.Path) {
	if i := rendered.Origin(layers, at); i >= 0 {
		f.File, f.Line, f.Path = layers[i].File, layers[i].Line(at), c.mask.Hide(c.detector.MaskPath(at).String())
	}
}

// failureIn returns the finding for an error of one side. It has a file only if the error names one of that side.
func (c *description) failureIn(side *source.Side, err error) finding.Finding {
	cause, next := finding.Split(err)
	f := finding.Finding{Rule: result.RuleFailed, Severity: finding.Error, App: c.Name, Message: c.mask.Hide(cause), Next: next.Map(c.mask.Hide)}
	if at, ok := errors.AsType[*values.Error](err); ok && changeset.Has(side.Tree, at.Name) {
		f.File, f.Line, f.Column = at.Name, at.Line, at.Column
		f.Message = at.Cause()
		f.Next = finding.Prose(at.Hint)
	}
	return f
}

// compareFailures sets Rendering and Guess. A base that was skipped may well render, so a failure after it is new.
func (c *description) compareFailures() {
	before, after := c.Before.Failed, c.After.Failed
	if before == nil || graph.IsSkipped(before) {
		return
	}
	if after == nil {
		if c.Pair.After != nil {
			c.Rendering = result.Repaired
		}
		return
	}
	repo := c.apps.Repo
	inBase, inWorkTree := c.failureIn(repo.Base, before), c.failureIn(repo.Work, after)
	change := baseline.New(repo.Base.Tree.ReadFile, repo.Work.Tree.ReadFile, c.apps.Changes.Paths, c.detector)
	added, _ := change.Split([]finding.Finding{inWorkTree}, func([]string) []finding.Finding { return []finding.Finding{inBase} })
	switch {
	case c.IsBrokenGuess, change.IsSame(inBase, inWorkTree):
		c.Rendering = result.FailsAlike
	case len(added) == 0:
		c.Rendering = result.FailsLess
	}
	if root := c.Pair.Root(); root.Node().Guessed && root.StandsFor == nil {
		c.Guess = root.Name()
	}
}

// failure reports why the work tree does not render. Where it can, it points to the value that is the cause.
func (c *description) failure(ctx context.Context, err error) finding.Finding {
	f := c.failureIn(c.apps.Repo.Work, err)
	if f.File == "" {
		f.File, f.Line = c.After.File, c.After.Line
	}
	if line := c.lineInInlineValues(err); line > 0 {
		f.Line = line
	}
	if before := c.Before.Failed; before != nil && !graph.IsSkipped(before) {
		if c.Rendering != result.RenderedBefore {
			return f.WithRemark("the app also fails without this change")
		}
		return f
	}
	if was, is := c.Before.Releases, c.After.Releases; errors.Is(err, chart.ErrRender) && len(was) == 1 && len(is) == 1 {
		app := c.trial(is[0]) // the cause is a value whose old state renders
		app.Below = was[0].Rendering.Values
		if at := app.Culprit(ctx, values.Differences(app.Below, app.Values, rendered.MaxValues)); at != nil {
			c.place(&f, is[0].Layers, at)
		}
	}
	return f
}

// lineInInlineValues returns the line of the Application's file on which helm.values has a syntax error, or 0.
func (c *description) lineInInlineValues(err error) int {
	at, hasPlace := errors.AsType[*values.Error](err)
	if !hasPlace || !strings.HasSuffix(at.Name, "."+render.FieldName(render.FieldValues)) {
		return 0
	}
	field, _ := values.ParsePath(at.Name) // The name is the path of the field.
	line := c.After.WrittenLine(field)
	text, _ := c.After.Side.Tree.ReadFile(c.After.File) // Without the file, the field has no line.
	if start, _ := yamltext.At(string(text), line); strings.Contains(start, ": |") {
		return line + at.Line
	}
	return line
}
