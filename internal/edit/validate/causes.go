package validate

import (
	"context"
	"errors"
	"iter"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the key behind a finding of the preview. Only an app with such a finding is rendered again.

// causesOfFailure returns why the values of a chart keep its Application from rendering, under the rule ids of a values repo.
// It returns nil if this chart is not the cause.
func causesOfFailure(ctx context.Context, a appedit.App, failure finding.Finding, violations []finding.Finding) []finding.Finding {
	switch {
	case a.Layers == nil, a.Chart == nil && failure.File == a.Defaults.File:
		failure.Rule = check.RuleParse
		return []finding.Finding{failure}
	case a.Chart == nil:
		return nil
	case len(violations) > 0:
		for i, f := range violations {
			if !slices.Contains(a.UserFiles(), f.File) { // The chart requires a key that no layer has.
				violations[i].File = a.EditFile
			}
		}
		return violations
	}
	_, err := a.Release().Documents(ctx)
	if !errors.Is(err, chart.ErrRender) {
		return nil
	}
	failure.Rule = appedit.RuleRender
	if place := templatePlace.FindStringSubmatch(err.Error()); place != nil && templateFile(a, place[1]) != "" {
		failure.File = templateFile(a, place[1])
		failure.Line, _ = strconv.Atoi(place[2]) // The pattern has matched digits.
	}
	for tried := range withEachLayering(ctx, a) {
		if cause, key := tried.Release().Failure(ctx, err, values.Path.String); key != nil {
			failure.Next = cause.Next
			return []finding.Finding{atKey(a, failure, key)}
		}
	}
	return []finding.Finding{failure}
}

// templatePlace matches the template and the line in the error of a render.
var templatePlace = regexp.MustCompile(`([^\s(]+/templates/[^\s:]+):(\d+)`)

// templateFile returns the file of a template such as web/templates/service.yaml, or "" if this repo lacks it.
func templateFile(a appedit.App, template string) string {
	_, inChart, _ := strings.Cut(template, "/")
	file := path.Join(a.Source.Path, inChart)
	if a.Defaults.File == "" || !changeset.Has(a.Argo.Pair.After.Side.Tree, file) {
		return ""
	}
	return file
}

// withEachLayering yields the app, and then the same with its Defaults as a layer if it has any.
func withEachLayering(ctx context.Context, a appedit.App) iter.Seq[appedit.App] {
	return func(yield func(appedit.App) bool) {
		if !yield(a) {
			return
		}
		if lifted := a.WithAllDefaultsAsLayer(ctx); lifted.Chart != a.Chart {
			yield(lifted)
		}
	}
}

// atKey returns a finding at the line of a key. If the finding's path was the field of an object, its message keeps that.
func atKey(a appedit.App, f finding.Finding, key values.Path) finding.Finding {
	layer, at := a.LayerOf(key)
	if at == nil || layer.IsOpaque {
		return f
	}
	if f.Path != "" {
		f.Message += " (" + f.Path + ")"
	}
	f.Path = overridestate.ShownKey(a.Detector, key).String()
	f.File = layer.File
	f.Line, f.Column = layer.Position(at)
	return f
}

// placeAtKeys moves the findings about a chart's objects to the keys that cause them, or else to their templates.
func (v *validator) placeAtKeys(ctx context.Context, a appedit.App, entry preview.Entry) {
	isOwn := v.ownerTest(ctx, a, entry)
	var open []*preview.Finding
	for i, f := range entry.Findings {
		lacksPlace := f.Object != nil && !f.IsWritten && f.Severity != finding.Info
		if lacksPlace && isOwn(f.Subject) {
			open = append(open, &entry.Findings[i])
		}
	}
	if open == nil {
		return
	}
	moveTo := func(f *preview.Finding, key values.Path) {
		f.Finding = v.inParent(ctx, a, atKey(a, f.Finding, key))
		f.Path = entry.Hide(f.Path)
		f.IsWritten = true
	}
	for tried := range withEachLayering(ctx, a) {
		checked, _ := v.checker.Check(ctx, tried.Release()) // After an error, it has no problems.
		var left []*preview.Finding
		for _, f := range open {
			problem, isKnown := problemOf(f.Subject, checked.Problems)
			switch {
			case !isKnown: // Only the preview sees other apps and projects.
				if key := onlyKeyWith(a, values.At(f.Object, f.Field)); key != nil {
					moveTo(f, key)
				}
			case problem.Key != nil:
				moveTo(f, problem.Key)
			case problem.Custom: // No single key is at fault.
				f.File, f.Line, f.Column = a.EditFile, 0, 0
			default:
				if file := templateFile(a, problem.Source); file != "" {
					f.File, f.Line, f.Column = file, 0, 0
				}
				left = append(left, f)
			}
		}
		open = left
		if open == nil {
			return
		}
	}
}

// ownerTest returns a function that reports whether an object comes from the given one of an Application's charts: no other has
// an object whose name fits better.
func (v *validator) ownerTest(ctx context.Context, a appedit.App, entry preview.Entry) func(preview.Subject) bool {
	charts := v.index.ChartsOf(entry.Pair)
	return func(subject preview.Subject) bool {
		isCRD := subject.Object["kind"] == dryrun.DefinitionKind
		fit := func(from *argoapps.App) (longest int) {
			for _, o := range objectsOf(ctx, v.load(ctx, from), isCRD) {
				if subject.Is(o.Tree) {
					longest = max(longest, len(o.ID.Name))
				}
			}
			return longest
		}
		own := fit(a.Argo)
		return own > 0 && !slices.ContainsFunc(charts, func(other *argoapps.App) bool { return fit(other) > own })
	}
}

// objectsOf returns the objects of a chart by itself, or none if it does not render. Its CRDs can take longer to parse than all else.
func objectsOf(ctx context.Context, a *checkedApp, withCRDs bool) []manifest.Object {
	if a.Chart == nil {
		return nil
	}
	return a.objects.Get(withCRDs, func() []manifest.Object {
		_, output, _ := a.Release().TryApplied(ctx)
		isNeeded := func(text manifest.Text) bool { return withCRDs || !syncrisk.OnlyCRDs(text.Content) }
		rendered, _ := manifest.Objects(group.Where(output.Texts, isNeeded))
		return rendered
	})
}

// problemOf returns the problem of the same object and field as a finding, and reports whether there is one.
func problemOf(subject preview.Subject, problems []cause.Problem) (cause.Problem, bool) {
	fitting := group.Where(problems, func(p cause.Problem) bool { return subject.Is(p.Tree) && slices.Equal(p.At, subject.Field) })
	if len(fitting) == 0 {
		return cause.Problem{}, false
	}
	return slices.MaxFunc(fitting, func(a, b cause.Problem) int { return len(a.Object.Name) - len(b.Object.Name) }), true
}

// onlyKeyWith returns the key that has a string, such as the name of a Secret, or nil unless exactly one has.
func onlyKeyWith(a appedit.App, value any) values.Path {
	text, _ := value.(string)
	all := values.Overlay(a.Name, appedit.DocumentsOf(a.LayersWithDefaults())...).Values
	same := group.Where(itempath.Leaves(all, nil), func(leaf itempath.Leaf) bool { return leaf.Value == text })
	if text == "" || len(same) != 1 {
		return nil
	}
	return same[0].At
}
