package move

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/omitted"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/repofiles"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
)

// reviewer checks changes to apps against their charts, for one run of Reconcile or Collect. Only a failure that is new
// and that the custom values cause is an error. Holding a change back for any other would repair nothing.
type reviewer struct {
	*run
	helm  helmversion.Major
	flags facts.Flags
	// submitted is true if the changes are to custom files, and false if they come from the platform.
	submitted bool
	// newCluster is true if the changes are for a restore.
	newCluster bool
	// controller is true if no person waits for the run. Its time is limited then, because other commits wait.
	controller bool
	// interrupt ends when other work is more urgent than a check. It may be nil.
	interrupt context.Context
	// inCheckout is ReconcileRequest.InCheckout.
	inCheckout func(ctx context.Context, revision string) bool
	// liveApp returns an app's Application in the cluster, or nil.
	liveApp func(ctx context.Context, id app.ID) *argocd.Application
	// recorded is nil unless the run's input is a recording.
	recorded *recording.Cluster

	store *chart.Store // It is nil until a chart is needed.
	// These are set once a chart has been found.
	known   facts.Cluster
	cache   *ChartCache
	rules   *check.Custom
	checker cause.Checker

	fetching, judging time.Duration // The run has spent these times so far.
}

// reviewedRepo is a repo whose plans check each app that they change.
type reviewedRepo struct {
	*gitrepo.Repo
	repofiles.Reviewer
}

// chartedRepo is a reviewedRepo whose plans can also load the charts of an app.
type chartedRepo struct {
	reviewedRepo
	repofiles.ChartLoader
}

// change is an app in HEAD, and after a plan.
type change struct {
	id            app.ID
	before, after appFiles
	// stuck is true if the API server refuses what HEAD has. The cluster then has older objects, which are not known.
	stuck bool
}

// Review implements repofiles.Reviewer.
func (r *reviewer) Review(ctx context.Context, id app.ID, changes []gitrepo.Change) ([]finding.Finding, error) {
	after := r.readApp(id, r.base(), changes)
	hasOverrides := len(after.custom.Values)+len(omitted.In(after.managed.Text())) > 0
	if !r.submitted && (!hasOverrides || after.application == nil) {
		return nil, nil
	}
	c := r.readChange(ctx, id, changes)
	key := r.key(c)
	known, recent := r.Verdicts.get(key, r.Now())
	if recent {
		return known.findings, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if r.interrupt != nil {
		stop := context.AfterFunc(r.interrupt, cancel)
		defer stop()
	}
	found, err := r.judge(ctx, c, changes)
	switch {
	case r.interrupt != nil && r.interrupt.Err() != nil:
		return nil, ErrInterrupted
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil && known != nil: // A chart's host that is down must not release an app.
		return known.findings, nil
	case err != nil:
		return append(found, r.notReviewed(c, err)), nil
	}
	r.Verdicts.put(key, &verdict{findings: found}, r.Now())
	return found, nil
}

// base returns the files that the changes are applied to. A commit leaves out other edits in the work tree.
func (r *reviewer) base() readFile {
	if r.write.NoCommit {
		return r.workTreeFile
	}
	return r.repo.HeadFile
}

func (r *reviewer) readChange(ctx context.Context, id app.ID, changes []gitrepo.Change) change {
	c := change{id: id, before: r.readApp(id, r.repo.HeadFile, nil), after: r.readApp(id, r.base(), changes)}
	isPlaceholder := c.before.application != nil && c.before.application.Annotation(appspec.AwaitsOperator) != ""
	if isPlaceholder || r.newCluster { // No object exists that could refuse an update.
		c.before.application = nil
		return c
	}
	running := r.liveApp(ctx, id)
	if running == nil {
		return c
	}
	c.stuck = syncRefused(ctx, running)
	if c.after.application == nil {
		c.before.setApplication(running)
		c.after.setApplication(running)
	}
	return c
}

// syncRefused reports whether Argo CD fails to sync an app because the API server finds an object invalid.
func syncRefused(ctx context.Context, a *argocd.Application) bool {
	reported := a.Reported()
	messages := reported.Message
	for _, condition := range reported.Errors {
		messages += "\n" + condition.Message
	}
	failsNow := liveapps.Failing(a) && strings.Contains(messages, " is invalid")
	return failsNow || new(synced.Judge).Of(ctx, a).Refusal.Final
}

// judge checks a change by the chart's schemas, and then by its objects. It returns an error if it cannot finish.
func (r *reviewer) judge(ctx context.Context, c change, changes []gitrepo.Change) ([]finding.Finding, error) {
	if c.after.application == nil {
		return nil, errors.New("the Application does not name exactly one chart")
	}
	source := live.ChartSource(c.after.source)
	if r.cache == nil {
		if err := r.prepare(ctx, source); err != nil {
			return nil, err
		}
		c = r.readChange(ctx, c.id, changes) // Helm 4 reads more of a file.
	}
	loaded, err := r.Chart(ctx, source)
	if err != nil {
		return nil, err
	}
	old := r.oldChart(ctx, c)
	found := r.judgeSchema(ctx, c, old, loaded)
	if !r.controller || r.submitted { // validate and the webhook give the other findings about schemas.
		found = slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Rule != check.RuleSchema || f.Severity != finding.Error })
	}
	if finding.HasError(found) {
		return found, nil
	}
	objects, err := r.judgeObjects(ctx, c, old, loaded)
	return append(found, objects...), err
}

// notReviewed returns the finding for a change that goes on without a check.
func (r *reviewer) notReviewed(c change, cause error) finding.Finding {
	f := unchecked(cause.Error())
	switch {
	case r.controller && !r.submitted:
		f.Next = "run kubectl apl validate --fetch"
		f.Rule = check.RuleSchemaUnchecked
		f.Severity = finding.Warning
		f.File = c.after.custom.Name
		f.Message = "custom values and their " + f.Message
	case r.controller: // Its flags name no charts.
	case errors.Is(cause, chart.ErrOffline), errors.Is(cause, chart.ErrUnreachable), errors.Is(cause, chart.ErrNotFound):
		f.Next = NextForChart(cause)
	}
	return f
}

// explain makes an error tell that it comes with the platform's update, and which file ends the hold.
func (r *reviewer) explain(f *finding.Finding, c change) {
	if r.submitted {
		return
	}
	f.Message = "the custom values fail the chart at " + c.after.source.TargetRevision + ": " + f.Message
	f.Next = "edit " + c.after.custom.Name + ": " + f.Next
}
