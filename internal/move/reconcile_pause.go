package move

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// pausedByReconcile names kubectl apl reconcile in the mark of a pause.
	pausedByReconcile = "kubectl apl reconcile"
	// releaseTime limits the release of apps, which goes on after an interrupt.
	releaseTime = 30 * time.Second
	mixedSync   = "may sync new values on the old chart"
)

// pushPauser keeps apps paused from a person's push until the root app has given them their new chart. Its failures are
// warnings: a push needs no rights in the cluster.
type pushPauser struct {
	*run
	rootApp string
	client  *cluster.Client
	base    string // the remote's head, as far as the clone knows; "" if it does not
	paused  []string
}

// newPushPauser returns nil unless a person's run pushes, and works with a cluster. A run whose inputs are files does so
// only with --wait, because the current context may be another cluster.
func (r *run) newPushPauser(ctx context.Context, request ReconcileRequest) *pushPauser {
	usesCluster := request.Wait || r.Snapshot == nil && r.Helmfile == nil
	if !request.Push || request.DryRun || request.History != nil || !usesCluster {
		return nil
	}
	client, err := r.Cluster()
	if err != nil {
		return nil
	}
	base, _, _ := r.repo.Tracked(ctx) // Without it, all values count as changed.
	return &pushPauser{run: r, rootApp: request.RootApp, client: client, base: base}
}

func (p *pushPauser) apps() pause.Apps { return pause.Apps{Cluster: p.client, Namespace: p.Namespace} }

func (p *pushPauser) list(ctx context.Context) ([]*argocd.Application, error) {
	return p.client.Applications(ctx, cluster.ListOptions{Namespace: p.Namespace})
}

func (p *pushPauser) limit() time.Duration { return min(p.write.Timeout, pause.Limit) }

// push implements Deps.Push.
func (p *pushPauser) push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error) {
	if err := p.pauseFor(ctx, commit); err != nil && ctx.Err() == nil {
		p.Warn("apps %s: %v", mixedSync, err)
	}
	if len(p.paused) > 0 {
		_ = cluster.Sleep(ctx, pause.Settle) // The push reports an interrupt.
	}
	return p.repo.Push(ctx, commit, inputs)
}

func (p *pushPauser) pauseFor(ctx context.Context, commit string) error {
	if commit == "" {
		commit = p.branch.Head
	}
	live, err := p.list(ctx)
	if err != nil {
		return err
	}
	marks := map[string]pause.Mark{}
	for _, a := range live {
		if chart, needed := pause.Needed(ctx, p.repo, p.base, commit, a); needed {
			marks[a.Name()] = pause.Mark{By: pausedByReconcile, Chart: chart, Until: p.Now().Add(pause.Settle + p.limit())}
		}
	}
	if len(marks) == 0 {
		return nil
	}
	if root, found := argocd.Find(live, p.rootApp); !found || !root.Automated() || root.Reported().Sync == "" {
		return errors.New("a pause would not end, because the root app " + p.rootApp + " is missing or does not sync by itself")
	}
	// A write that fails may have taken effect, so all of them count.
	p.paused = slices.Sorted(maps.Keys(marks))
	p.Progress("pausing apps", 0, 0)
	_, err = p.apps().Pause(ctx, marks)
	if errors.Is(err, cluster.ErrForbidden) {
		p.paused = nil
	}
	return err
}

// finish releases the apps that this run has paused, and those that an earlier run or a stopped controller has left. It
// waits for the root app if that is about to give one its chart. pushed is nil if nothing was pushed. p may be nil.
func (p *pushPauser) finish(ctx context.Context, pushed *gitrepo.Pushed) {
	if p == nil {
		return
	}
	waiting, stale := p.sortPauses(ctx, pushed)
	p.release(ctx, stale, nil)
	if len(waiting) == 0 {
		return
	}
	limited, cancel := context.WithTimeout(ctx, p.limit())
	defer cancel()
	push := synced.Push{Cluster: p.client, Repo: p.repo, Namespace: p.Namespace, RootApp: p.rootApp, Commit: pushed.Commit}
	_ = synced.AwaitRoot(limited, push, p.limit(), p.Progress) // Only the apps' charts tell whether it has worked.
	total := len(waiting)
	hasChart := func(a *argocd.Application, mark pause.Mark) bool { return mark.Ended(a) }
	_, _ = cluster.Wait(limited, p.limit(), func() (bool, error) { // The apps are released below, whatever has ended the wait.
		p.Progress("waiting for the root app to give paused apps their chart", total-len(waiting), total)
		p.release(ctx, waiting, hasChart)
		if live, err := p.list(limited); err == nil {
			marked := pause.Marked(live)
			waiting = slices.DeleteFunc(waiting, func(name string) bool { return !slices.Contains(marked, name) })
		}
		return len(waiting) == 0, nil
	})
	if early := p.release(ctx, waiting, nil); len(early) > 0 {
		p.Warn("%s %s: the root app %s has not applied their files yet; see %s",
			phrase.List(early, 3), mixedSync, p.rootApp, finding.Command("kubectl apl status"))
	}
}

// sortPauses splits the paused apps into those for which git has the awaited chart, and those that wait in vain. It leaves
// a running controller's pauses to that controller.
func (p *pushPauser) sortPauses(ctx context.Context, pushed *gitrepo.Pushed) (waiting, stale []string) {
	live, err := p.list(ctx)
	if err != nil {
		return nil, p.paused
	}
	if len(pause.Marked(live)) == 0 {
		return nil, nil
	}
	controllerRuns := controllerstatus.Summarize(ctx, p.client, p.Now()).Is(controllerstatus.Running)
	for _, a := range live {
		mark, marked := pause.MarkOf(a)
		switch {
		case !marked:
		case mark.Ended(a) || mark.Overdue(p.Now()):
			stale = append(stale, a.Name())
		case mark.By == controllerstatus.Name && controllerRuns:
		case pushed != nil && p.gitHas(ctx, pushed.Commit, a, mark.Chart):
			waiting = append(waiting, a.Name())
		case pushed != nil || slices.Contains(p.paused, a.Name()):
			stale = append(stale, a.Name())
		case mark.By == controllerstatus.Name && !p.gitHas(ctx, p.base, a, mark.Chart):
			stale = append(stale, a.Name())
		}
	}
	return waiting, stale
}

func (p *pushPauser) gitHas(ctx context.Context, commit string, a *argocd.Application, chart pause.Chart) bool {
	form, _ := a.InNewForm()
	file := pause.FileAt(ctx, p.repo, commit, form.ID)
	return file != nil && chart.Matches(pause.ChartOf(file))
}

func (p *pushPauser) release(ctx context.Context, names []string, due func(*argocd.Application, pause.Mark) bool) []string {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseTime)
	defer cancel()
	released, err := p.apps().Release(ctx, names, due)
	if err != nil && due == nil { // With due, the caller tries again.
		p.Warn("apps stay paused, and do not heal: %v; release them with: %s", err, pause.Command(p.Namespace, names...))
	}
	return released
}
