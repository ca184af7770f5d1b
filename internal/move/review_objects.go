package move

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/severity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/tree"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/appflags"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/omitted"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// RuleUnchecked is the rule of the note that objects of a changed app were not checked.
	RuleUnchecked = "objects-unchecked"
	ruleRender    = "values-render"
)

func unchecked(cause string) finding.Finding {
	return finding.Finding{Rule: RuleUnchecked, Severity: finding.Info, Message: "objects are not checked: " + cause}
}

// judgeObjects renders an app with the chart loaded, dry-runs the objects, and returns findings for the problems that
// the change c causes. old is the chart from before the change, and may be nil. An error means that the check could not
// be completed; a chart that fails to render gives a finding instead.
func (r *reviewer) judgeObjects(ctx context.Context, c change, old, loaded *chart.Chart) ([]finding.Finding, error) {
	valueFiles, _ := c.after.source.Helm()["valueFiles"].([]any)
	switch {
	case !loaded.HasTemplates():
		return nil, nil
	case loaded.Incomplete() != nil:
		return nil, loaded.Incomplete()
	case len(c.after.source.Inline()) > 0 || len(valueFiles) > 2:
		return nil, errors.New("the Application has values besides its two files")
	}
	ctx, stop := r.within(ctx, &r.judging)
	defer stop()
	var before *cause.App
	var result cause.Result
	var err error
	if old == nil {
		result, err = r.checker.Check(ctx, r.state(c, c.after, loaded))
	} else {
		before = new(r.state(c, c.before, old))
		result, err = r.checker.CheckChange(ctx, *before, r.state(c, c.after, loaded))
	}
	var found []finding.Finding
	switch {
	case errors.Is(err, chart.ErrRender):
		found = append(found, r.renderFailure(ctx, before, result.App, err))
	case err == nil:
		found = r.problems(c, result)
		if finding.HasError(found) {
			break
		}
		ofOverrides, err := r.judgeOverrides(ctx, c, before, result)
		if err != nil && ctx.Err() == nil {
			return nil, err
		}
		found = slices.Concat(found, ofOverrides, gaps(c, result, old))
	case ctx.Err() == nil: // A timeout is reported below.
		return nil, err
	}
	r.blameRemovals(ctx, c, loaded, found)
	if ctx.Err() != nil { // A search that was cut short cannot tell who causes a problem.
		return nil, errors.New("the charts take more than " + budget.String() + " to render")
	}
	return r.configured(c, found), nil
}

// blameRemovals checks whether an app fails to sync only because overrides.yaml removes keys from its managed values.
// It renders the app with these keys put back. If the app would then sync, it changes the warnings about the sync in
// found to errors, in place.
func (r *reviewer) blameRemovals(ctx context.Context, c change, loaded *chart.Chart, found []finding.Finding) {
	failsSync := func(f finding.Finding) bool {
		return f.Severity == finding.Warning && (f.Rule == ruleRender || f.Rule == cause.RuleChart)
	}
	removedKeys := omitted.In(c.after.managed.Text())
	if len(removedKeys) == 0 || !slices.ContainsFunc(found, failsSync) {
		return
	}
	restored := c.after
	restored.managed = &values.Document{Values: omitted.Computed(c.after.managed)} // with the removed keys
	result, err := r.checker.Check(ctx, r.state(c, restored, loaded))
	if err != nil || len(result.Refusals()) > 0 {
		return
	}
	for i := range found {
		if f := &found[i]; failsSync(*f) {
			f.Severity = finding.Error
			f.File = appflags.OverridesFile(c.id)
			f.Next = "the chart needs a key that is removed; kubectl apl get --overrides " + c.id.String() + " lists those, and --unset restores one"
		}
	}
}

// state returns the app in the form that the checker renders. files is one side of the change, such as c.before or
// c.after.
func (r *reviewer) state(c change, files appFiles, loaded *chart.Chart) cause.App {
	a := inventory.App{ID: c.id, Application: files.application, Managed: files.managed, Custom: files.custom}
	return cause.NewApp(a, loaded, r.known)
}

// problems returns findings for the new problems in result. It reports those that the custom values cause, and those
// that make the API server refuse an object.
func (r *reviewer) problems(c change, result cause.Result) []finding.Finding {
	var certain, doubtful []cause.Problem
	for _, p := range result.Problems {
		switch {
		case !p.New: // The app had this problem before the change.
		case !p.Custom && !p.Refuses(): // The custom values are not the cause, and the sync still works.
		case p.Type == dryrun.Immutable && c.stuck:
			// HEAD does not sync, so the cluster has older objects. The change may restore their value of the field.
			doubtful = append(doubtful, p)
		default:
			certain = append(certain, p)
		}
	}
	detector := secret.New()
	found := result.Findings(certain, detector)
	for i := range found {
		f := &found[i]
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
	}
	for _, f := range result.Findings(doubtful, detector) {
		f.Severity = finding.Warning
		f.Next = "the app fails to sync already, so the cluster may have another value than git; see kubectl apl status"
		found = append(found, f)
	}
	return found
}

// gaps returns notes about what the dry run did not check. It may have skipped some objects. Without the old chart, it
// also cannot check the updates of existing objects.
func gaps(c change, result cause.Result, old *chart.Chart) (notes []finding.Finding) {
	reasons := slices.Sorted(maps.Keys(result.Unchecked))
	// A skipped CRD needs no note.
	reasons = slices.DeleteFunc(reasons, func(reason string) bool { return reason == syncrisk.IsDefinition })
	if len(reasons) > 0 {
		note := unchecked(strings.Join(reasons, ", "))
		note.Message = "some " + note.Message
		notes = append(notes, note)
	}
	if old == nil && c.before.application != nil {
		note := unchecked("the chart at " + c.before.source.TargetRevision + " is not available")
		note.Message = "updates of " + note.Message
		notes = append(notes, note)
	}
	return notes
}

// renderFailure returns the finding for an app that does not render. The finding is an error if the change is to blame,
// and a warning otherwise. before is nil if the earlier state is unknown.
func (r *reviewer) renderFailure(ctx context.Context, before *cause.App, after cause.App, failure error) finding.Finding {
	f, failingKey := after.Failure(ctx, failure, func(key values.Path) string { return secret.New().MaskPath(key).String() })
	f.Rule = ruleRender
	f.Severity = finding.Warning
	renders := func(a cause.App) bool {
		_, err := a.Try(ctx)
		return err == nil
	}
	if before != nil {
		isKeyEdited := failingKey != nil && tree.Differs(before.Custom.Values, after.Custom.Values, failingKey)
		if !isKeyEdited && !renders(*before) { // The app was already broken.
			return f
		}
	}
	withoutCustom := after
	withoutCustom.Values = after.Below // the values underneath the custom file
	// The change is to blame if the user has submitted it, or if the custom values cause the failure.
	if r.submitted || failingKey != nil || renders(withoutCustom) {
		f.Severity = finding.Error
		f.File = after.Custom.Name
	}
	return f
}

// configured applies the rules of .apl.yaml to the findings. A rule can change a finding's severity, or turn it off.
// The errors that remain are reworded for the user (see explain).
func (r *reviewer) configured(c change, found []finding.Finding) (out []finding.Finding) {
	// .apl.yaml may let a change through, but must never block one.
	for _, f := range severity.BelowError(r.config).Apply(found) {
		if f.Severity == finding.Error {
			r.explain(&f, c)
		}
		out = append(out, f)
	}
	return out
}
