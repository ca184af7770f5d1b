package remove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

var (
	// ErrStuck means that the Application still exists after the timeout. Plan.Left lists its remaining resources.
	ErrStuck = errors.New("still not deleted")
	// ErrAnew means that the Application was recreated during the removal.
	ErrAnew = errors.New("the Application was recreated")
)

// maxChecked limits how many resources findRemaining reads.
const maxChecked = 200

// wait polls until the Application is gone or the timeout expires.
func (p *Plan) wait(ctx context.Context, timeout time.Duration, onStep func(Step)) error {
	gone, err := cluster.Wait(ctx, timeout, func() (bool, error) {
		live, err := liveapps.Get(ctx, p.in.Cluster, p.in.Namespace, p.name)
		switch {
		case err != nil:
			return false, fmt.Errorf("wait until %s is gone: %w; rerun to keep waiting", p.App, err)
		case live != nil && live.UID() != p.live.UID():
			return false, p.recreatedError(live)
		}
		p.live = cmp.Or(live, p.live)
		return live == nil, nil
	})
	switch {
	case gone:
		p.markDone(Wait, onStep)
		return p.warnRemaining(ctx)
	case err != nil, timeout == 0:
		return err
	}
	return cmp.Or(p.explainTimeout(ctx, p.live), fmt.Errorf("remove %s: %w after %s; rerun to keep waiting", p.App, ErrStuck, timeout))
}

// recreatedError returns an error that wraps ErrAnew and names the new Application's field managers.
func (p *Plan) recreatedError(live *argocd.Application) error {
	var by []string
	for _, m := range live.FieldManagers("spec") {
		by = append(by, m.Name)
	}
	return fmt.Errorf("remove %s: deleted, but %w: %s", p.App, ErrAnew, strings.Join(by, ", "))
}

// warnRemaining warns about resources that outlived the Application. They may be protected, held by a finalizer, or
// shared with another Application.
func (p *Plan) warnRemaining(ctx context.Context) error {
	if p.options.Orphan {
		return nil
	}
	if err := p.findRemaining(ctx, p.live.Resources()); err != nil {
		return fmt.Errorf("deleted, but cannot check for remaining resources: %w", err)
	}
	if len(p.Left) > 0 {
		p.add(finding.Warning, RuleLeft, "some resources remain",
			"wait for terminating resources; delete the others if unwanted")
	}
	return nil
}

// findRemaining adds the resources that still exist to p.Left.
func (p *Plan) findRemaining(ctx context.Context, resources []argocd.Resource) error {
	if p.live.Remote() {
		p.add(finding.Warning, RuleUnseen, "resources not checked: the app deploys to another cluster", "")
		return nil
	}
	unchecked, more := 0, len(resources)-maxChecked
	for _, r := range resources[:min(len(resources), maxChecked)] {
		object, err := p.in.Cluster.Live(ctx, objectStub(r))
		switch {
		case errors.Is(err, cluster.ErrNotFound), errors.Is(err, cluster.ErrUnserved):
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			unchecked++
		default:
			p.Left = append(p.Left, Resource{Kind: kindName(r.ObjectRef), Namespace: r.Namespace, Name: r.Name, Note: remainingReason(object)})
		}
	}
	if unchecked += max(more, 0); unchecked > 0 {
		p.add(finding.Warning, RuleUnseen, fmt.Sprintf("cannot check %d of its resources: unreadable or too many", unchecked),
			"")
	}
	return nil
}

// explainTimeout adds a warning that names what blocks the deletion.
func (p *Plan) explainTimeout(ctx context.Context, live *argocd.Application) error {
	if err := p.findRemaining(ctx, live.Resources()); err != nil {
		return err
	}
	projects, err := p.in.Cluster.Projects(ctx, p.in.Namespace)
	if err != nil {
		return err
	}
	switch held := strings.Join(live.Finalizers(), ", "); {
	case projectMissing(projects, live.Project()):
		p.add(finding.Warning, RuleStuck, "AppProject "+live.Project()+" not found, so the deletion hangs",
			"recreate it to let Argo CD continue")
	case !live.Deleting():
		p.add(finding.Warning, RuleStuck, "the Application is no longer marked for deletion", "run it again")
	case len(p.Left) > 0:
		p.add(finding.Warning, RuleStuck, fmt.Sprintf("finalizers (%s) are waiting for the remaining resources", held),
			"check those resources and the argocd-application-controller log")
	default:
		p.add(finding.Warning, RuleStuck, "finalizers ("+held+") block the deletion, but no resources remain",
			"check that argocd-application-controller is running, and read its log")
	}
	return nil
}

// objectStub returns the apiVersion, kind and name of a status entry, in the form that Cluster.Live takes.
func objectStub(r argocd.Resource) map[string]any {
	version := r.Version
	if r.Group != "" {
		version = r.Group + "/" + r.Version
	}
	metadata := map[string]any{"name": r.Name}
	if r.Namespace != "" {
		metadata["namespace"] = r.Namespace
	}
	return map[string]any{"apiVersion": version, "kind": r.Kind, "metadata": metadata}
}

// remainingReason returns why an object still exists, judging by its metadata.
func remainingReason(object map[string]any) string {
	metadata, _ := object["metadata"].(map[string]any)
	annotations, _ := metadata["annotations"].(map[string]any)
	options, _ := annotations[argocd.SyncOptionsAnnotation].(string)
	switch {
	case metadata["deletionTimestamp"] != nil:
	case object["kind"] == artifact.CRDKind().Kind:
		return "kept: Argo CD does not delete CRDs"
	case strings.Contains(options, "Delete=false"):
		return "kept by its sync option Delete=false"
	case annotations["helm.sh/resource-policy"] == "keep":
		return "kept by its annotation helm.sh/resource-policy"
	default:
		return "not marked for deletion"
	}
	var names []string
	list, _ := metadata["finalizers"].([]any)
	for _, f := range list {
		names = append(names, fmt.Sprint(f))
	}
	if len(names) == 0 {
		return "terminating"
	}
	return "held by finalizers " + strings.Join(names, ", ")
}
