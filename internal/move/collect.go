package move

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// collectBudget limits the time for checking one app's values. Unlike in the webhook, no request is waiting.
const collectBudget = time.Minute

// ErrInterrupted means that Collect has given way to other work; see CollectRequest.Interrupt.
var ErrInterrupted = errors.New("the check of a submission was interrupted")

// CollectRequest is the input of Collect.
type CollectRequest struct {
	Write
	// Accept lists the apps whose custom file may be replaced even if the submitter never saw it.
	Accept []app.ID
	// AcceptRisks lists the apps whose submission is taken even if it does harm, has no effect or could not be checked.
	AcceptRisks []app.ID
	// AcceptLosses is as in decision.Writer.
	AcceptLosses []string
	// CatalogNamespace is the namespace with the published schemas.
	CatalogNamespace string
	// SkipCI adds [ci skip] to the commit's subject, so that apl-operator starts no round for it.
	SkipCI bool
	// Helm is the Helm that renders the apps.
	Helm helmversion.Major
	// Interrupt is nil if a person runs the workflow. Otherwise the run has limited time for charts, and if it needs one
	// after Interrupt has ended, it returns ErrInterrupted and writes nothing.
	Interrupt context.Context
	// IsBehind reports whether the remote branch has a commit that the clone lacks. It is nil if a person runs the workflow.
	IsBehind func(context.Context) bool
}

// CollectResult is the output of Collect.
type CollectResult struct {
	Written
	Plan *collect.Plan
	// Message is the commit message, also in a dry run. It is empty if no file changes.
	Message string
}

// Collect validates and commits the pending submissions. It marks them in the cluster only after the commit and the
// push, so a run that fails loses none. For owners without git, it then publishes the custom files of HEAD, and records
// in each submission that it cannot take why not.
func Collect(ctx context.Context, deps Deps, request CollectRequest) (result CollectResult, err error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return result, err
	}
	client, err := deps.Cluster()
	if err != nil {
		return result, err
	}
	chooseParser(ctx, r.repo, r.config, request.Helm)
	in := collect.Input{Repo: r.repo, Config: r.config, Accept: request.Accept, WorkTree: request.NoCommit}
	if err := r.readSubmissions(ctx, client, request.CatalogNamespace, &in); err != nil {
		return result, err
	}
	if request.Interrupt == nil { // The controller would repeat the warning in each round.
		if err := r.warnOfUnlabeled(ctx, client); err != nil {
			return result, err
		}
	}
	if deps.Charts != nil {
		in.Reviewer = r.submissionReviewer(request, in)
		in.Judge.CallerRenders = true
	}
	plan, err := collect.New(ctx, in)
	if err != nil {
		return result, err
	}
	// This comes before the commit, so that a git host that is down does not leave a secret readable.
	if err := r.eraseSecrets(ctx, client, request, plan, in.ConfigMaps); err != nil {
		return result, err
	}
	message := collectMessage(plan, request.SkipCI)
	written, err := r.commit(ctx, commit.Plan{Changes: plan.Changes(), Message: message})
	plan.Commit = written.Commit
	if written.Pushed != nil {
		plan.Pushed = migrate.NewPushed(*written.Pushed)
	}
	result = CollectResult{written, plan, message}
	if err != nil || request.DryRun {
		return result, err
	}
	// The copies come first, so that a submitter who sees an outcome can read the file that it refers to. Each step runs
	// even if another has failed. They tend to fail for one cause, so only one error is returned.
	errCopies := r.publishCopies(ctx, client, request.IsBehind)
	errMark := plan.Mark(ctx, client, request.NoCommit)
	errErase := r.eraseAccepted(ctx, client, plan, in.ConfigMaps)
	errOutcomes := r.recordOutcomes(ctx, client, plan, in.ConfigMaps)
	return result, cmp.Or(errMark, errErase, errOutcomes, errCopies)
}

func (r *run) submissionReviewer(request CollectRequest, in collect.Input) inventory.Reviewer {
	review := &reviewer{run: r, helm: request.Helm, submitted: true, controller: request.Interrupt != nil, interrupt: request.Interrupt}
	review.acceptedRisks = request.AcceptRisks
	review.acceptedLosses = request.AcceptLosses
	review.liveApp = func(ctx context.Context, id app.ID) *argocd.Application {
		a, _ := in.Application(ctx, id.Name()) // The plan has just read it, and has reported any error.
		return a
	}
	return review
}

func collectMessage(plan *collect.Plan, skipCI bool) string {
	switch {
	case plan.Summary.Take == 0:
		return ""
	case skipCI:
		return commit.SkipCI(plan.Message())
	}
	return plan.Message()
}

// warnIfDenied turns the cluster's refusal of an optional write into a warning, and returns any other error.
func (r *run) warnIfDenied(err error, consequence string) error {
	for _, denied := range []error{cluster.ErrForbidden, cluster.ErrRefused, cluster.ErrWebhook, cluster.ErrNotFound} {
		if errors.Is(err, denied) {
			r.Warn("%s: %v", consequence, err)
			return nil
		}
	}
	return err
}

// ignoreOvertaken drops the error of a write to an object that has just changed or gone. The next run sees it anew.
func ignoreOvertaken(err error) error {
	if errors.Is(err, cluster.ErrChanged) || errors.Is(err, cluster.ErrNotFound) {
		return nil
	}
	return err
}

// readSubmissions reads the submissions, and the published charts that they are validated against.
func (r *run) readSubmissions(ctx context.Context, client *cluster.Client, namespace string, in *collect.Input) (err error) {
	in.Judge = &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), Budget: collectBudget}
	in.Application = func(ctx context.Context, name string) (*argocd.Application, error) {
		return client.Application(ctx, r.Namespace, name)
	}
	r.Progress("reading submissions", 0, 0)
	in.ConfigMaps, err = client.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom)
	if err != nil || len(in.ConfigMaps) == 0 {
		return err
	}
	list, err := client.ConfigMaps(ctx, namespace, catalog.Label)
	if err != nil {
		return err
	}
	store := &catalog.Store{}
	for i := range list {
		store.Put(&list[i])
	}
	for _, p := range store.Problems() {
		r.Warn("ConfigMap %s in namespace %s: %s; %s", p.ConfigMap, namespace, p.Message, p.Next)
	}
	in.Catalog = store.Catalog()
	return nil
}

// warnOfUnlabeled names each ConfigMap that looks like a submission, but that neither the webhook nor collect takes for one.
func (r *run) warnOfUnlabeled(ctx context.Context, client *cluster.Client) error {
	selector := fmt.Sprintf("%s notin (%s,%s,%s)", submission.Label, submission.LabelCustom, copyLabel, erasedLabel)
	others, err := client.ConfigMaps(ctx, submission.Namespace, selector)
	if err != nil {
		return err
	}
	const label = submission.Label + "=" + submission.LabelCustom
	for _, configMap := range others {
		if strings.HasPrefix(configMap.Name, copyLabel+".") {
			continue // It is the copy of a custom file that has lost its label.
		}
		_, hasValues := configMap.Data[submission.Key]
		namesApp := configMap.Annotations[submission.AppAnnotation] != ""
		hasSubmissionName := strings.HasPrefix(configMap.Name, "values.")
		if hasValues || namesApp || hasSubmissionName {
			const format = "ConfigMap %s looks like a submission, but lacks the label %s; to submit it: kubectl label configmap %[1]s %[2]s -n %[3]s --overwrite"
			r.Warn(format, configMap.Name, label, submission.Namespace)
		}
	}
	return nil
}
