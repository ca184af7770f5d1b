package migrate

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkIntegers blocks an app that would render differently because its integer parameters move into a file. Helm gives
// templates an int64 for --set, but a float64 for a number in a file. Equal values prove nothing then: printf "%d" prints
// only the int64, and gt compares only the int64 with 1. So the chart is rendered with both types.
func (d *decision) checkIntegers(ctx context.Context) {
	if d.options.Verify == VerifyNone {
		return
	}
	asFloats := values.Merge(d.managed.Values, d.diff.Custom())
	asIntegers := d.withIntegers(asFloats)
	paths := integerPaths(asIntegers, nil)
	if len(paths) == 0 {
		return
	}
	subject := "integer parameter " + d.join(paths)
	if len(paths) > 1 {
		subject = "integer parameters " + d.join(paths)
	}
	if d.chart(ctx) == nil { // That has blocked the app.
		d.add(finding.Finding{Rule: argocd.RuleParameter, Severity: finding.Warning, Message: "the chart is needed to verify the " + subject})
		return
	}
	before := helmtemplate.Input{Chart: d.loaded, Rendering: d.rendering(asIntegers)}
	before, err := before.Try(ctx)
	if err != nil {
		d.block(ruleProofMissing, fmt.Sprintf("cannot verify the %s: %v", subject, err),
			"fix the cause, or pass --verify=manifests to render for your cluster")
		return
	}
	change := d.changeByFloats(ctx, before, asFloats)
	// A template that needs an API, such as that of a ServiceMonitor, runs only if the cluster is assumed to serve it.
	if unknown := before.UnknownAPIs(); change == "" && len(unknown) > 0 {
		before.APIVersions = unknown
		if _, err := before.Documents(ctx); err == nil {
			change = d.changeByFloats(ctx, before, asFloats)
		}
	}
	if change != "" {
		d.add(finding.Finding{Rule: argocd.RuleParameter, Severity: finding.Error,
			Message: fmt.Sprintf("a value file would turn the %s into float64, and %s", subject, change),
			Next:    "have the chart's templates convert the value with int, or exclude the app in .apl.yaml"})
	}
}

// changeByFloats says what happens if a release that renders gets the given values instead, or "" if nothing changes.
func (d *decision) changeByFloats(ctx context.Context, before helmtemplate.Input, asFloats map[string]any) string {
	// The schema cannot tell the two types apart, and the caller has applied it.
	before.SkipSchema = true
	after := before
	after.Values = asFloats
	result, err := proof.Comparison{
		Before:   proof.Side{Name: "with int64", Input: before},
		After:    proof.Side{Name: "with float64", Input: after},
		Detector: d.detector, MayBeEmpty: true,
	}.Run(ctx)
	if err != nil {
		return "the chart fails " + err.Error()
	}
	if result.Count == 0 {
		return ""
	}
	first := result.Differences[0]
	return fmt.Sprintf("the render has %s, the first in %s", finding.Count(result.Count, "difference"), phrase.Join(" at ", first.Object, first.Path))
}

// withIntegers returns the values with an int64 for each integer that a Helm parameter of the live Application sets.
func (d *decision) withIntegers(user map[string]any) map[string]any {
	parameters := d.source.LiveValues().Parameters
	set, err := new(values.Document).Set(parameters)
	if err != nil || len(parameters) == 0 { // readLive has applied the same parameters, and has reported any error.
		return user
	}
	return render.WithIntegers(user, []render.Layer{{Document: set, Field: render.FieldParameters}})
}

// integerPaths returns the sorted paths of the int64 values in a tree, which lies at the given path.
func integerPaths(tree any, at values.Path) (paths []values.Path) {
	switch tree := tree.(type) {
	case int64:
		return []values.Path{at}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(tree)) {
			paths = append(paths, integerPaths(tree[key], at.Key(key))...)
		}
	case []any:
		for i, item := range tree {
			paths = append(paths, integerPaths(item, at.Index(i))...)
		}
	}
	return paths
}
