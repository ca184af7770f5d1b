package move

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleRender = "values-render"

// judgeObjects renders an app with the chart loaded, dry-runs the objects, and returns findings for the problems that
// the change c causes. old is the chart from before the change, and may be nil. An error means that the check could not
// be completed; a chart that fails to render gives a finding instead.
func (r *reviewer) judgeObjects(ctx context.Context, c change, old, loaded *chart.Chart) (reviewed, error) {
	valueFiles, _ := c.after.source.Helm()["valueFiles"].([]any)
	switch {
	case !loaded.HasTemplates():
		return reviewed{}, nil
	case loaded.Incomplete() != nil:
		return reviewed{}, loaded.Incomplete()
	case len(c.after.source.Inline()) > 0 || len(valueFiles) > 2:
		return reviewed{}, errors.New("the Application has values besides its two files")
	}
	spent := &r.judgingPlain
	if r.hasUserValues(c) {
		spent = &r.judging
	}
	ctx, stop := r.within(ctx, spent)
	defer stop()
	found, err := r.judgeRenders(ctx, c, old, loaded)
	if ctx.Err() != nil { // A search that was cut short cannot tell who causes a problem.
		return reviewed{}, errNoTime
	}
	return found, err
}

// judgeRenders does the work of judgeObjects, whatever time that takes.
func (r *reviewer) judgeRenders(ctx context.Context, c change, old, loaded *chart.Chart) (found reviewed, err error) {
	checker := r.checker
	checker.OnlyChanged = !r.hasUserValues(c) // Only a loss or a leak holds such an app.
	after := r.state(c, c.after, loaded)
	var before *cause.App
	var result cause.Result
	if old == nil {
		result, err = checker.Check(ctx, after)
	} else {
		before = new(r.state(c, c.before, old))
		result, err = checker.CheckChange(ctx, *before, after)
	}
	switch {
	case errors.Is(err, chart.ErrRender):
		found = r.renderFailure(ctx, before, result.App, err)
	case err != nil:
		return reviewed{}, err
	default:
		found, err = r.judgeOutput(ctx, c, before, result)
		if err != nil {
			return reviewed{}, err
		}
	}
	r.blameRemovals(ctx, c, loaded, found.brought)
	leaks, err := r.judgeLeaks(ctx, c, after)
	return leaks.with(found), err
}

// judgeOutput returns the findings about an app that renders. before is nil for a new app, and without the old chart.
func (r *reviewer) judgeOutput(ctx context.Context, c change, before *cause.App, result cause.Result) (reviewed, error) {
	found := r.problems(c, result, before != nil)
	if finding.HasError(found.brought) {
		return found, nil
	}
	result, notices := result.AcceptRemoved(r.passwordsRemovedByPlatform(ctx, c, before, result), secret.New())
	found.brought = append(found.brought, notices...)
	ofOverrides, err := r.judgeOverrides(ctx, c, before, result)
	if err != nil {
		return reviewed{}, err
	}
	found = found.with(ofOverrides)
	explainsLoss := finding.HasError(ofOverrides.brought) // It names the key behind the loss.
	if before != nil && !explainsLoss {
		found.brought = append(found.brought, result.Risks(secret.New())...)
	}
	if r.hasUserValues(c) {
		found.others = append(found.others, gaps(result)...)
	}
	return found, nil
}

// blameRemovals checks whether an app fails to sync only because overrides.yaml removes keys from its managed values.
// It renders the app with these keys put back. If the app would then sync, it changes the warnings about the sync in
// found to errors, in place.
func (r *reviewer) blameRemovals(ctx context.Context, c change, loaded *chart.Chart, found []finding.Finding) {
	failsSync := func(f finding.Finding) bool {
		return f.Severity == finding.Warning && (f.Rule == ruleRender || f.Rule == cause.RuleChart)
	}
	removedKeys := valuefile.Omitted(c.after.managed.Text())
	if len(removedKeys) == 0 || !slices.ContainsFunc(found, failsSync) {
		return
	}
	restored := c.after
	restored.managed = &values.Document{Values: valuefile.Computed(c.after.managed)} // with the removed keys
	result, err := r.checker.Check(ctx, r.state(c, restored, loaded))
	if err != nil || len(result.Refusals()) > 0 {
		return
	}
	for i := range found {
		if f := &found[i]; failsSync(*f) {
			f.Severity = finding.Error
			f.File = settings.OverridesFile(c.id)
			f.Next = "the chart needs a key that is removed; " + finding.Command("kubectl apl get --overrides", c.id.String()) +
				" lists those, and --unset restores one"
		}
	}
}

// state returns the app in the form that the checker renders. files is one side of the change, such as c.before or
// c.after.
func (r *reviewer) state(c change, files appFiles, loaded *chart.Chart) cause.App {
	a := inventory.App{ID: c.id, Application: files.application, Managed: files.managed, Custom: files.custom}
	return cause.NewApp(a, loaded, r.known)
}

// problems returns findings for the new problems in result.
// Without an earlier state, nothing shows that the change brings a problem of the chart.
func (r *reviewer) problems(c change, result cause.Result, hasEarlierState bool) (found reviewed) {
	var certain, doubtful, suspect []cause.Problem
	for _, p := range result.Problems {
		switch {
		case !p.New: // The app had this problem before the change.
		case !p.Custom && p.HadDuplicate: // Its cause is older than the change.
		case !p.Custom && !p.Refuses():
			suspect = append(suspect, p)
		case p.Type == dryrun.Immutable && c.stuck:
			// HEAD does not sync, so the cluster has older objects. The change may restore their value of the field.
			doubtful = append(doubtful, p)
		default:
			certain = append(certain, p)
		}
	}
	detector := secret.New()
	for _, f := range result.Findings(certain, detector) {
		switch {
		case f.Rule != cause.RuleChart: // Only findings that blame the chart are adjusted.
		case r.submitted: // The change comes from the user, not from the platform.
			f.Rule = cause.RuleRefused
			f.Severity = finding.Error
			f.File = c.after.custom.Name
			f.Next = "override the value with a valid one: the chart and the managed values do not sync by themselves"
		default:
			f.Severity = finding.Warning
		}
		if f.Rule == cause.RuleChart && !hasEarlierState {
			found.others = append(found.others, f)
			continue
		}
		found.brought = append(found.brought, f)
	}
	for _, f := range result.Findings(suspect, detector) {
		if hasEarlierState {
			f.Severity = finding.Warning
			found.brought = append(found.brought, f)
		}
	}
	for _, f := range result.Findings(doubtful, detector) {
		f.Severity = finding.Warning
		f.Next = "the app fails to sync already, so the cluster may have another value than git; see " +
			finding.Command("kubectl apl status")
		found.others = append(found.others, f)
	}
	return found
}

// gaps returns a note about the objects that the dry run has skipped, such as those without a known CRD.
func gaps(result cause.Result) []finding.Finding {
	reasons := slices.Sorted(maps.Keys(result.Unchecked))
	// A skipped CRD needs no note.
	reasons = slices.DeleteFunc(reasons, func(reason string) bool { return reason == syncrisk.IsDefinition })
	if len(reasons) == 0 {
		return nil
	}
	return []finding.Finding{{Rule: decision.RuleUnchecked, Severity: finding.Info, Message: "some objects are not checked: " + strings.Join(reasons, ", ")}}
}

// renderFailure returns the finding for an app that does not render. The finding is an error if a submission or the custom values
// are to blame, and a warning otherwise. before is nil if the earlier state is unknown.
func (r *reviewer) renderFailure(ctx context.Context, before *cause.App, after cause.App, failure error) reviewed {
	f, failingKey := after.Failure(ctx, failure, func(key values.Path) string { return secret.New().MaskPath(key).String() })
	f.Rule = ruleRender
	f.Severity = finding.Warning
	renders := func(a cause.App) bool {
		_, err := a.Try(ctx)
		return err == nil
	}
	if before != nil {
		isKeyEdited := failingKey != nil && values.Differs(before.Custom.Values, after.Custom.Values, failingKey)
		if !isKeyEdited && !renders(*before) { // The app was already broken.
			return reviewed{others: []finding.Finding{f}}
		}
	}
	withoutCustom := after
	withoutCustom.Values = after.Below // the values underneath the custom file
	switch {
	case r.submitted || failingKey != nil || renders(withoutCustom):
		f.Severity = finding.Error
		f.File = after.Custom.Name
	case before == nil:
		return reviewed{others: []finding.Finding{f}}
	}
	return reviewed{brought: []finding.Finding{f}}
}
