package move

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/rootapp"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/steps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/takeover"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// timeBeforePush limits the takeover before a push. What it leaves is done after the push.
const timeBeforePush = time.Minute

// keptFields finds the removed fields that Helm keeps in one cluster, and has Argo CD take them over.
type keptFields struct {
	*run
	client  *cluster.Client
	checker *livefields.Checker
	argoCD  argoversion.Version
	judge   synced.Judge
	// controller is nil unless takeovers are started.
	controller *controllerstatus.Summary
}

func (r *run) newKeptFields(ctx context.Context, client *cluster.Client) (*keptFields, error) {
	checker, err := livefields.NewChecker(ctx, client, r.Namespace)
	if err != nil {
		return nil, err
	}
	version, err := facts.ReadArgoVersion(ctx, client, r.Namespace)
	if err != nil {
		return nil, err
	}
	argoCD := facts.Cluster{ArgoCD: version}.ArgoVersion()
	return &keptFields{run: r, client: client, checker: checker, argoCD: argoCD, judge: synced.Judge{Repo: r.repo}}, nil
}

// takeOverBeforePush takes the objects over while they are still as they were. Argo CD then applies the removal by itself,
// in one sync with the rest of the commit. A failure is no obstacle to the push, and the wait reports it.
func (r *run) takeOverBeforePush(ctx context.Context, removals map[string]takeover.Removals) {
	if !r.write.Wait || r.write.DryRun || len(removals) == 0 {
		return
	}
	if client, err := r.Cluster(); err == nil {
		_, _ = r.takeOver(ctx, client, removals, min(r.write.Timeout, timeBeforePush))
	}
}

// takeOver has Argo CD take over the objects in which Helm keeps a removed field, and waits for that. The removals are by the
// names of Applications. If fields remain, it returns a text with their names and a command that removes them.
func (r *run) takeOver(ctx context.Context, client *cluster.Client, removals map[string]takeover.Removals, timeout time.Duration) (string, error) {
	if len(removals) == 0 {
		return "", nil
	}
	k, err := r.newKeptFields(ctx, client)
	if err != nil {
		return "", err
	}
	k.controller = controllerstatus.Summarize(ctx, client, r.Now())
	deadline := r.Now().Add(timeout)
	var remaining []string
	for _, name := range slices.Sorted(maps.Keys(removals)) {
		a := &appTakeover{keptFields: k, name: name, removals: removals[name]}
		if _, err := steps.Wait(ctx, deadline.Sub(r.Now()), func() (bool, error) { return a.step(ctx) }); err != nil {
			return "", err
		}
		if len(a.kept) > 0 {
			cause, command := a.current.Explain(ctx, a.kept)
			remaining = append(remaining, cause+"; run "+command)
		}
	}
	return strings.Join(remaining, "\n"), nil
}

// appTakeover is the state of the wait for one app.
type appTakeover struct {
	*keptFields
	name     string
	removals takeover.Removals

	// These two are as the last step has read them.
	current takeover.Takeover
	kept    []livefields.Kept

	hasStarted bool
}

// step reads the app and its objects, and starts at most one sync in all. It reports whether there is nothing to wait for.
func (a *appTakeover) step(ctx context.Context) (bool, error) {
	application, err := liveapps.Get(ctx, a.client, a.Namespace, a.name)
	if err != nil || application == nil {
		return true, err
	}
	id, _ := application.ID() // A moved app has one.
	_, isHeld := a.controller.Holds(id.String())
	a.current = takeover.Takeover{Removals: a.removals, Application: application, ArgoCD: a.argoCD, IsHeld: isHeld}
	kept, unread, err := a.checker.KeptByHelm(ctx, application, a.removals.Objects)
	if err != nil {
		return true, err
	}
	a.kept = kept
	needed := a.current
	needed.Removals = a.removals.Only(a.neededObjects(unread))
	isNeeded := len(needed.Objects) > 0 && needed.Obstacle() == ""
	switch {
	case application.Syncing() && (isNeeded || a.hasStarted): // The sync has to end first.
	case !isNeeded, a.hasStarted, !needed.IsReady(ctx, &a.judge):
		return a.current.Close(ctx, a.client)
	default:
		a.hasStarted, err = needed.Start(ctx, a.client)
	}
	a.Progress(rootapp.Waiting+a.name+": takes over the fields that Helm has installed", 0, 0)
	return false, err
}

// neededObjects returns the objects with kept fields, and those that cannot be read and were not taken over yet.
func (a *appTakeover) neededObjects(unread []livefields.Unread) (ids []manifest.ID) {
	for _, k := range a.kept {
		ids = append(ids, k.Object)
	}
	pending := a.current.Pending()
	for _, u := range unread {
		if slices.Contains(pending, u.Object) {
			ids = append(ids, u.Object)
		}
	}
	return ids
}

// awaitTakeover ends a wait, whose error so far is waited, with a takeover. It returns the wait's error.
func (r *run) awaitTakeover(ctx context.Context, client *cluster.Client, awaited Awaited, waited error, timeLeft time.Duration) error {
	if waited != nil && !hasEnded(waited) {
		return waited
	}
	remaining, err := r.takeOver(ctx, client, awaited.Removals, timeLeft)
	switch {
	case waited != nil && (remaining == "" || awaited.WarnsOfKeptFields):
		return waited
	case waited != nil:
		return keptError{fmt.Errorf("%w; %s", waited, remaining)}
	case errors.Is(err, cluster.ErrForbidden):
		r.Warn("removed fields may still be in the cluster: %v", err)
	case err != nil:
		return fmt.Errorf("take over the fields that Helm has installed: %w", err)
	case remaining != "" && awaited.WarnsOfKeptFields:
		r.Warn("%s", remaining)
	case remaining != "":
		return keptError{errors.New(remaining)}
	}
	return nil
}

// keptError ends a wait with the names of kept fields, and a command that removes them.
type keptError struct{ error }

func (e keptError) Unwrap() error { return e.error }

// NamesKeptFields reports whether the error of a wait ends with a command that removes some fields.
func NamesKeptFields(err error) bool { return errors.As(err, &keptError{}) }
