package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// The rules of reconcile's findings about apps that it skips.
const (
	ruleNotMoved  = "app-not-in-git"
	ruleOtherRepo = "chart-repo-differs"
)

const (
	// maxText limits a message in an Event or in the state; an Event takes 1,024 bytes.
	maxText = 300
	// maxHeld keeps the state within the size of a ConfigMap.
	maxHeld = 500
	// maxLogged limits how many messages logOnce remembers.
	maxLogged = 5000
)

// reporter remembers what has been reported, so that a round without a change writes and logs nothing.
type reporter struct {
	events map[string]bool
	logged map[string]bool
}

func (c *controller) logOnce(level slog.Level, message string, attributes ...any) {
	key := fmt.Sprint(message, attributes)
	if c.reporter.logged == nil || len(c.reporter.logged) > maxLogged {
		c.reporter.logged = map[string]bool{}
	}
	if !c.reporter.logged[key] {
		c.reporter.logged[key] = true
		c.Log.Log(context.Background(), level, message, attributes...)
	}
}

func (r *round) logCommit(written workflow.Written, message string) {
	subject, _, _ := strings.Cut(message, "\n")
	switch {
	case written.Status == workflow.Planned && r.DryRun:
		r.logOnce(slog.LevelInfo, "would commit", "subject", subject, "files", written.Files, "message", message)
	case written.Commit != "" && written.Pushed != nil:
		r.Log.Info("pushed", "commit", written.Commit, "subject", subject, "files", written.Files)
	}
}

// describe returns a finding's cause and fix on one line.
func describe(f finding.Finding) string {
	cause := phrase.Join(": ", f.App, f.Path, f.Message)
	return finding.OneLine(phrase.Join("; ", phrase.Cut(cause, maxText), phrase.Cut(f.Next, maxText))) + " (" + f.Rule + ")"
}

// report publishes a round's result as metrics, Events and state. It returns the round's error joined with its own.
func (r *round) report(ctx context.Context, failed error) error {
	if r.planned {
		r.metrics.behind.Set(float64(r.behind))
		r.metrics.blocked.Set(float64(len(r.held)))
		r.reportApps(ctx)
	}
	if failed == nil {
		r.metrics.lastSuccess.Set(float64(r.Now().UnixMilli()) / 1000)
	}
	if r.DryRun {
		return failed
	}
	if err := r.saveState(ctx, failed); err != nil {
		return errors.Join(failed, fmt.Errorf("save the state: %w", err))
	}
	return failed
}

// reportApps makes an Event for each finding that the previous round did not have.
func (r *round) reportApps(ctx context.Context) {
	current := map[string]bool{}
	for i, f := range slices.Concat(r.held, r.notes) {
		reason := "Warning"
		switch {
		case i < len(r.held):
			reason = "Held"
		case f.Rule == ruleNotMoved:
			reason = "NotMoved"
		case f.Severity == finding.Info:
			continue
		}
		id, _ := app.Parse(f.App) // an invalid ID matches no Application, so it gets no Event
		message := describe(f)
		current[message] = true
		if !r.reporter.events[message] {
			r.Log.WarnContext(ctx, message, "reason", reason)
			r.event(ctx, id.Name(), corev1.EventTypeWarning, reason, message)
		}
	}
	r.reporter.events = current
}

// event creates an Event on an Application. Events are best effort, so an error is only logged.
func (r *round) event(ctx context.Context, name, kind, reason, message string) {
	a := r.watch.observed(name)
	if a == nil || r.DryRun {
		return
	}
	now := metav1.NewTime(r.Now())
	err := r.api.Create(ctx, &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Namespace: argocd.Namespace, GenerateName: name + "-"},
		InvolvedObject: corev1.ObjectReference{
			APIVersion: "argoproj.io/v1alpha1", Kind: "Application", Namespace: argocd.Namespace, Name: name, UID: types.UID(a.UID()),
		},
		Type: kind, Reason: reason, Message: message, Source: corev1.EventSource{Component: state.Name},
		FirstTimestamp: now, LastTimestamp: now, Count: 1,
	})
	if err != nil {
		r.logOnce(slog.LevelWarn, "cannot create an Event", "error", err.Error())
	}
}

// saveState writes the state if it has changed.
func (r *round) saveState(ctx context.Context, failed error) error {
	saved, err := state.Load(ctx, r.cluster, r.Namespace)
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return err
	}
	next := saved
	next.Version = r.Version
	next.Error = ""
	if failed != nil {
		next.Error = phrase.Cut(finding.OneLine(failed.Error()), 3*maxText)
	}
	if r.planned {
		next.Held = r.held[:min(len(r.held), maxHeld)]
		for i := range next.Held {
			f := &next.Held[i]
			f.Path = phrase.Cut(f.Path, maxText)
			f.Message = phrase.Cut(f.Message, maxText)
			f.Next = phrase.Cut(f.Next, maxText)
		}
	}
	// Read the commit from git: the process that pushed it may have been killed before saving the state.
	last, _ := r.clone.LastChange(ctx, layout.ValuesDir, layout.ApplicationsDir) // zero without a clone
	if last.Author == state.Name && last.ID != next.Commit && (failed == nil || last.ID == r.head.Load()) {
		next.Commit = last.ID
		next.Subject = last.Subject
		next.CommitTime = last.Time.UTC()
		r.event(ctx, r.RootApp, corev1.EventTypeNormal, "Committed", fmt.Sprintf("%.10s %s", last.ID, last.Subject))
	}
	object := next.ConfigMap(r.Namespace)
	if err == nil && maps.Equal(object.Data, saved.ConfigMap(r.Namespace).Data) {
		return nil
	}
	_, _, err = r.cluster.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: state.Name})
	return err
}
