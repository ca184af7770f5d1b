package status

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Watch updates a report as Applications change. It does not refresh the repo's file list, or the state of the
// operator and the controller. A Watch is not safe for concurrent use.
type Watch struct {
	in Input
	r  *reporter
}

// NewWatch returns a Watch. Call Begin before Change.
func NewWatch(in Input) *Watch { return &Watch{in: in} }

// Begin replaces all Applications, and returns the apps whose status changed. The first call returns all apps. It
// returns the same errors as New.
func (w *Watch) Begin(ctx context.Context, apps []*argocd.Application) (*Report, error) {
	w.in.Applications = apps
	r, err := newReporter(ctx, w.in)
	if err != nil {
		return nil, err
	}
	before := map[app.ID]entry{}
	if w.r != nil {
		before = w.r.apps
	}
	w.r = r
	return w.changed(before), nil
}

// Change records that an Application was added, updated or deleted, and returns the apps whose status changed. The
// report can be empty. A change of the root app reclassifies all apps, but does not compare their values again.
func (w *Watch) Change(ctx context.Context, a *argocd.Application, gone bool) (*Report, error) {
	before := maps.Clone(w.r.apps)
	w.r.release = ""
	w.r.applied = nil
	if a.Name() == w.in.RootApp && a.Namespace() == w.in.Namespace {
		w.r.setRoot(a, nil)
		if gone {
			w.r.setRoot(nil, nil)
		}
		for id, e := range w.r.apps {
			w.r.apps[id] = w.r.classify(id, e)
		}
	}
	id, ok := platformID(a)
	if !ok || w.r.wanted != nil && !w.r.wanted[id] {
		return w.changed(before), nil
	}
	w.r.live[id] = a
	if gone {
		delete(w.r.live, id)
	}
	found := w.r.read(id)
	if gone && found.problem == "" && found.Managed == nil && found.Custom == nil {
		delete(w.r.apps, id) // neither the cluster nor the repo has the app
		out := w.changed(before)
		last := before[id].App
		last.Sync, last.Health, last.Next, last.Waits = "", "", "", false
		last.Why = fmt.Sprintf("the Application %s is gone", a.Name())
		out.Apps = append(out.Apps, last)
		return out, nil
	}
	if err := w.r.update(ctx, id, found); err != nil {
		return nil, err
	}
	return w.changed(before), nil
}

// changed returns a report of the apps whose status differs from the given earlier entries.
func (w *Watch) changed(before map[app.ID]entry) *Report {
	ids := slices.DeleteFunc(slices.Collect(maps.Keys(w.r.apps)), func(id app.ID) bool {
		was, ok := before[id]
		return ok && reflect.DeepEqual(was, w.r.apps[id])
	})
	return w.r.report(ids)
}
