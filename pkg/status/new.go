package status

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/text/suggest"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrNoApp is wrapped for a name that neither the cluster nor the repo knows.
var ErrNoApp = errors.New("app not found in the cluster or the values repo")

// reporter makes reports.
type reporter struct {
	in   Input
	root *argocd.Application // nil where there is none
	// inGit are the names of the Applications that the root app has found in git.
	inGit map[string]bool
	live  map[app.ID]*argocd.Application
	apps  map[app.ID]entry
	// written, committed and pushed are the app names of the Application files that the work tree has, HEAD, and the remote as it was last seen. The
	// latter two are nil where that is not known.
	written, committed, pushed map[string]bool
	// wanted are the apps that names stand for; nil for all.
	wanted map[app.ID]bool
	// gate says whether the settings enable an app; nil without a repo.
	gate func(app.ID) (on, known bool, why string)
	// platform is what there is to say of the platform as a whole.
	platform []finding.Finding
}

// entry is the status of an app, with what of it does not depend on the root app.
type entry struct {
	App
	// problem says why its files cannot be read.
	problem string
	// incomparable says why its drift is not known.
	incomparable *finding.Finding
	// drifts says why it drifts, and what ends that.
	drifts reason
	// behind says what git lacks of what the operator has computed.
	behind reason
}

// New returns the report. The error wraps ErrNoApp for a name that fits no app, and is the comparer's where a clone cannot be read.
func New(ctx context.Context, in Input) (*Report, error) {
	r, err := newReporter(ctx, in)
	if err != nil {
		return nil, err
	}
	return r.report(slices.Collect(maps.Keys(r.apps))), nil
}

func newReporter(ctx context.Context, in Input) (*reporter, error) {
	r := &reporter{in: in, live: map[app.ID]*argocd.Application{}, apps: map[app.ID]entry{}}
	root, _ := argocd.Find(in.Applications, in.RootApp)
	r.follow(root)
	r.platform = r.findings()
	r.readGates()
	if err := r.list(ctx); err != nil {
		return nil, err
	}
	ids := map[app.ID]bool{}
	for _, a := range in.Applications {
		if id, ok := ours(a); ok {
			r.live[id], ids[id] = a, true
		}
	}
	if in.Repo != nil {
		for _, id := range in.Repo.Apps() {
			ids[id] = true
		}
	}
	if err := r.choose(ids); err != nil {
		return nil, err
	}
	chosen := slices.SortedFunc(maps.Keys(ids), app.Compare)
	if r.wanted != nil {
		chosen = slices.DeleteFunc(chosen, func(id app.ID) bool { return !r.wanted[id] })
	}
	done := 0
	for part := range slices.Chunk(chosen, atATime) {
		for i, found := range r.readAll(part) {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if in.Progress != nil {
				in.Progress(done, len(chosen))
			}
			if err := r.look(ctx, part[i], found); err != nil {
				return nil, err
			}
			done++
		}
	}
	return r, nil
}

// atATime is how many apps of the repo are held in memory at once.
const atATime = 64

// list finds the Application files of the repo, and how far each has come on its way to the remote.
func (r *reporter) list(ctx context.Context) error {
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
	return nil
}

// applicationFiles returns the app names of those files that hold Applications.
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

// follow takes what the root app says of git.
func (r *reporter) follow(root *argocd.Application) {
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

// ours returns the identity of an app of the platform.
func ours(a *argocd.Application) (app.ID, bool) {
	class, _ := a.Class()
	id, err := a.ID()
	return id, class == argocd.Platform && err == nil
}

// choose finds the apps that names stand for.
func (r *reporter) choose(ids map[app.ID]bool) error {
	for _, name := range r.in.Names {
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
			return fmt.Errorf("%w: %s%s", ErrNoApp, name,
				cmp.Or(suggest.App(name, slices.Collect(maps.Keys(ids))), "; kubectl apl status lists all apps"))
		}
	}
	return nil
}
