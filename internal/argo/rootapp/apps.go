package rootapp

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const maxNamed = 5

const refreshPending = "its refresh is pending; check that argocd-application-controller runs"

// checkApps describes the Applications that are not ready, grouped by state.
func (w *waiter) checkApps(ctx context.Context, names []string) (string, error) {
	if w.root == nil {
		return "the root app " + w.RootApp + " does not exist", nil
	}
	// Read the files at the root app's revision: a later commit may have changed them again.
	tip, err := w.containing(ctx, revisions(w.root.Object(), "status", "sync"))
	if err != nil {
		return "", err
	}
	list, err := w.Cluster.Applications(ctx, cluster.ListOptions{Namespace: w.Namespace})
	if err != nil {
		return "", err
	}
	live := map[string]*argocd.Application{}
	for _, a := range list {
		live[a.Name()] = a
	}
	waiting, ready := map[string][]string{}, len(names)
	for _, name := range names {
		state, err := w.checkApp(ctx, tip, name, live[name])
		if err != nil {
			return "", err
		}
		if state != "" {
			waiting[state] = append(waiting[state], name)
			ready--
		}
	}
	if ready == len(names) {
		return "", nil
	}
	var states []string
	for _, state := range slices.Sorted(maps.Keys(waiting)) {
		states = append(states, phrase.List(waiting[state], maxNamed)+": "+state)
	}
	return fmt.Sprintf("%s (%d of %d apps are ready)", strings.Join(states, "; "), ready, len(names)), nil
}

// checkApp returns the state of an Application, or "" if it is ready. Pass nil for an Application that does not exist.
func (w *waiter) checkApp(ctx context.Context, tip, name string, a *argocd.Application) (string, error) {
	path := layout.ApplicationsDir + "/" + name + ".yaml"
	text, found, err := w.Repo.FileAt(ctx, tip, path)
	if err != nil || !found {
		return "", err
	}
	file, err := values.DecodeObject(path, text)
	if err != nil {
		return "", err
	}
	want := sources(file, "spec")
	if a == nil || !values.Equal(sources(a.Object(), "spec"), want) {
		return fmt.Sprintf("its file is not applied yet by the root app %s, which %s", w.RootApp, syncState(w.root)), nil
	}
	if state, err := w.follow(ctx, a); state != "" || err != nil {
		return state, err
	}
	switch {
	case !w.refreshed[name]:
		return refreshPending, w.refresh(ctx, a)
	case a.Annotation(argo.Refresh) != "":
		return refreshPending, nil
	case !values.Equal(sources(a.Object(), "status", "sync", "comparedTo"), want):
		return "is not compared with its new sources yet" + causeSuffix(a), nil
	case a.Syncing(), a.Reported().Sync != "Synced":
		return syncState(a), nil
	}
	return "", nil
}

// sources returns the sources field at path, normalized for comparison.
func sources(object map[string]any, path ...string) map[string]any {
	return argo.NormalizeSpec(map[string]any{"sources": kube.NestedMap(object, path...)["sources"]})
}
