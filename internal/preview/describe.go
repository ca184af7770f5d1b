package preview

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rule IDs of this package's findings.
const (
	ruleInput = "preview-input"
)

// describer holds what the entries of all apps are made from.
type describer struct {
	apps      *graph.Graph
	found     *assume.Map
	platform  *platform
	causes    causes
	answers   rendered.Answers
	detector  *secret.Detector
	schemas   *schema.Cache
	witnesses witnesses
	// inChangedFiles is the result of tokensOfBase.
	inChangedFiles secretvalues.InGit
	// unjudged holds why objects that the change may break could not be judged, by their app.
	unjudged map[*graph.Pair]error
	// checksKeys is true if new keys that no chart reads are reported.
	checksKeys bool
	// isValidation is true in a run of Validate.
	isValidation bool
	// The other fields come from the Request.
	secretChecks  *check.Custom
	isHelmAssumed bool
	isRollback    bool
	history       func() *filelog.Log
}

// description is the entry of one app, with what it is made from.
type description struct {
	result.App
	*rendered.Comparison
	*describer
	mask *secrets.Masker
	// unreadKeys holds a finding for each new key that the app's charts do not read.
	unreadKeys []finding.Finding
	// overridden holds the edits of values that something else wins over.
	overridden []rendered.Overridden
	// kustomizedLayers holds the layers of helmCharts, whose changes are not among the Values.
	kustomizedLayers []rendered.Layer
	// synced is what a sync does to the app, and subjects holds what its findings are about, by their index. Neither is masked.
	synced   syncrisk.Assessment
	subjects map[int]Subject
	// isUpgradeChecked is true once the overrides have been tried on the new chart.
	isUpgradeChecked bool
}

// start returns a new description of a compared app. So far, its entry holds only the app's name and location.
func (d *describer) start(app *rendered.Comparison, m *secrets.Masker) *description {
	return &description{App: entryOf(app.Pair), Comparison: app, describer: d, mask: m, subjects: map[int]Subject{}}
}

// tryKeys renders the app again, to find the overrides that a new chart rejects or ignores, the new keys that its
// charts do not read, and the entries of Kustomize that match nothing.
func (c *description) tryKeys(ctx context.Context, changesObjects bool) {
	c.PairAllCharts(func(before, after *rendered.Release) {
		if after.In.Tool == render.ToolKustomize {
			c.kustomizedLayers = append(c.kustomizedLayers, after.Layers...)
		}
		c.checkUpgrade(ctx, before, after)
		if c.checksKeys {
			c.checkNewKeys(ctx, before, after, changesObjects)
			c.overridden = append(c.overridden, rendered.OverriddenValues(before, after)...)
		}
	})
	c.checkLeaks(ctx)
	if c.checksKeys || c.isValidation {
		c.checkEntries(ctx)
		c.checkChartCopies()
	}
}

// describe fills in the app's entry in the report. Call it after tryKeys. The assumptions are about the APIs of the app's
// cluster, and synced says what a sync would do to the app's objects.
func (c *description) describe(ctx context.Context, assumptions []result.Assumption, synced syncrisk.Assessment) {
	keyFindings := c.Findings // The report lists them after the findings about objects.
	c.Findings = nil
	c.synced = synced
	c.Assumptions = assumptions
	c.Random = c.RandomFields
	c.Judged = synced.Counts(true) // counts only the added and changed objects
	c.compareFailures()
	c.describeObjects(synced)
	c.describeReplacements(synced)
	c.Findings = append(c.Findings, keyFindings...)
	c.PairCharts(func(before, after *rendered.Release) {
		c.Values = append(c.Values, c.changedValues(before, after)...)
	})
	for _, r := range c.After.Releases {
		for _, warning := range r.Warnings {
			c.warn(c.mask.Hide(warning))
		}
	}
	c.noteVersions()
	c.noteSkippedValueFiles()
	c.setResult()
	c.explain(ctx)
	c.Overrides = c.countOverrides()
	c.noteEncryptedChanges()
	c.doubtIdleValues()
	c.stateAssumptions()
	c.describeDeclaration()
	c.describeRelations(synced)
	c.noteArrival()
	c.stateDoubt()
	c.findUnproven()
	c.Files = c.changedFiles()
}

func (c *description) describeObjects(synced syncrisk.Assessment) {
	for _, o := range synced.Objects {
		c.Objects = append(c.Objects, c.mask.Object(o))
	}
	for _, id := range synced.Hooks {
		c.Hooks = append(c.Hooks, c.mask.ID(id))
	}
	for _, e := range synced.Edits {
		if e.Change != manifest.Removed {
			c.noteAnswer(phrase.Named(e.ID.Kind, c.mask.ID(e.ID).Name), e.Answer, e.Before.Tree, e.After.Tree)
		}
	}
}

// trial returns the loaded release as a cause.App, which the searches render again with keys removed from its values.
func (c *description) trial(loaded *rendered.Release) cause.App {
	app := cause.App{Input: loaded.Input}
	app.Schemas = c.schemas
	return app
}

// warn adds a warning about the app's input, unless message is empty or the app already has that warning.
func (c *description) warn(message string) {
	f := finding.Finding{Rule: ruleInput, Severity: finding.Warning, App: c.Name, Message: message}
	if message != "" && !slices.Contains(c.Findings, f) {
		c.Findings = append(c.Findings, f)
	}
}

// setResult sets c.Result to Same, Added, Removed or Changed. It does not look at failed renders: explain corrects the
// result for them afterwards.
func (c *description) setResult() {
	c.Result = result.Same
	before, after := c.Pair.Before, c.Pair.After
	switch {
	case c.Pair.Node().Err != nil: // explain sets the result.
	case before == nil:
		c.Result = result.Added
	case after == nil:
		c.Result = result.Removed
		c.Kept = c.Pair.Fate.Kept
	case before.Err == nil:
		c.Settings = c.changedSettings()
		if len(c.Objects) > 0 || !values.Equal(graph.Policy(before), graph.Policy(after)) {
			c.Result = result.Changed
		}
		if c.Pair.Recreated { // The Application is deleted, and a new one of the same name inherits its objects.
			c.Result = result.Added
		}
	}
}

// explain handles an app whose objects are unknown, because its render failed or was skipped on either side. It records
// the reason and corrects c.Result. It does nothing if both sides have rendered.
func (c *description) explain(ctx context.Context) {
	before, after := c.Before.Failed, c.After.Failed
	failsAlike := before != nil && after != nil && before.Error() == after.Error()
	if failsAlike {
		c.Reach = c.found.Reach(c.Pair)
	}
	switch {
	case c.Reach != result.Reached:
		c.leaveOut(after, result.NotCompared)
	case after != nil && !graph.IsSkipped(after):
		c.Result = result.Failed
		if graph.CauseOf(after) == result.CauseLimit {
			c.Cause = result.CauseLimit
		}
		if !finding.HasError(c.Findings) { // Otherwise checkUpgrade has named the cause.
			c.Findings = append(c.Findings, c.failure(ctx, after))
		}
	case after != nil:
		c.leaveOut(after, result.NotCompared)
		c.IsUnavailable = c.Cause == result.CauseUnavailable
	case graph.IsSkipped(before):
		c.leaveOut(before, result.NotCompared)
	case before != nil:
		c.leaveOut(fmt.Errorf("the app did not render before this change, so it cannot be compared. The error was: %w", before), result.Changed)
	}
	if c.Result == result.Removed && before != nil {
		c.Risks = rendered.UnknownLoss(ctx, c.Comparison)
	}
}

// leaveOut records err as the reason why the app's objects are unknown. If no other difference has been found, so that the
// result is still Same, it sets the result to fallback.
func (c *description) leaveOut(err error, fallback result.Result) {
	c.SetReason(err)
	c.MaskReason(c.mask.Hide)
	c.SharedReason = source.SharedReason(err)
	c.Cause = graph.CauseOf(err)
	if c.Result == result.Same {
		c.Result = fallback
	}
}
