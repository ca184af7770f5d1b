package preview

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rule IDs of this package's findings.
const (
	ruleFailed = "preview-failed"
	ruleInput  = "preview-input"
)

// half is an app on one side. The zero half is an app that the side lacks.
type half struct {
	*declared
	parts  []part
	inputs []input
	loaded []*loaded
	broken error // why the app cannot be rendered
}

func newHalf(side *source.Side, d *declared) (h half) {
	if h.declared = d; d != nil {
		h.parts, h.broken = split(side, d)
	}
	for _, p := range h.parts {
		h.inputs = append(h.inputs, p.input())
	}
	return h
}

// comparison is the state of one app's comparison.
type comparison struct {
	*run
	masker
	App
	before, after half
}

// compare returns the result for an app, or nil if Argo CD gets the same input on both sides.
func (r *run) compare(ctx context.Context, p pair) *App {
	d := cmp.Or(p.after, p.before)
	if d.app == nil && p.before != nil {
		d = p.before
	}
	c := &comparison{run: r, before: newHalf(r.repo.Base, p.before), after: newHalf(r.repo.Work, p.after)}
	c.App, c.detector = App{Name: d.name, Set: d.setName(), File: d.file, Line: d.line}, r.Detector
	if d.app != nil {
		c.Application = d.name
		if form, moved := d.app.InNewForm(); moved {
			c.Name = form.ID.String()
		}
	}
	if c.sameInput() {
		return c.unrendered()
	}
	c.load(ctx, &c.before, c.after)
	c.load(ctx, &c.after, c.before)
	c.pairCharts(func(before, after *loaded) {
		if before.part.TargetRevision != after.part.TargetRevision && (before.inexact || after.inexact) {
			c.after.broken = unsupportedError("the revision changes, and --charts is no clone that has both revisions")
		}
	})
	if was, is := branches(r.repo.Base, p.before), branches(r.repo.Work, p.after); len(was) > 0 && len(is) > 0 && !maps.Equal(was, is) {
		c.after.broken = unsupportedError("it moves to another branch of this repo; check that branch out, and pass the old one to --base")
	}
	var trees []object
	for _, l := range slices.Concat(c.before.loaded, c.after.loaded) {
		trees = append(trees, values.Merge(merged(l.defaults), l.Values))
	}
	c.values = mask.Find(r.Detector, trees...)
	if c.before.broken == nil || c.after.broken == nil {
		c.render(ctx)
	}
	c.blind = c.before.broken != nil || c.after.broken != nil
	c.pairCharts(func(before, after *loaded) {
		c.Values = append(c.Values, c.changedValues(before, after)...)
		c.checkUpgrade(ctx, before, after)
	})
	c.conclude(ctx)
	return &c.App
}

// branches returns the branches of this repo that an app follows. A side reads all of them from its one tree.
func branches(side *source.Side, d *declared) map[string]bool {
	if d == nil || d.app == nil {
		return nil
	}
	out := map[string]bool{}
	sources, _, _ := d.app.Sources() // invalid sources fail the render
	for _, s := range sources {
		if s.Chart == "" && side.Own(s.RepoURL, s.TargetRevision) {
			out[cmp.Or(s.TargetRevision, "HEAD")] = true
		}
	}
	return out
}

// sameInput reports whether the change leaves an app's declaration and its files alone.
func (c *comparison) sameInput() bool {
	a, b := c.before, c.after
	switch {
	case a.declared == nil || b.declared == nil:
		return false
	case a.broken != nil || b.broken != nil:
		same := a.broken != nil && b.broken != nil && a.broken.Error() == b.broken.Error()
		scope := b.file
		if skipped(b.broken) {
			scope = "." // any file can be an input
		}
		return same && c.repo.Base.Tree.Digest(scope) == c.repo.Work.Tree.Digest(scope)
	}
	return slices.EqualFunc(a.inputs, b.inputs, func(x, y input) bool { return x.key == y.key }) &&
		(a.app == b.app || values.Equal(settings(a.declared), settings(b.declared)))
}

// unrendered returns the result for an app with the same input on both sides: nil, unless it is known to be unsupported.
func (c *comparison) unrendered() *App {
	c.Result, c.Untouched = NotCompared, true
	err := c.after.broken
	for i, in := range c.after.inputs {
		if err = cmp.Or(err, in.err); in.elsewhere != c.before.inputs[i].elsewhere {
			url := argocd.RedactURL(cmp.Or(in.url, c.before.inputs[i].url))
			err, c.Untouched = fmt.Errorf("%s matches no remote, but the app's files changed here; pass --repo-map %[1]s=. if it is this repo", url), false
		}
	}
	if err == nil {
		return nil
	}
	c.Reason = err.Error()
	return &c.App
}

// load loads the parts of a side. It leaves out an unsupported part if the other side has it with the same input.
func (c *comparison) load(ctx context.Context, h *half, other half) {
	for i, p := range h.parts {
		l, err := c.run.load(ctx, p)
		unchanged := slices.ContainsFunc(other.inputs, func(in input) bool { return in.key == h.inputs[i].key })
		switch {
		case err == nil:
			h.loaded = append(h.loaded, l)
		case skipped(err) && unchanged && len(h.parts) > 1:
			c.warn(p.At + " is unchanged, and was left out: " + err.Error())
		default:
			h.broken = cmp.Or(h.broken, err)
		}
	}
}

func (c *comparison) warn(message string) {
	if f := (finding.Finding{Rule: ruleInput, Severity: finding.Warning, App: c.Name, Message: message}); message != "" && !slices.Contains(c.Findings, f) {
		c.Findings = append(c.Findings, f)
	}
}

// pairCharts calls a function for each chart that both sides have. Charts are matched by name, or else by position.
func (c *comparison) pairCharts(each func(before, after *loaded)) {
	for i, after := range c.after.loaded {
		same := func(l *loaded) bool {
			return l.Chart != nil && after.Chart != nil && l.Chart.Title() == after.Chart.Title()
		}
		j := slices.IndexFunc(c.before.loaded, same)
		if len(c.before.loaded) == len(c.after.loaded) && (j < 0 || same(c.before.loaded[i])) {
			j = i
		}
		if j >= 0 && after.Chart != nil && c.before.loaded[j].Chart != nil {
			each(c.before.loaded[j], after)
		}
	}
}

// render renders each side that is not broken, and compares the objects if both render.
func (c *comparison) render(ctx context.Context) {
	side := func(h half) (out proof.Side) {
		for _, l := range h.loaded {
			out.More = append(out.More, l.Side)
		}
		if len(out.More) == 0 || h.broken != nil {
			return proof.Side{}
		}
		out.More[0].More = slices.Clone(out.More[1:])
		return out.More[0]
	}
	delta, errBefore, errAfter := proof.Comparison{Before: side(c.before), After: side(c.after)}.Diff(ctx)
	c.before.broken, c.after.broken = cmp.Or(c.before.broken, errBefore), cmp.Or(c.after.broken, errAfter)
	hasChart := slices.ContainsFunc(c.after.loaded, func(l *loaded) bool { return l.Chart != nil })
	switch {
	case c.before.broken != nil || c.after.broken != nil:
	case hasChart && len(delta.Before)+len(delta.After) == 0: // a copy of a chart may lack its templates
		c.after.broken = unsupportedError("the chart renders nothing on either side")
	default:
		c.Objects, c.Random = c.objects(delta), len(delta.Noise)
	}
}

// conclude sets the result.
func (c *comparison) conclude(ctx context.Context) {
	for _, l := range c.after.loaded {
		for _, warning := range l.warnings {
			c.warn(warning)
		}
	}
	c.Result = Same
	switch a, b := c.before, c.after; {
	case a.declared == nil && b.app != nil:
		c.Result = Added
	case b.declared == nil && a.app != nil:
		c.Result = Removed
	case a.declared != nil && b.declared != nil && a.app != nil && b.app != nil:
		if c.Settings = c.changedSettings(); len(c.Objects) > 0 || !values.Equal(policy(a.declared), policy(b.declared)) {
			c.Result = Changed
		}
	}
	switch before, after := c.before.broken, c.after.broken; {
	case after != nil && !skipped(after):
		if c.Result = Failed; !finding.HasError(c.Findings) { // otherwise checkUpgrade has named the cause
			c.Findings = append(c.Findings, c.failure(ctx, after))
		}
	case after != nil || skipped(before):
		if c.Reason = c.values.Hide(cmp.Or(after, before).Error()); c.Result == Same {
			c.Result = NotCompared
		}
	case before != nil:
		if c.Reason = "it fails in the base: " + c.values.Hide(before.Error()); c.Result == Same {
			c.Result = Changed
		}
	}
}

// settings returns the fields of an Application that matter, apart from its values.
func settings(d *declared) object {
	tree := policy(d)
	sources, _, err := d.app.Sources()
	if err != nil {
		return tree // the app fails
	}
	for _, s := range sources {
		at, _ := values.ParsePath(s.At)
		options := maps.Clone(s.Helm())
		maps.DeleteFunc(options, func(key string, _ any) bool { return key == "values" || key == "valuesObject" || key == "parameters" })
		shown := maps.Clone(part{of: d, at: at}.tree())
		shown["repoURL"], shown[toolHelm] = argocd.RedactURL(s.RepoURL), options
		if spec := asObject(tree["spec"]); d.app.HasSources() {
			spec["sources"] = append(kube.Nested[[]any](spec, "sources"), argo.NormalizeSpec(shown))
		} else {
			spec["source"] = argo.NormalizeSpec(shown)
		}
	}
	return tree
}

// policy returns the fields of an Application that change what Argo CD does even if the objects stay the same.
func policy(d *declared) object {
	spec := maps.Clone(asObject(d.app.Object()["spec"]))
	maps.DeleteFunc(spec, func(key string, _ any) bool { return key == "source" || key == "sources" })
	metadata := object{"namespace": d.app.Namespace(), "finalizers": kube.Nested[[]any](d.app.Object(), "metadata", "finalizers")}
	return object{"metadata": argo.NormalizeSpec(metadata), "spec": argo.NormalizeSpec(spec)}
}

func (c *comparison) changedSettings() (out []Field) {
	a, b := settings(c.before.declared), settings(c.after.declared)
	found := mask.Find(c.Detector, a, b)
	for _, at := range values.Differences(a, b, maxValues) {
		x, _ := values.Lookup(a, at)
		y, _ := values.Lookup(b, at)
		f := c.field(at, x, y, found, false)
		f.File, f.Line = c.after.file, c.after.lineOf(at)
		out = append(out, f)
	}
	return out
}
