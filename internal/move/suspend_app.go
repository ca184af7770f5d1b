package move

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxReason limits the characters of a suspension's reason.
const maxReason = 200

// HasSecret reports whether a user's sentence, such as the reason for a change, has a secret.
func HasSecret(detector *secret.Detector, text string) bool {
	return slices.ContainsFunc(detector.ScanText(text), func(hit secret.Hit) bool { return hit.Finding().Severity == finding.Error })
}

// SuspendApp makes Argo CD leave an app alone until ResumeApp. It returns once Argo CD has had time to finish the work
// that it had queued. The name is any of the app's names.
func SuspendApp(ctx context.Context, deps Deps, name string, suspension pause.Suspension) (app.ID, error) {
	if HasSecret(secret.New(), suspension.Reason) {
		return app.ID{}, errors.New("-m seems to hold a secret, which status would print; leave that out of the reason")
	}
	suspension.Reason = phrase.Cut(finding.OneLine(suspension.Reason), maxReason)
	client, id, live, err := deps.findApp(ctx, name)
	if err != nil {
		return id, err
	}
	if live.Deleting() {
		return id, fmt.Errorf("%s is being deleted, which Argo CD would not finish during a suspension", id)
	}
	apps := pause.Apps{Cluster: client, Namespace: deps.Namespace}
	err = apps.Suspend(ctx, live.Name(), suspension)
	if errors.Is(err, pause.ErrForeign) {
		return id, fmt.Errorf("%s: %w; remove it first, in the Application file if that has it", id, err)
	}
	if err != nil || pause.Skipped(live) {
		return id, err
	}

	deps.Progress("waiting for Argo CD to finish queued work", 0, 0)
	if err := cluster.Sleep(ctx, pause.Settle); err != nil {
		return id, err
	}
	live, err = liveapps.Get(ctx, client, deps.Namespace, live.Name())
	if err != nil || live == nil {
		return id, err
	}
	if live.Syncing() {
		deps.Warn("a sync of %s had begun before, and may still change objects", id)
	}
	if _, suspended := pause.SuspensionOf(live); !suspended { // Someone has resumed it in the meantime.
		return id, nil
	}
	return id, apps.Suspend(ctx, live.Name(), suspension) // A queued comparison can have written the old status back.
}

// ResumeRequest is the input of ResumeApp.
type ResumeRequest struct {
	// App is any of the app's names.
	App     string
	RootApp string
	// Timeout limits the wait for the root app.
	Timeout time.Duration
}

// ResumeResult is the output of ResumeApp.
type ResumeResult struct {
	App          app.ID
	WasSuspended bool
	// AwaitedChart is the revision that the app stays paused for, as in an upgrade, or "".
	AwaitedChart string
}

// ResumeApp ends a suspension. An app that reads git first has to get the chart that belongs to its values.
func ResumeApp(ctx context.Context, deps Deps, request ResumeRequest) (ResumeResult, error) {
	client, id, live, err := deps.findApp(ctx, request.App)
	result := ResumeResult{App: id}
	if err != nil {
		return result, err
	}
	_, result.WasSuspended = pause.SuspensionOf(live)
	var next *pause.Mark
	if _, moved := live.InNewForm(); result.WasSuspended && moved && !live.Deleting() {
		push := synced.Push{Cluster: client, Namespace: deps.Namespace, RootApp: request.RootApp}
		if err := synced.AwaitApplied(ctx, push, live.Name(), request.Timeout, deps.Progress); err != nil {
			return result, finding.Errorf("%s stays suspended, as it could sync new values on its old chart: %w; to resume it anyway: %s",
				id, err, finding.Command("kubectl annotate "+cluster.KubectlArguments(deps.Namespace, live.Name()), argocd.SkipReconcile+"-", argocd.Suspended+"-"))
		}
		live, err = client.Application(ctx, deps.Namespace, live.Name())
		if err != nil {
			return result, err
		}
		next = deps.upgradePause(ctx, client, live)
	}
	if next != nil {
		result.AwaitedChart = argocd.ShortRevision(next.Chart.Revision)
	}
	return result, pause.Apps{Cluster: client, Namespace: deps.Namespace}.Resume(ctx, live.Name(), next)
}

// upgradePause returns the pause that a running controller would have given an app, because it is about to push another
// chart. It returns nil if there is none. The controller ends that pause, also if it holds the app back.
func (d Deps) upgradePause(ctx context.Context, client *cluster.Client, live *argocd.Application) *pause.Mark {
	written, found := applied.Of(live)
	if !found || pause.ChartOf(written.Inline).Matches(pause.ChartOf(live)) {
		return nil
	}
	if controller := controllerstatus.Summarize(ctx, client, d.Now()); !controller.Is(controllerstatus.Running) || controller.Suspended {
		return nil
	}
	until := d.Now().Add(pause.Limit).UTC().Truncate(time.Second)
	return &pause.Mark{By: controllerstatus.Name, Chart: pause.ChartOf(written.Inline), Until: until}
}

// findApp returns the live Application of a platform app.
func (d Deps) findApp(ctx context.Context, name string) (*cluster.Client, app.ID, *argocd.Application, error) {
	client, err := d.Cluster()
	if err != nil {
		return nil, app.ID{}, nil, err
	}
	apps, err := d.Applications(ctx, client)
	if err != nil {
		return nil, app.ID{}, nil, err
	}
	known := inventory.PlatformApps(apps)
	id, found, err := inventory.FindApp(name, known)
	if err != nil {
		return nil, id, nil, err
	}
	live, hasApplication := argocd.Find(apps, id.Name())
	if !found || !hasApplication {
		return nil, id, nil, fmt.Errorf("the cluster has no platform app %s%s", name, inventory.NameHint(name, known))
	}
	return client, id, live, nil
}
