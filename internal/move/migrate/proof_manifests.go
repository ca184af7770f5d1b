package migrate

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// proofByManifests renders the chart with the live values and with the two new files, and compares the objects. It runs
// concurrently, so it must not modify d.
func (d *decision) proofByManifests(ctx context.Context) *Proof {
	if d.loaded == nil {
		return &Proof{Result: Unproven, Reason: "no chart to render"}
	}
	written := values.Merge(d.managed.Values, d.custom) // readBack checked that the files hold these values
	c := proof.Comparison{
		Before:   proof.Side{Name: "the live values", Input: helmtemplate.Input{Chart: d.loaded, Rendering: d.rendering(d.withIntegers(d.live.Values))}},
		After:    proof.Side{Name: "managed and custom", Input: helmtemplate.Input{Chart: d.loaded, Rendering: d.rendering(written)}},
		Detector: d.detector, Layers: []map[string]any{d.managed.Values, d.custom},
		MayBeEmpty: d.isArtifacts(d.id) && artifactapps.Empty(d.id, d.live.Values) && artifactapps.Empty(d.id, written),
	}
	var unchecked []finding.Finding
	warn := func(f finding.Finding) { unchecked = append(unchecked, f) }
	if err := cmp.Or(c.Before.Prepare(nil, warn), c.After.Prepare(nil, warn)); err != nil {
		return &Proof{Result: Unproven, Reason: err.Error()}
	}
	r, err := c.Run(ctx)
	if err != nil {
		return &Proof{Result: Unproven, Reason: err.Error()}
	}
	p := &Proof{Objects: r.Objects, Hooks: r.Hooks, Random: r.Random, breaking: r.Breaking, immutable: r.Immutable, unchecked: slices.Compact(unchecked)}
	if r.Tests > 0 {
		p.Left = finding.Count(r.Tests, "object") + " for helm test, which Argo CD does not run"
	}
	objects := finding.Count(r.Objects, "object")
	p.Result, p.Reason = Equal, objects+" unchanged"
	if r.Count > 0 {
		p.Result, p.Reason = Differs, finding.Count(r.Count, "difference")+" in "+objects
		if r.ObjectsAfter != r.Objects {
			p.Reason += fmt.Sprintf(" before, %d after", r.ObjectsAfter)
		}
	}
	if r.Hooks > 0 {
		p.Reason += ", including " + finding.Count(r.Hooks, "hook")
	}
	for _, x := range r.Differences {
		p.Differences = append(p.Differences, ProofDifference(x))
	}
	return p
}

// rendering returns the options that Argo CD would use to render the app with the given values. Without
// Input.Capabilities, they have only what the Application says about its cluster.
func (d *decision) rendering(user map[string]any) chart.Rendering {
	cluster := cmp.Or(d.in.Capabilities, &Capabilities{})
	return live.Rendering(d.source, d.id, user, cluster.KubeVersion, cluster.APIVersions)
}
