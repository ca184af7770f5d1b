package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rule IDs of this package's findings.
const (
	ruleFailed = "preview-failed"
	ruleInput  = "preview-input"
)

// rendered is an app on one side. Its node is nil if the side lacks the app.
type rendered struct {
	*node
	releases []*release // one for each chart that loads
	probes   []*probe   // one for each input
	texts    []manifest.Text
	failed   error // why the objects are unknown
}

// comparison is the state of one app's comparison.
type comparison struct {
	*run
	masker
	App
	pair          *pair
	before, after rendered
	// differences holds the differences of the objects, unmasked.
	differences []manifest.Difference
	warnings    []string
}

func (r *run) newComparison(p *pair) *comparison {
	return &comparison{run: r, App: entryOf(p), pair: p, before: rendered{node: p.before}, after: rendered{node: p.after}}
}

// entryOf returns the entry of a pair, without a result.
func entryOf(p *pair) App {
	n := p.node()
	entry := App{Name: n.name, Set: n.set, File: n.file, Line: n.line}
	if n.app != nil {
		entry.Application = n.name
		if form, moved := n.app.InNewForm(); moved {
			entry.Name = form.ID.String()
		}
	}
	return entry
}

// unrendered returns the entry for an app with the same input on both sides, and reports whether it needs one. It does
// if the app is known to fail or to be unsupported, or if the change can affect it in a way that we cannot follow.
func (r *run) unrendered(p *pair) (App, bool) {
	entry := entryOf(p)
	entry.Result = NotCompared
	if url := r.changes.elsewhere(p.after); url != "" {
		entry.Cause = CauseUnavailable
		entry.Reason = fmt.Sprintf("%s matches no remote, but the app's files changed here; pass --repo-map %[1]s=. if it is this repo", argocd.RedactURL(url))
		return entry, true
	}
	n := p.after
	err := n.broken
	mayHideApps := false
	for _, in := range n.inputs {
		if in.Declares == render.Likely && errors.Is(n.hidden, source.ErrUnavailable) {
			mayHideApps = true
		}
		if !errors.Is(in.Err, source.ErrUnavailable) { // A chart that is not here is the same on both sides all the same.
			err = worse(err, in.Err)
		}
	}
	if mayHideApps {
		err = fmt.Errorf("the Applications that it renders are unknown: %w", n.hidden)
	}
	if err == nil {
		return entry, false
	}
	entry.Reason = r.hideIn(n, err.Error())
	entry.Cause = causeOf(err)
	entry.Untouched = !skipped(err) || !r.changes.mayReach(n) && (!mayHideApps || !r.changes.anyDeployable())
	return entry, true
}

// render renders both sides, and compares their objects if both render.
func (c *comparison) render(ctx context.Context) {
	c.renderSide(ctx, &c.before, c.pair.after)
	c.renderSide(ctx, &c.after, c.pair.before)
	c.pairCharts(func(before, after *release) {
		if before.in.TargetRevision != after.in.TargetRevision && (before.Inexact || after.Inexact) {
			c.after.failed = worse(c.after.failed, render.Unsupported("the revision changes, and --charts is no clone that has both revisions"))
		}
	})
	if was, is := c.before.branches(), c.after.branches(); len(was) > 0 && len(is) > 0 && !slices.Equal(was, is) {
		c.after.failed = render.Unsupported("it moves to another branch of this repo; name the branch that the change is for in --base")
	}
	if c.before.failed == nil && c.after.failed == nil {
		c.compareObjects(ctx)
	} else if c.after.failed == nil {
		_, c.after.failed = manifest.Objects(c.after.texts)
	}
}

// renderSide renders the sources of a side. It leaves out one that it cannot render if the other side has it unchanged.
func (c *comparison) renderSide(ctx context.Context, side *rendered, other *node) {
	if side.node == nil {
		return
	}
	side.failed = side.broken
	for _, in := range side.inputs {
		if loaded := c.newRelease(side.node, in); loaded != nil {
			side.releases = append(side.releases, loaded)
		}
		texts, err := in.objects(ctx)
		side.texts = append(side.texts, texts...)
		unchanged := other != nil && !in.ReadsAnything && slices.ContainsFunc(other.inputs, func(o *input) bool { return o.key == in.key })
		if skipped(err) && unchanged && len(side.inputs) > 1 {
			c.warnings = append(c.warnings, in.At+" is unchanged, and was left out: "+err.Error())
			continue
		}
		side.failed = worse(side.failed, err)
	}
}

// branches returns the branches that were read from the side's one tree, sorted.
func (r rendered) branches() (branches []string) {
	for _, reader := range r.readers() {
		branches = append(branches, reader.Branches...)
	}
	slices.Sort(branches)
	return slices.Compact(branches)
}

func (c *comparison) compareObjects(ctx context.Context) {
	lacksTemplates := slices.ContainsFunc(c.after.releases, func(r *release) bool { return !r.Chart.HasTemplates() })
	if lacksTemplates && len(c.before.texts)+len(c.after.texts) == 0 { // A copy of a chart may have only its values.
		c.after.failed = render.Unsupported("the chart renders nothing on either side")
		return
	}
	differences, err := manifest.Compare(c.before.texts, c.after.texts)
	if err != nil {
		_, c.before.failed = manifest.Objects(c.before.texts)
		_, c.after.failed = manifest.Objects(c.after.texts)
		if c.before.failed == nil && c.after.failed == nil {
			c.after.failed = err
		}
		return
	}
	c.differences = differences
	if c.before.node == nil || c.after.node == nil {
		return
	}
	for _, in := range c.after.inputs {
		if in.failed == nil {
			fields, _ := random.Fields(ctx, in.applied, in.output) // After an error, only a count is missing.
			c.Random += len(fields)
		}
	}
}

// pairCharts calls a function for each chart that both sides have. Charts are matched by name, or else by position.
func (c *comparison) pairCharts(each func(before, after *release)) {
	for i, after := range c.after.releases {
		same := func(r *release) bool { return r.Chart.Title() == after.Chart.Title() }
		j := slices.IndexFunc(c.before.releases, same)
		if len(c.before.releases) == len(c.after.releases) && (j < 0 || same(c.before.releases[i])) {
			j = i
		}
		if j >= 0 {
			each(c.before.releases[j], after)
		}
	}
}

// describe fills the entry of the app. It needs the masker.
func (c *comparison) describe(ctx context.Context) {
	if c.before.failed == nil && c.after.failed == nil {
		c.Objects = c.objects(ctx)
	}
	c.pairCharts(func(before, after *release) {
		c.Values = append(c.Values, c.changedValues(before, after)...)
		c.checkUpgrade(ctx, before, after)
	})
	for _, r := range c.after.releases {
		c.warnings = append(c.warnings, r.Warnings...)
	}
	for _, warning := range c.warnings {
		c.warn(c.values.Hide(warning))
	}
	c.setResult()
	c.explain(ctx)
}

func (c *comparison) warn(message string) {
	f := finding.Finding{Rule: ruleInput, Severity: finding.Warning, App: c.Name, Message: message}
	if message != "" && !slices.Contains(c.Findings, f) {
		c.Findings = append(c.Findings, f)
	}
}

// setResult sets the result as far as it is known without the objects.
func (c *comparison) setResult() {
	c.Result = Same
	switch a, b := c.pair.before, c.pair.after; {
	case c.pair.node().err != nil:
	case a == nil:
		c.Result = Added
	case b == nil:
		c.Result = Removed
		c.Kept = c.pair.fate.kept
	case a.err == nil:
		c.Settings = c.changedSettings()
		if len(c.Objects) > 0 || !values.Equal(policy(a), policy(b)) {
			c.Result = Changed
		}
	}
}

// explain records why the objects are unknown, if they are.
func (c *comparison) explain(ctx context.Context) {
	before, after := c.before.failed, c.after.failed
	switch {
	case after != nil && !skipped(after):
		c.Result = Failed
		if causeOf(after) == CauseLimit {
			c.Cause = CauseLimit
		}
		if !finding.HasError(c.Findings) { // Otherwise checkUpgrade has named the cause.
			c.Findings = append(c.Findings, c.failure(ctx, after))
		}
	case after != nil:
		c.leaveOut(after, NotCompared)
	case skipped(before):
		c.leaveOut(before, NotCompared)
	case before != nil:
		c.leaveOut(fmt.Errorf("it fails in the base: %w", before), Changed)
	}
	if c.Result == Removed && before != nil {
		c.Risks = c.unknownLoss(ctx)
	}
}

// leaveOut records the reason why objects are unknown, and the result if nothing else is known to differ.
func (c *comparison) leaveOut(err error, result Result) {
	c.Reason = c.values.Hide(err.Error())
	c.Cause = causeOf(err)
	if c.Result == Same {
		c.Result = result
	}
}

// unknownLoss returns the risk of deleting an app or set whose objects are unknown.
func (c *comparison) unknownLoss(ctx context.Context) []Risk {
	f := c.pair.fateOf(ctx, nil)
	if f.isFinal() || kube.Nested[bool](c.before.tree, "spec", "syncPolicy", "preserveResourcesOnDeletion") {
		return nil
	}
	condition, _ := c.pair.conditionOf(f)
	return []Risk{{Kind: DataLoss, Detail: "all that it deployed, which could not be rendered", Condition: condition}}
}
