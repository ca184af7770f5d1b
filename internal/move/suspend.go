package move

import (
	"context"
	"errors"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// SuspendResult is the output of SuspendController.
type SuspendResult struct {
	Namespace string // the controller's, or "" if none is installed
	Released  int    // the apps that were still paused after the wait
}

// SuspendController suspends apl-controller, and releases all paused apps, also if no controller is installed. It first
// gives a running controller until the timeout to end its round, and to release the apps as they get their chart.
func SuspendController(ctx context.Context, deps Deps, timeout time.Duration) (SuspendResult, error) {
	client, controller, err := deps.findController(ctx)
	if err != nil {
		return SuspendResult{}, err
	}
	if !controller.Is(controllerstatus.Absent) {
		if err := controllerstatus.Suspend(ctx, client, controller.Namespace, true); err != nil {
			return SuspendResult{}, err
		}
	}
	var paused []string
	idle := !controller.Is(controllerstatus.Running)
	_, err = cluster.Wait(ctx, timeout, func() (bool, error) {
		deps.Progress("waiting for apl-controller", 0, 0)
		if controller.Is(controllerstatus.Running) {
			saved, err := controllerstatus.Load(ctx, client, controller.Namespace)
			if err != nil {
				return false, err
			}
			idle = saved.Idle
		}
		apps, err := client.Applications(ctx, cluster.ListOptions{Namespace: argocd.Namespace})
		paused = pause.Marked(apps)
		return idle && len(paused) == 0 || !controller.Is(controllerstatus.Running), err
	})
	if err != nil {
		return SuspendResult{}, err
	}
	released, err := pause.Apps{Cluster: client, Namespace: argocd.Namespace}.Release(ctx, paused, nil)
	if err == nil && !idle {
		err = finding.Errorf("apl-controller has not confirmed the suspension after %s, and may still commit; check that it is as new as this plugin: %s",
			timeout, finding.Command("kubectl logs", "deployment/"+controllerstatus.Name, "-n", controller.Namespace))
	}
	return SuspendResult{Namespace: controller.Namespace, Released: len(released)}, err
}

// ResumeController resumes apl-controller, and returns its namespace.
func ResumeController(ctx context.Context, deps Deps) (namespace string, err error) {
	client, controller, err := deps.findController(ctx)
	if err != nil {
		return "", err
	}
	if controller.Is(controllerstatus.Absent) {
		return "", errors.New("no apl-controller is installed; check --context")
	}
	return controller.Namespace, controllerstatus.Suspend(ctx, client, controller.Namespace, false)
}

// findController fails unless the controller is found, or known to be absent.
func (d Deps) findController(ctx context.Context) (*cluster.Client, *controllerstatus.Summary, error) {
	client, err := d.Cluster()
	if err != nil {
		return nil, nil, err
	}
	controller := controllerstatus.Summarize(ctx, client, d.Now())
	if controller.Unknown != "" {
		return nil, nil, errors.New("find apl-controller: " + controller.Unknown)
	}
	return client, controller, nil
}
