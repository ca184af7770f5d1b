// Package run creates an Operation, copies the logs of its pods, and returns its exit code.
package run

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	poll        = 500 * time.Millisecond
	requestTime = 30 * time.Second
)

// Runner runs one Operation.
type Runner struct {
	Client         kubernetes.Interface
	Now            func() time.Time
	Log            io.Writer         // receives the pods' logs
	Say            func(text string) // progress and warnings
	StartTimeout   time.Duration     // how long to wait for a Job's pod to run, or a Workflow to be created
	RequestTimeout time.Duration     // for each request except the log stream; 0 means 30 seconds

	operation *ops.Operation
	followed  map[string]*position // by pod
	printed   map[string]bool      // the warnings and reasons for waiting that have already been printed
	exitCode  int
	waiting   string
}

func (r *Runner) request(ctx context.Context, verb, name string, body []byte, dryRun bool) error {
	request := r.Client.Discovery().RESTClient().Verb(verb).Timeout(cmp.Or(r.RequestTimeout, requestTime)).
		AbsPath("apis", ops.APIVersion, "namespaces", r.operation.Namespace, "operations", name)
	if body != nil {
		request.SetHeader("Content-Type", "application/json").Body(body)
	}
	if dryRun {
		request.Param("dryRun", metav1.DryRunAll)
	}
	answer := request.Do(ctx)
	if err := answer.Error(); err != nil || verb == "DELETE" {
		return err
	}
	data, _ := answer.Raw() // the error is checked above
	r.operation.Status = ops.Status{}
	return json.Unmarshal(data, r.operation)
}

// Create creates the Operation. The Runner keeps o and updates it in later calls. Cancelling ctx does not abort the
// request, because the Operation could then run without the user learning its name.
func (r *Runner) Create(ctx context.Context, o *ops.Operation, dryRun bool) error {
	r.operation, r.followed, r.printed = o, map[string]*position{}, map[string]bool{}
	err := r.request(context.WithoutCancel(ctx), "POST", "", []byte(phrase.JSON(o)), dryRun)
	if apierrors.IsNotFound(err) {
		return finding.Errorf("%w; check -n, and that %s is applied", err, finding.Command("kubectl apl webhook manifests --instances"))
	}
	if errors.Is(err, context.DeadlineExceeded) && !dryRun {
		return finding.Errorf("%w; it may have been created: %s", err, finding.Command("kubectl get operations -n", o.Namespace))
	}
	return err
}

// Follow waits for the Operation to finish. It returns 0 on success, and otherwise the exit code of the last failed
// pod, or 1. If ctx is cancelled, the service account is missing or nothing starts in time, it deletes the Operation,
// which stops it.
func (r *Runner) Follow(ctx context.Context) (exitCode int, err error) {
	o, late := r.operation, time.After(r.StartTimeout)
	for {
		err := r.request(ctx, "GET", o.Name, nil, false)
		if err == nil {
			err = r.copyLogs(ctx)
		}
		switch {
		case ctx.Err() != nil:
			return 0, r.stop(ctx, "interrupted")
		case apierrors.IsNotFound(err):
			return 0, fmt.Errorf("operation %s was deleted", o.Name)
		case err != nil:
			return 0, finding.Errorf("%w; it may still be running: %s", err, finding.Command("kubectl get operation", o.Name, "-n", o.Namespace))
		case o.Status.Phase == ops.Succeeded:
			return 0, nil
		case o.Finished():
			return cmp.Or(r.exitCode, 1), nil
		}
		if c := meta.FindStatusCondition(o.Status.Conditions, "Blocked"); c != nil && c.Status == metav1.ConditionTrue {
			if c.Reason == instances.NoServiceAccount {
				return 0, r.stop(ctx, finding.Prose(c.Message))
			}
			r.waitsFor(c.Message)
		}
		select {
		case <-late:
			if len(r.followed) == 0 && (o.Spec.Type != ops.Runbook || o.Status.StartedAt == nil) { // a Workflow may be suspended
				why := cmp.Or(finding.Prose(r.waiting), "see "+finding.Command("kubectl get events -n", o.Namespace))
				return 0, r.stop(ctx, finding.Advicef("nothing started within %s (%s)", r.StartTimeout, why))
			}
		case <-ctx.Done():
		case <-time.After(poll):
		}
	}
}

func (r *Runner) stop(ctx context.Context, why finding.Advice) error {
	name := r.operation.Name
	if err := r.request(context.WithoutCancel(ctx), "DELETE", name, nil, false); err != nil && !apierrors.IsNotFound(err) {
		return finding.Errorf("%s, but operation %s could not be stopped: %w", why, name, err)
	}
	return finding.Errorf("%s; deleted operation %s, which stops it", why, name)
}

func (r *Runner) waitsFor(reason string) {
	r.waiting = reason
	r.sayOnce("waiting: " + reason)
}

func (r *Runner) sayOnce(text string) {
	if !r.printed[text] {
		r.printed[text] = true
		r.Say(text)
	}
}

// copyLogs copies the logs of the pods that have started, oldest pod first, and each to its end before the next.
func (r *Runner) copyLogs(ctx context.Context) error {
	ref := r.operation.Status.LogsRef
	if ref == nil {
		return nil
	}
	label := map[string]string{"Job": batchv1.JobNameLabel, "Workflow": "workflows.argoproj.io/workflow"}[ref.Kind]
	bounded, cancel := context.WithTimeout(ctx, cmp.Or(r.RequestTimeout, requestTime))
	defer cancel()
	list, err := r.Client.CoreV1().Pods(ref.Namespace).List(bounded, metav1.ListOptions{LabelSelector: label + "=" + ref.Name})
	if err != nil {
		return err
	}
	slices.SortStableFunc(list.Items, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, pod := range list.Items {
		switch state := instances.CommandState(&pod); {
		case state.Terminated != nil:
			r.exitCode = cmp.Or(int(state.Terminated.ExitCode), r.exitCode)
			r.followPod(ctx, &pod, false)
		case state.Running != nil:
			// A stream can end early, so the log is read once more after the command has ended.
			if done := r.followPod(ctx, &pod, pod.Status.Phase != corev1.PodFailed); !done && !r.operation.Finished() {
				return nil
			}
		case state.Waiting != nil:
			r.waitsFor(cmp.Or(instances.PodProblem(&pod), state.Waiting.Reason))
		default:
			r.waitsFor(cmp.Or(instances.PodProblem(&pod), "its pod is pending"))
		}
	}
	return nil
}

// followPod copies a pod's log until its stream ends, and reports whether there is no more to read.
func (r *Runner) followPod(ctx context.Context, pod *corev1.Pod, running bool) bool {
	at := cmp.Or(r.followed[pod.Name], &position{})
	if r.followed[pod.Name] = at; at.done {
		return true
	}
	err := r.copyLog(ctx, pod, at, running)
	for running && errors.Is(err, errQuiet) {
		err = r.copyLog(ctx, pod, at, running)
	}
	if err != nil && ctx.Err() == nil {
		r.warn(pod, err.Error())
	}
	at.done = !running || apierrors.IsForbidden(err)
	return at.done
}
