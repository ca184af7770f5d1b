package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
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
	// maxListed limits each list of apps in the state, which has to fit a ConfigMap.
	maxListed = 500
	// maxLogged limits how many messages logOnce remembers.
	maxLogged = 5000
)

// reporter remembers what has been reported, so that a round without a change writes and logs nothing.
type reporter struct {
	events map[string]bool

	mu     sync.Mutex // guards logged, which the background work uses too
	logged map[string]bool
}

func (c *controller) logOnce(level slog.Level, message string, attributes ...any) {
	c.reporter.mu.Lock()
	defer c.reporter.mu.Unlock()
	key := fmt.Sprint(message, attributes)
	if c.reporter.logged == nil || len(c.reporter.logged) > maxLogged {
		c.reporter.logged = map[string]bool{}
	}
	if !c.reporter.logged[key] {
		c.reporter.logged[key] = true
		c.Log.Log(context.Background(), level, message, attributes...)
	}
}

func (r *round) logCommit(written move.Written, message string) {
	subject, _, _ := strings.Cut(message, "\n")
	switch {
	case written.Status == move.Planned && r.DryRun:
		r.logOnce(slog.LevelInfo, "would commit", "subject", subject, "files", written.Files, "message", message)
	case written.Commit != "" && written.Pushed != nil:
		r.Log.Info("pushed", "commit", written.Commit, "subject", subject, "files", written.Files)
	}
}

// describe returns a finding's cause and fix on one line.
func describe(f finding.Finding) string {
	cause := phrase.Join(": ", cmp.Or(f.App, f.File), f.Path, f.Message)
	return finding.OneLine(phrase.Join("; ", phrase.Cut(cause, maxText), phrase.Cut(f.Next.String(), maxText))) + " (" + f.Rule + ")"
}

// report publishes a round's result as metrics, Events and state. It returns the round's error joined with its own.
func (r *round) report(ctx context.Context, failed error) error {
	if r.planned {
		r.metrics.blocked.Set(float64(len(r.held)))
		r.metrics.conflicts.Set(float64(len(r.conflicts())))
		r.reportAbandoned()
		r.reportApps(ctx)
	}
	a := &r.progress
	a.mu.Lock()
	defer a.mu.Unlock()
	a.targets = r.targets(ctx)
	a.contains = map[string]bool{}
	a.judge = synced.Judge{Repo: r.clone}
	apps, version := r.watch.apps()
	a.lags = r.measure(ctx, apps)
	a.seen = version
	if !r.DryRun {
		err := r.updateState(ctx, func(s *controllerstatus.State) {
			s.Behind = a.lags
			r.summarize(ctx, s, failed)
		})
		failed = errors.Join(failed, err)
	}
	if failed == nil {
		r.metrics.lastSuccess.Set(float64(r.Now().UnixMilli()) / 1000)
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
		case f.Rule == overridestate.RuleConflict:
			reason = "OverrideConflict"
		case f.Rule == ruleNotMoved:
			reason = "NotMoved"
		case isAboutAbandoned(f):
			reason = "Abandoned"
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
func (c *controller) event(ctx context.Context, name, kind, reason, message string) {
	a := c.watch.observed(name)
	if a == nil || c.DryRun {
		return
	}
	now := metav1.NewTime(c.Now())
	err := c.api.Create(ctx, &corev1.Event{
		Namespace: argocd.Namespace, GenerateName: name + "-",
		InvolvedObject: corev1.ObjectReference{
			APIVersion: "argoproj.io/v1alpha1", Kind: "Application", Namespace: argocd.Namespace, Name: name, UID: types.UID(a.UID()),
		},
		Type: kind, Reason: reason, Message: message, Source: corev1.EventSource{Component: controllerstatus.Name},
		FirstTimestamp: now, LastTimestamp: now, Count: 1,
	})
	if err != nil {
		c.logOnce(slog.LevelWarn, "cannot create an Event", "error", err.Error())
	}
}

// summarize writes a round's result into the state.
func (r *round) summarize(ctx context.Context, s *controllerstatus.State, failed error) {
	s.Version = r.Version
	s.Idle = r.suspended
	s.Error = ""
	switch {
	case failed != nil:
		s.Reason = r.reason
		s.Error = phrase.Cut(finding.OneLine(failed.Error()), 3*maxText)
	case r.suspended:
		s.Reason = controllerstatus.Suspended
	default:
		s.Reason = controllerstatus.Succeeded
	}
	if r.planned {
		s.Held = forState(r.held)
		s.Conflicts = forState(r.conflicts())
	}
	// Read the commit from git: the process that pushed it may have been killed before saving the state.
	last, _ := r.clone.LastChange(ctx, layout.ValuesDir, layout.ApplicationsDir) // It is zero without a clone.
	isUnreported := last.Author == controllerstatus.Name && last.ID != s.Commit
	isPushed := failed == nil || last.ID == r.head.Load()
	if isUnreported && isPushed {
		s.Commit = last.ID
		s.Subject = last.Subject
		s.CommitTime = last.Time.UTC()
		r.event(ctx, r.RootApp, corev1.EventTypeNormal, "Committed", fmt.Sprintf("%.10s %s", last.ID, last.Subject))
	}
}

// forState cuts findings to the size that the state has room for.
func forState(findings []finding.Finding) []finding.Finding {
	findings = findings[:min(len(findings), maxListed)]
	for i := range findings {
		f := &findings[i]
		f.Path = phrase.Cut(f.Path, maxText)
		f.Message = phrase.Cut(f.Message, maxText)
		f.Next = f.Next.Reworded(phrase.Cut(f.Next.String(), maxText))
	}
	return findings
}

func (r *round) conflicts() []finding.Finding {
	return slices.DeleteFunc(slices.Clone(r.notes), func(f finding.Finding) bool { return f.Rule != overridestate.RuleConflict })
}

// updateState edits the state in the cluster. It writes nothing if the edit changes nothing.
func (c *controller) updateState(ctx context.Context, edit func(*controllerstatus.State)) error {
	c.stateMu.Lock()
	defer c.stateMu.Unlock()
	s, err := controllerstatus.Load(ctx, c.cluster, c.Namespace)
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return fmt.Errorf("read the state: %w", err)
	}
	before := s.ConfigMap(c.Namespace)
	edit(&s)
	after := s.ConfigMap(c.Namespace)
	if maps.Equal(before.Data, after.Data) {
		return nil
	}
	if _, _, err := c.cluster.ApplyConfigMap(ctx, after, cluster.WriteOptions{Manager: controllerstatus.Name}); err != nil {
		return fmt.Errorf("save the state: %w", err)
	}
	return nil
}
