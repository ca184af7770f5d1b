package environments

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// compareUpgrade is compare for a new revision of the default chart.
func (f *Fleet) compareUpgrade(ctx context.Context, r Renderer, e *Environment, to string, out *Compared) []finding.Finding {
	next := e.Chart
	if e.Overrides()[Revision] != "" { // the pin is about to go: the request file no longer has it
		next = e.request.Chart
	}
	var pending Reference
	if e.Pending != nil && e.Pending.Overrides()[Revision] == "" { // the pending chart is upgraded too
		pending = e.Pending.Chart.with(Revision, to)
	}
	found := f.compare(ctx, r, e, next.with(Revision, to), pending, out)
	for i := range found {
		if found[i].Next == correctIt {
			found[i].Next = correctIt + ", or pin the environment with chart set"
		}
	}
	return found
}

// correctIt is the advice for a chart that does not work with an environment's values.
const correctIt = "correct the values or the chart"

// compare fills in how another chart changes one environment, and returns what speaks against it. nextPending is nil unless the
// environment's pending chart changes too.
func (f *Fleet) compare(ctx context.Context, r Renderer, e *Environment, next, nextPending Reference, out *Compared) (found []finding.Finding) {
	add := func(rule string, severity finding.Severity, message string, next finding.Advice) {
		found = append(found, finding.Finding{Rule: rule, Severity: severity, App: e.ID(), Message: message, Next: next})
	}
	warn := func(w finding.Finding) { add(w.Rule, w.Severity, w.Message, w.Next) }
	result, err := f.prove(ctx, r, e, next, warn)
	var judged, pending judgement
	if err == nil {
		judged, err = result.judge(ctx, r)
	}
	if err == nil && nextPending != nil {
		pending, err = f.judgePending(ctx, r, e, nextPending, warn)
	}
	out.Differences = result.Differences
	out.Random = result.Random
	out.Objects = judged.Report()
	switch {
	case err != nil:
		out.Result = "unproven"
		add(ruleUnproven, finding.Error, err.Error(), correctIt)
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
	immutable := judged.Immutable(r.Detector)
	// The list of immutable fields is only asked where the API server's code had no answer.
	if len(immutable) == 0 && len(judged.Unchecked) > 0 {
		immutable = result.Immutable
	}
	// A changed immutable field is no error, because the user can delete the object. The next sync creates it again.
	for _, text := range immutable {
		add(ruleBreaking, finding.Warning, "the sync will fail on an immutable field: "+text, "plan to recreate the resource; "+dryrun.MindData)
	}
	for _, risk := range judged.Risks(r.Detector) {
		if risk.Rule != string(syncrisk.BreakingCRD) { // The comparison has made an error of it.
			risk.App = e.ID()
			found = append(found, risk)
		}
	}
	for _, refusal := range slices.Concat(judged.refusedObjects(r, e), pending.refusedObjects(r, e)) {
		if !slices.Contains(found, refusal) {
			found = append(found, refusal)
		}
	}
	return slices.Compact(append(found, judged.findings(r, e, e.place(), isNewDrop)...))
}

// proven is an environment that was rendered on two charts.
type proven struct {
	proof.Result
	before, after cause.App
	layers        []*values.Document
}

func (f *Fleet) prove(ctx context.Context, r Renderer, e *Environment, next Reference, warn func(finding.Finding)) (proven, error) {
	files, err := f.valueFiles(ctx, r, e)
	if err != nil {
		return proven{}, err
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
			return proven{}, err
		}
		layers, c.Layers = append(layers, doc), append(c.Layers, doc.Values)
	}
	before, errBefore := r.Charts.Chart(ctx, e.Chart.Source())
	after, errAfter := r.Charts.Chart(ctx, next.Source())
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return proven{}, err
	}
	rendering := f.rendering(r, e, layers)
	c.Before = proof.Side{Name: e.Chart[Revision], Chart: before, Rendering: rendering}
	c.After = proof.Side{Name: next[Revision], Chart: after, Rendering: rendering}
	if err := cmp.Or(c.Before.Prepare(r.Schemas, warn), c.After.Prepare(r.Schemas, warn)); err != nil {
		return proven{}, err
	}
	out := proven{before: f.release(r, e, before, rendering), after: f.release(r, e, after, rendering), layers: layers}
	c.Rendered = func(before, after random.Side) {
		out.before.Output = &before
		out.after.Output = &after
	}
	out.Result, err = c.Run(ctx)
	return out, err
}

// judge dry-runs the objects of the new chart. The same text as before can bring no new problem, and is passed over.
func (p proven) judge(ctx context.Context, r Renderer) (judgement, error) {
	if p.before.Output != nil && slices.Equal(p.before.Output.Texts, p.after.Output.Texts) {
		return judgement{}, nil
	}
	result, err := r.Checker.CheckChange(ctx, p.before, p.after)
	return judgement{result, p.layers}, err
}

// judgePending compares the pending chart with itself at the old revision, if that has it. Otherwise the upgrade would
// be blamed for the problems of the request.
func (f *Fleet) judgePending(ctx context.Context, r Renderer, e *Environment, next Reference, warn func(finding.Finding)) (judgement, error) {
	p, err := f.prove(ctx, r, e, next, warn)
	if err != nil {
		return judgement{}, err
	}
	if earlier, err := r.Charts.Chart(ctx, e.Pending.Chart.Source()); err == nil {
		p.before.Chart = earlier
		p.before.Output = nil
	}
	return p.judge(ctx, r)
}
