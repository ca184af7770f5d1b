package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// entryOf returns the entry of a pair, without a result.
func entryOf(p *pair) App {
	n := p.node()
	entry := App{Name: n.name, Set: n.set, File: n.file, Line: n.line}
	if n.app != nil && !n.guessed {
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
	if url := r.changes.elsewhere(p.after); url != "" {
		entry := entryOf(p)
		entry.Result = NotCompared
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
		if !errors.Is(in.Err, source.ErrUnavailable) { // A chart that is not here is still the same on both sides.
			err = worse(err, in.Err)
		}
	}
	if !skipped(n.hidden) {
		err = worse(err, n.hidden)
	}
	if mayHideApps {
		err = fmt.Errorf("the Applications that it renders are unknown: %w", n.hidden)
	}
	if err == nil && n.guessed && r.changes.anyDeployable() { // With its real values, it may own more apps.
		entry := entryOf(p)
		entry.Result = Same
		entry.assume(n.assumptions...)
		return entry, true
	}
	if err == nil {
		return App{}, false
	}
	entry := entryOf(p)
	entry.Result = NotCompared
	entry.Reason = r.hideIn(n, err.Error())
	entry.Cause = causeOf(err)
	entry.Untouched = !r.changes.mayReach(n) && (!mayHideApps || !r.changes.anyDeployable())
	return entry, true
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
	c.noteEncryptedChanges()
	c.stateAssumptions()
	c.describeDeclaration()
	c.awaitCorrection()
	c.Files = c.changedFiles()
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
		if c.pair.recreated {
			c.Result = Added
		}
	}
}

// explain records why the objects are unknown, if they are.
func (c *comparison) explain(ctx context.Context) {
	before, after := c.before.failed, c.after.failed
	switch {
	case before != nil && after != nil && before.Error() == after.Error() && c.onlyDocumentationChanges():
		c.leaveOut(after, NotCompared)
		c.Untouched = true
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

// onlyDocumentationChanges reports whether the inputs of the app differ in nothing but files such as a chart's README.
func (c *comparison) onlyDocumentationChanges() bool {
	a, b := c.pair.before, c.pair.after
	sameOptions := func(x, y *input) bool { return x.Options == y.Options }
	if !c.pair.sameSpec() || c.pair.recreated || !slices.EqualFunc(a.inputs, b.inputs, sameOptions) || c.changes.mayReach(b) {
		return false
	}
	for _, reader := range slices.Concat(a.readers(), b.readers()) {
		for _, name := range reader.Paths {
			if c.changes.touch(name) || c.platform.Work.Files[name] != nil || c.platform.Base.Files[name] != nil {
				return false
			}
		}
	}
	return true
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
	if errors.Is(c.before.failed, errNoCluster) {
		condition = phrase.Join(", ", condition, "if it has apps for other clusters")
	}
	return []Risk{{Kind: DataLoss, Detail: "all that it deployed, which could not be rendered", Condition: condition}}
}
