package status

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrNoApp is wrapped by the error for a name that matches no app in the cluster or the repo.
var ErrNoApp = errors.New("app not found in the cluster or the values repo")

type reporter struct {
	in   Input
	root *argocd.Application // nil if there is no root app
	// rootFailure is nil unless the root app cannot sync.
	rootFailure *synced.RootFailure
	// inGit holds the names of the Applications that the root app has found in git.
	inGit map[string]bool
	live  map[app.ID]*argocd.Application
	apps  map[app.ID]entry
	// These sets hold the names of the apps that have an Application file in the work tree (written), in HEAD (committed)
	// and in the remote-tracking branch (pushed). The last two sets are nil if unknown.
	written, committed, pushed map[string]bool
	// wanted holds the apps that Input.Names selects. Nil selects all.
	wanted map[app.ID]bool
	// gate reports whether the settings enable an app. It is nil without a repo.
	gate func(app.ID) (on, known bool, why string)
	// hasDropped reports whether the platform's version has dropped an app. It is nil without a repo.
	hasDropped func(app.ID) bool
	// applied holds what apl-operator has applied. It is nil until it is needed, and again once an Application has changed.
	applied *applied.Platform
	// isOtherCluster is true if the guard keeps the root app from applying anything.
	isOtherCluster bool
	// release caches releaseCommand until an Application changes.
	release finding.Advice
	// gitHost holds the apps that serve the values repo.
	gitHost []app.ID
	// platform holds the findings about the platform as a whole.
	platform []finding.Finding
	judge    synced.Judge
	// remoteIsAhead is true if the clone has fetched commits that HEAD lacks.
	remoteIsAhead bool
	// operatorReturns is true if apl-operator is paused, and no handover keeps it so.
	operatorReturns bool
	// log returns nil without a history.
	log func() *filelog.Log
}

// entry is the status of an app, plus the results that Watch reuses when only the root app changes.
type entry struct {
	App
	// problem explains why the app's files cannot be read.
	problem string
	// incomparable explains why the drift is unknown.
	incomparable *finding.Finding
	// drifts explains the drift and how to resolve it.
	drifts reason
	// behind explains how git lags behind apl-operator.
	behind reason
	// cloneIsBehind is true if the remote is known to have commits that the work tree lacks.
	cloneIsBehind bool
	// arrival is what the app's sync status is worth.
	arrival synced.Verdict
	// removed is the zero reason unless the platform no longer has the app, and only its value files are left.
	removed reason
	// wayBack says how to undo a change that is refused.
	wayBack finding.Advice
	// oldClone explains that the clone is of a repo or branch that Argo CD has left.
	oldClone reason
	// overrides holds the warnings about the overrides in the repo.
	overrides []finding.Finding
}

// New returns the status of the apps. The error wraps ErrNoApp if a name matches no app. New also fails if the clone
// cannot be read or ctx ends.
func New(ctx context.Context, in Input) (*Report, error) {
	r, err := newReporter(ctx, in)
	if err != nil {
		return nil, err
	}
	return r.report(slices.Collect(maps.Keys(r.apps))), nil
}

func newReporter(ctx context.Context, in Input) (*reporter, error) {
	r := &reporter{in: in, live: map[app.ID]*argocd.Application{}, apps: map[app.ID]entry{}}
	r.log = sync.OnceValue(func() *filelog.Log {
		if in.Clone == nil {
			return nil
		}
		return in.Clone.FileLog()
	})
	r.judge = synced.Judge{Repo: in.Clone}
	root, _ := argocd.Find(in.Applications, in.RootApp)
	r.setRoot(root, in.Applications)
	r.operatorReturns = r.operatorPaused() && !r.handedOver()
	r.platform = r.findings()
	r.readGates()
	if err := r.listApplicationFiles(ctx); err != nil {
		return nil, err
	}
	r.checkGuard()
	ids := map[app.ID]bool{}
	for _, a := range in.Applications {
		if id, ok := platformID(a); ok {
			r.live[id], ids[id] = a, true
		}
	}
	if in.Repo != nil {
		for _, id := range in.Repo.Apps() {
			ids[id] = true
		}
	}
	if in.Controller != nil { // An app that the root app has yet to create is in no other list.
		for _, lag := range in.Controller.Behind {
			if id, err := app.Parse(lag.App); err == nil {
				ids[id] = true
			}
		}
	}
	r.findGitHost()
	if err := r.resolveNames(ids); err != nil {
		return nil, err
	}
	chosen := slices.SortedFunc(maps.Keys(ids), app.Compare)
	if r.wanted != nil {
		chosen = slices.DeleteFunc(chosen, func(id app.ID) bool { return !r.wanted[id] })
	}
	done := 0
	for part := range slices.Chunk(chosen, batchSize) {
		read, err := r.readAll(ctx, part)
		if err != nil {
			return nil, err
		}
		for i, found := range read {
			if in.Progress != nil {
				in.Progress(done, len(chosen))
			}
			if err := r.update(ctx, part[i], found); err != nil {
				return nil, err
			}
			done++
		}
	}
	return r, nil
}

// batchSize is the number of apps whose files are held in memory at once.
const batchSize = 64

// listApplicationFiles fills r.written, r.committed and r.pushed.
func (r *reporter) listApplicationFiles(ctx context.Context) error {
	if r.in.Repo == nil {
		return nil
	}
	r.written = applicationFiles(r.in.Repo.Files)
	if r.in.Clone == nil {
		return nil
	}
	head, err := r.in.Clone.HeadFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return fmt.Errorf("read HEAD of the values repo: %w", err)
	}
	r.committed = applicationFiles(head)
	remote, known, err := r.in.Clone.TrackedFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return fmt.Errorf("read the upstream of the values repo: %w", err)
	}
	if known {
		r.pushed = applicationFiles(remote)
	}
	tracked, merged, _ := r.in.Clone.Tracked(ctx) // An error has come up above.
	r.remoteIsAhead = tracked != "" && !merged
	return nil
}

// applicationFiles picks the Application files from a list of paths, and returns their app names.
func applicationFiles(files []string) map[string]bool {
	out := map[string]bool{}
	for _, file := range files {
		place, _ := layout.Parse(file)
		if a, is := place.(layout.Application); is {
			out[a.Name] = true
		}
	}
	return out
}

// setRoot sets the root app, which may be nil, and records the Applications that it has found in git. The apps
// are the cluster's Applications, or nil if they are not all current.
func (r *reporter) setRoot(root *argocd.Application, apps []*argocd.Application) {
	r.rootFailure = synced.RootFailureOf(root, apps)
	r.root, r.inGit = root, map[string]bool{}
	if root == nil {
		return
	}
	for _, resource := range root.Resources() {
		if resource.Kind == argocd.Kind && resource.Namespace == r.in.Namespace && !resource.Gone {
			r.inGit[resource.Name] = true
		}
	}
}

// platformID returns the app ID of an Application, and whether it is a platform app.
func platformID(a *argocd.Application) (app.ID, bool) {
	class, _ := a.Class()
	id, err := a.ID()
	return id, class == argocd.Platform && err == nil
}

// resolveNames fills r.wanted with the apps that Input.Names selects.
func (r *reporter) resolveNames(ids map[app.ID]bool) error {
	known := slices.Collect(maps.Keys(ids))
	names, err := inventory.ExpandNames(r.in.Names, known)
	if err != nil {
		return err
	}
	for _, name := range names {
		found := false
		for id := range ids {
			if id.String() == name || id.Name() == name {
				if r.wanted == nil {
					r.wanted = map[app.ID]bool{}
				}
				r.wanted[id], found = true, true
			}
		}
		if !found {
			return fmt.Errorf("%w: %s%s", ErrNoApp, name, inventory.NameHint(name, known))
		}
	}
	return nil
}
