package environments

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func (f *Fleet) compare(ctx context.Context, r Renderer, e *Environment, to string, out *Compared) (found []finding.Finding) {
	add := func(rule string, severity finding.Severity, message, next string) {
		found = append(found, finding.Finding{Rule: rule, Severity: severity, App: e.ID(), Message: message, Next: next})
	}
	next := e.Chart
	if e.Overrides()[Revision] != "" { // the pin is about to go: the request file no longer has it
		next = e.request.Chart
	}
	warn := func(w finding.Finding) { add(w.Rule, w.Severity, w.Message, w.Next) }
	result, err := f.prove(ctx, r, e, next.with(Revision, to), warn)
	if err == nil && e.Pending != nil && e.Pending.Overrides()[Revision] == "" { // the pending chart is upgraded too
		_, err = f.prove(ctx, r, e, e.Pending.Chart.with(Revision, to), warn)
	}
	switch out.Differences, out.Random = result.Differences, result.Random; {
	case err != nil:
		out.Result = "unproven"
		add(ruleUnproven, finding.Error, err.Error(), "correct the values or the chart, or pin the environment with chart set")
	case result.Count > 0:
		out.Result = "differs"
	case result.Ignored > 0:
		out.Result = "relabelled"
	default:
		out.Result = "equal"
	}
	for _, text := range result.Breaking {
		add(ruleBreaking, finding.Error, "breaking CRD change: "+text, "migrate the stored resources first")
	}
	for _, text := range result.Immutable {
		add(ruleBreaking, finding.Warning, "the sync will fail on an immutable field: "+text, "plan to recreate the resource")
	}
	return slices.Compact(found)
}

func (f *Fleet) prove(ctx context.Context, r Renderer, e *Environment, next Reference, warn func(finding.Finding)) (proof.Result, error) {
	files, err := f.valueFiles(ctx, r, e)
	if err != nil {
		return proof.Result{}, err
	}
	c := proof.Comparison{Detector: r.Detector, Ignore: func(d manifest.Difference) bool {
		return d.Path.String() == `metadata.labels["helm.sh/chart"]` // top level only: a changed pod label restarts pods
	}}
	var layers []*values.Document
	for _, file := range files {
		doc, err := valuesinput.For(r.Helm).Parse(file.name, file.text)
		if err == nil && doc.MoreDocuments && !r.Helm.Is4() {
			err = fmt.Errorf("%s has more than one YAML document; Helm 3 reads the first, Helm 4 all", file.name)
		}
		if err != nil {
			return proof.Result{}, err
		}
		layers, c.Layers = append(layers, doc), append(c.Layers, doc.Values)
	}
	before, errBefore := r.Charts.Chart(ctx, e.Chart.Source())
	after, errAfter := r.Charts.Chart(ctx, next.Source())
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return proof.Result{}, err
	}
	rendering := f.rendering(r, e, layers)
	c.Before = proof.Side{Name: e.Chart[Revision], Chart: before, Rendering: rendering}
	c.After = proof.Side{Name: next[Revision], Chart: after, Rendering: rendering}
	if err := cmp.Or(c.Before.Prepare(r.Schemas, warn), c.After.Prepare(r.Schemas, warn)); err != nil {
		return proof.Result{}, err
	}
	return c.Run(ctx)
}
