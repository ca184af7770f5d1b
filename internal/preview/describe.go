package preview

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/objectcheck"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rule IDs of this package's findings.
const (
	ruleFailed = "preview-failed"
	ruleInput  = "preview-input"
)

// describer holds what the entries of all apps are made from.
type describer struct {
	apps     *graph
	platform *platform
	causes   causes
	answers  declarationAnswers
	detector *secret.Detector
	schemas  *schema.Cache
}

// description is the entry of one app, with what it is made from.
type description struct {
	App
	*comparison
	*describer
	mask *masker
}

// describe returns the entry of a compared app. The assumptions are those about its cluster's APIs.
func (d *describer) describe(ctx context.Context, app *comparison, assumptions []Assumption, synced syncEffect, m *masker) *description {
	c := &description{App: entryOf(app.pair), comparison: app, describer: d, mask: m}
	c.Assumptions = assumptions
	c.Random = app.randomFields
	c.describeObjects(synced)
	c.pairCharts(func(before, after *release) {
		c.Values = append(c.Values, c.changedValues(before, after)...)
		c.checkUpgrade(ctx, before, after)
	})
	warnings := slices.Clip(app.warnings)
	for _, r := range c.after.releases {
		warnings = append(warnings, r.Warnings...)
	}
	for _, warning := range warnings {
		c.warn(c.mask.Hide(warning))
	}
	c.setResult()
	c.explain(ctx)
	c.noteEncryptedChanges()
	c.stateAssumptions()
	c.describeDeclaration()
	c.Files = c.changedFiles()
	return c
}

func (c *description) describeObjects(synced syncEffect) {
	for _, o := range synced.objects {
		c.Objects = append(c.Objects, c.mask.object(o))
	}
	for _, id := range synced.hooks {
		c.Hooks = append(c.Hooks, c.mask.maskedID(id))
	}
	for _, e := range synced.edits {
		if e.change != manifest.Removed {
			c.noteAnswer(e.id.Kind+" "+c.mask.maskedID(e.id).Name, e.answer, e.before.Tree, e.after.Tree)
		}
	}
}

// trial returns a release for the searches that remove keys from its values.
func (c *description) trial(loaded *release) objectcheck.App {
	app := objectcheck.App{Input: loaded.Input}
	app.Schemas = c.schemas
	return app
}

func (c *description) warn(message string) {
	f := finding.Finding{Rule: ruleInput, Severity: finding.Warning, App: c.Name, Message: message}
	if message != "" && !slices.Contains(c.Findings, f) {
		c.Findings = append(c.Findings, f)
	}
}

// setResult sets the result as far as it is known without the objects.
func (c *description) setResult() {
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
func (c *description) explain(ctx context.Context) {
	before, after := c.before.failed, c.after.failed
	failsAlike := before != nil && after != nil && before.Error() == after.Error()
	switch {
	case failsAlike && c.onlyDocumentationChanges():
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
		c.Risks = unknownLoss(ctx, c.comparison)
	}
}

// onlyDocumentationChanges reports whether the inputs of the app differ in nothing but files such as a chart's README.
func (c *description) onlyDocumentationChanges() bool {
	a, b := c.pair.before, c.pair.after
	sameOptions := func(x, y *input) bool { return x.Options == y.Options }
	if !c.pair.sameSpec() || c.pair.recreated {
		return false
	}
	if !slices.EqualFunc(a.inputs, b.inputs, sameOptions) || b.mayBeReached() {
		return false
	}
	for _, reader := range slices.Concat(a.readers(), b.readers()) {
		for _, name := range reader.Paths {
			if c.apps.changes.touch(name) || c.platform.Work.Files[name] != nil || c.platform.Base.Files[name] != nil {
				return false
			}
		}
	}
	return true
}

// leaveOut records the reason why objects are unknown, and the result if nothing else is known to differ.
func (c *description) leaveOut(err error, result Result) {
	c.Reason = c.mask.Hide(err.Error())
	c.Cause = causeOf(err)
	if c.Result == Same {
		c.Result = result
	}
}
