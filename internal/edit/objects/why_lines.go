package objects

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTracedScalars limits the scalars of one field whose lines are searched for.
const maxTracedScalars = 30

// addLines adds the lines that set a field of an app without a chart, as keys.
func (t Target) addLines(ctx context.Context, result *FieldOrigin, field treediff.Path, masked map[string]any) error {
	if result.Value == nil {
		return nil
	}
	lines, err := t.app.Argo.Lines(ctx, nil)
	if err != nil {
		return err
	}
	secrets, err := t.maskedTexts(ctx)
	if err != nil {
		return err
	}
	scalars := itempath.Leaves(result.Value, nil) // A masked key has no line.
	result.Incomplete = len(scalars) > maxTracedScalars
	for _, scalar := range scalars[:min(len(scalars), maxTracedScalars)] {
		path := itempath.ByIdentity(masked, slices.Concat(field, scalar.Path))
		traced := lines.Trace(ctx, t.Object.ID, path)
		result.Incomplete = result.Incomplete || !traced.IsComplete
		isMasked := !values.Equal(scalar.Value, treediff.At(t.Object.Tree, path))
		for i, place := range traced.Places {
			key := FieldKey{
				Fields: []string{t.app.shownPath(path)}, Key: mask.HideInName(secrets, t.app.shownPath(place.Path)), Set: true, Value: place.Value,
				Origin: new(originOf(place)), ValuePast: t.app.repo.PastOfLine(ctx, t.app.App, originOf(place), secrets.Hide),
				Command: finding.Command("kubectl apl edit", t.Name(), "--app", t.app.Name),
			}
			if isMasked {
				key.Value = scalar.Value
			}
			if i == 0 {
				key.Hides = t.app.overriddenValues(ctx, traced.Hides, isMasked)
			}
			result.Keys = append(result.Keys, key)
		}
	}
	if len(result.Keys) == 0 {
		result.Place = t.app.Argo.WhyNoLine()
	}
	return ctx.Err()
}

func originOf(p linesearch.Place) origin.Origin {
	return origin.Origin{Layer: "file", File: p.File, Line: p.Line}
}

// overriddenValues describes the values that a line wins over. They are all masked if the field is.
func (r *renderedApp) overriddenValues(ctx context.Context, places []linesearch.Hidden, isMasked bool) (overridden []origin.Overridden) {
	for _, p := range places {
		if isMasked || r.mayBeSecret(ctx, p) {
			p.Value = urlmask.Mask
		}
		overridden = append(overridden, origin.Overridden{Origin: originOf(p.Place), Value: p.Value})
	}
	return overridden
}

// mayBeSecret reports whether an overridden value has to be masked: the scan of its manifest finds it, it looks generated, or a
// Secret has it. No render has the value, so the masks of the object say nothing about it.
func (r *renderedApp) mayBeSecret(ctx context.Context, p linesearch.Hidden) bool {
	scanned := mask.New(r.Detector, p.Document).Tree(nil, p.Document)
	if !values.Equal(p.Value, treediff.At(scanned, itempath.Of(p.At))) {
		return true
	}
	if isPlain(p.Path, p.Value) {
		return false
	}
	looksGenerated := len(mask.Tokens(fmt.Sprint(p.Value))) > 0
	return looksGenerated || r.Argo.IsInSecret(ctx, p.Value)
}

// isPlain reports whether the value of a field is an image or a plain setting.
func isPlain(field treediff.Path, value any) bool {
	_, isImage := workload.ParseImage(fmt.Sprint(value))
	return isSetting(value) || (isImage && field[len(field)-1].Key == "image")
}
