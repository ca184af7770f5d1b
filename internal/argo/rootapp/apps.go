package rootapp

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const maxNamed = 5

// maxReadSingly is the most Applications that a check reads one by one. A list costs as much as the cluster has apps.
const maxReadSingly = 5

const refreshPending = "its refresh is pending; check that argocd-application-controller runs"

// pending describes an Application that is not ready. It is zero for one that is.
type pending struct {
	state string
	final bool // whether the state lasts until a person acts
}

// checkApps describes the Applications that are not ready, grouped by state. The error wraps ErrStuck if all of their
// states are final.
func (w *waiter) checkApps(ctx context.Context, names []string) (string, error) {
	if w.root == nil {
		return "the root app " + w.RootApp + " does not exist", nil
	}
	// Read the files at the root app's revision: a later commit may have changed them again.
	tip, err := w.containing(ctx, revisions(w.root.Object(), "status", "sync"))
	if err != nil {
		return "", err
	}
	live, err := w.read(ctx, names)
	if err != nil {
		return "", err
	}
	waiting := map[string][]string{}
	ready := len(names)
	allFinal := true
	for _, name := range names {
		result, err := w.checkApp(ctx, tip, name, live[name])
		if err != nil {
			return "", err
		}
		if result.state != "" {
			waiting[result.state] = append(waiting[result.state], name)
			ready--
			allFinal = allFinal && result.final
		}
	}
	if ready == len(names) {
		return "", nil
	}
	var states []string
	for _, state := range slices.Sorted(maps.Keys(waiting)) {
		states = append(states, phrase.List(waiting[state], maxNamed)+": "+state)
	}
	summary := fmt.Sprintf("%s (%d of %d apps are ready)", strings.Join(states, "; "), ready, len(names))
	if allFinal {
		return "", fmt.Errorf("%w: %s", ErrStuck, summary)
	}
	return summary, nil
}

// read returns at least the named Applications that exist, by name.
func (w *waiter) read(ctx context.Context, names []string) (map[string]*argocd.Application, error) {
	live := map[string]*argocd.Application{}
	if len(names) > maxReadSingly {
		list, err := w.Cluster.Applications(ctx, cluster.ListOptions{Namespace: w.Namespace})
		for _, a := range list {
			live[a.Name()] = a
		}
		return live, err
	}
	for _, name := range names {
		a, err := liveapps.Get(ctx, w.Cluster, w.Namespace, name)
		if err != nil {
			return nil, err
		}
		live[name] = a
	}
	return live, nil
}

// checkApp returns what an Application still waits for. Pass nil for an Application that does not exist.
func (w *waiter) checkApp(ctx context.Context, tip, name string, a *argocd.Application) (pending, error) {
	path := layout.ApplicationsDir + "/" + name + ".yaml"
	text, found, err := w.Repo.FileAt(ctx, tip, path)
	if err != nil || !found {
		return pending{}, err
	}
	file, err := values.DecodeObject(path, text)
	if err != nil {
		return pending{}, err
	}
	want := sources(file, "spec")
	if a == nil || !values.Equal(sources(a.Object(), "spec"), want) {
		state := fmt.Sprintf("its file is not applied yet by the root app %s, which %s", w.RootApp, syncState(w.root))
		return pending{state: state}, nil
	}

	if _, suspended := pause.SuspensionOf(a); suspended {
		return pending{state: "is suspended until someone runs kubectl apl resume", final: true}, nil
	}
	if kube.NestedString(file, "metadata", "annotations", argo.AwaitsOperator) != "" {
		return pending{state: "is enabled again, and syncs once git has the values of apl-operator's next round", final: true}, nil
	}

	c := w.confirmation(a)
	before := c.before
	refreshing := a.Annotation(argo.Refresh) != ""
	c.before = nil
	if refreshing {
		c.before = a
	}
	if state, err := w.follow(ctx, a); state != "" || err != nil {
		return pending{state: state}, err
	}
	_, refreshed := w.refreshAt[name]
	switch {
	case !refreshed:
		return pending{state: refreshPending}, w.refresh(ctx, a)
	case refreshing:
		return pending{state: refreshPending}, nil
	case !values.Equal(sources(a.Object(), "status", "sync", "comparedTo"), want):
		return pending{state: "is not compared with its new sources yet" + causeSuffix(a)}, nil
	}
	return w.confirm(ctx, a, before)
}

// sources returns the sources field at path, normalized for comparison.
func sources(object map[string]any, path ...string) map[string]any {
	return argo.NormalizeSpec(map[string]any{"sources": kube.NestedMap(object, path...)["sources"]})
}
