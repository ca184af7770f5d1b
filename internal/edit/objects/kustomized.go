package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file leads from an object that a kustomization builds to the entry of helmCharts that renders it. The search for keys
// runs on that chart, and the proof on the whole kustomization.

// inKustomizedChart returns the target as a chart of its kustomization renders it, and reports whether one does.
func (t Target) inKustomizedChart(ctx context.Context) (Target, bool) {
	if t.app.Chart != nil {
		return t, false
	}
	var same, renamed []Target
	for _, chart := range t.app.renderKustomized(ctx) {
		for _, other := range chart.objects(func(id manifest.ID) bool { return id.Kind == t.Object.ID.Kind }) {
			switch name := other.Object.ID.Name; {
			case name == t.Object.ID.Name:
				same = append(same, other)
			case strings.Contains(t.Object.ID.Name, name) && !t.app.has(other.Object.ID): // It may have got a prefix or a suffix.
				renamed = append(renamed, other)
			}
		}
	}
	if len(same) > 1 {
		same = group.Where(same, func(other Target) bool { return other.namespace() == t.namespace() })
	}
	slices.SortStableFunc(renamed, func(a, b Target) int { return len(b.Object.ID.Name) - len(a.Object.ID.Name) })
	found := slices.Concat(same, renamed)
	if len(found) == 0 {
		return t, false
	}
	found[0].builtName = t.Name()
	return found[0], true
}

// has reports whether the app has an object of the same kind and name, in any namespace.
func (r *renderedApp) has(id manifest.ID) bool {
	sameKind := r.objects(func(other manifest.ID) bool { return other.Kind == id.Kind })
	return slices.ContainsFunc(sameKind, func(t Target) bool { return t.Object.ID.Name == id.Name })
}

// renderKustomized renders the charts of a kustomization by themselves, once.
func (r *renderedApp) renderKustomized(ctx context.Context) []*renderedApp {
	if r.kustomized != nil {
		return r.kustomized
	}
	r.kustomized = []*renderedApp{}
	for _, chart := range r.KustomizedCharts() {
		if rendered, err := renderApp(ctx, r.repo, chart); err == nil { // The kustomization has rendered it before.
			r.kustomized = append(r.kustomized, rendered)
		}
	}
	return r.kustomized
}

// agreesAt reports whether two objects have the same value in a field, or both lack it.
func (t Target) agreesAt(other Target, field treediff.Path) bool {
	return phrase.JSON(treediff.At(t.Object.Tree, field)) == phrase.JSON(treediff.At(other.Object.Tree, field))
}

// followsChart reports whether a field of a built object comes from its chart. Kustomize can set it to the value that the chart
// has too, so the kustomization is built again with another value in the chart's output.
func (t Target) followsChart(ctx context.Context, inChart Target, field treediff.Path) bool {
	if !t.agreesAt(inChart, field) {
		return false
	}
	other := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: field}
	switch value := treediff.At(t.Object.Tree, field).(type) {
	case nil, treediff.Absent, map[string]any, []any:
		return true
	default:
		other.Value = linesearch.OtherValue(value)
	}
	rewrite := func(text []byte) []byte { return withEditedObject(text, inChart.Object.ID, other) }
	documents, _ := t.app.Argo.Input.Render(ctx, render.Options{Rewrite: rewrite}) // An error shows that the value matters.
	rebuilt := &renderedApp{}
	rebuilt.output.Texts, _ = helmtemplate.Applied(documents, t.app.input.Namespace)
	sameKind := rebuilt.objects(func(id manifest.ID) bool { return id.Kind == t.Object.ID.Kind })
	isPinned := slices.ContainsFunc(sameKind, func(built Target) bool { return built.Object.ID == t.Object.ID && built.agreesAt(t, field) })
	return !isPinned
}

// withEditedObject returns the documents of a text with an edit of one object, or the text itself if it lacks that object.
func withEditedObject(text []byte, id manifest.ID, edit valuesedit.ItemEdit) []byte {
	all, _ := manifest.Objects([]manifest.Text{{Content: string(text)}}) // The kustomization has been built from this text.
	i := slices.IndexFunc(all, func(o manifest.Object) bool { return o.ID.Kind == id.Kind && o.ID.Name == id.Name })
	if i < 0 {
		return text
	}
	edited, err := edit.Apply(all[i].Tree)
	if err != nil {
		return text
	}
	all[i].Tree = edited
	var documents []byte
	for _, o := range all {
		documents = fmt.Appendf(documents, "---\n%s\n", phrase.JSON(o.Tree))
	}
	return documents
}

// ofChart returns the same changes of the object as its kustomization's chart renders it. It returns any other object as it is,
// and also one in which Kustomize changes a wanted field afterwards, or whose overlay takes the edit in place of a base's values.
func (w wantedObject) ofChart(ctx context.Context, scope argoapps.Scope) wantedObject {
	inChart, isOfChart := w.inKustomizedChart(ctx)
	if !isOfChart {
		return w
	}
	if w.refusal != "" || w.replaced != nil {
		w.Target = inChart
		return w
	}
	for _, field := range w.want.Fields() {
		if !w.followsChart(ctx, inChart, field.Path) {
			return w
		}
	}
	if inChart.app.Argo.IsChartOfBase() && w.fitsOverlay(ctx, scope) {
		return w
	}
	written := w
	written.want.Before = kubefields.NestedMap(w.app.generatedNames(ctx).Written(w.want.Before))
	written.want.After = kubefields.NestedMap(w.app.generatedNames(ctx).Written(w.want.After))
	moved := inChart.changedLike(written)
	moved.want.Only = w.want.Only
	moved.mirrors = w.mirrors
	moved.isPromoted = w.isPromoted
	moved.mayHave = w.mayHave
	moved.built = &w.want
	return moved
}

// fitsOverlay reports whether the files of a kustomization can give an object all its wanted fields.
func (w wantedObject) fitsOverlay(ctx context.Context, scope argoapps.Scope) bool {
	lines, err := w.app.Argo.LinesToEdit(ctx, nil, scope)
	if err != nil {
		return false
	}
	result, err := lines.Find(ctx, []keysearch.Want{w.want}, false)
	return err == nil && len(result.Misses) == 0
}

// withBuiltNames returns the wanted object with the hash in each new reference to a generated ConfigMap or Secret. So the user can
// name such an object with or without its hash.
func (w wantedObject) withBuiltNames(ctx context.Context) wantedObject {
	if references := linesearch.NewReferences(w.want.Before, w.want.After); len(references) > 0 {
		w.want.After = w.app.generatedNames(ctx).Built(w.want.After, references)
	}
	return w
}

// generatedNames returns the names that a kustomization generates, or none for any other app.
func (r *renderedApp) generatedNames(ctx context.Context) linesearch.GeneratedNames {
	if r.generated == nil && r.Chart == nil && r.Argo.Input.Tool == render.ToolKustomize {
		lines, _ := r.Argo.Lines(ctx, nil) // The search reports this error.
		r.generated = lines.GeneratedNames()
	}
	return r.generated
}
