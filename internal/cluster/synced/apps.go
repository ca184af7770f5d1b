package synced

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const maxNamed = 5

// maxReadSingly is the most Applications that a check reads one by one. A list costs as much as the cluster has apps.
const maxReadSingly = 5

// checkApps is checkAppsAt for the commit that the root app has read.
func (w *waiter) checkApps(ctx context.Context, names []string) (pending, error) {
	if w.root == nil {
		return awaiting("the root app " + w.RootApp + " does not exist"), nil
	}
	// Read the files at the root app's revision: a later commit may have changed them again.
	tip, err := w.containing(ctx, revisions(w.root.Object(), "status", "sync"))
	if err != nil {
		return pending{}, err
	}
	return w.checkAppsAt(ctx, tip, names)
}

// checkAppsAt describes the Applications that are not ready, grouped by state. It reads their files at a commit. The error
// wraps ErrStuck if all of their states are final.
func (w *waiter) checkAppsAt(ctx context.Context, tip string, names []string) (pending, error) {
	live, err := w.read(ctx, names)
	if err != nil {
		return pending{}, err
	}
	awaited, explained := map[string][]string{}, map[string][]string{}
	ready := len(names)
	allFinal := true
	for _, name := range names {
		result, err := w.checkApp(ctx, tip, name, live[name])
		if err != nil {
			return pending{}, err
		}
		if !result.isDone() {
			awaited[result.awaited] = append(awaited[result.awaited], name)
			why := result.explained.String()
			explained[why] = append(explained[why], name)
			ready--
			allFinal = allFinal && result.final
		}
	}
	if ready == len(names) {
		return pending{}, nil
	}
	count := fmt.Sprintf(" (%d of %d apps are ready)", ready, len(names))
	summary := pending{awaited: byState(awaited) + count, explained: finding.Prose(byState(explained) + count)}
	if allFinal {
		return pending{}, finding.Errorf("%w: %s", ErrStuck, summary.explained)
	}
	return summary, nil
}

// byState lists the Applications of each state.
func byState(names map[string][]string) string {
	var states []string
	for _, state := range slices.Sorted(maps.Keys(names)) {
		states = append(states, phrase.List(names[state], maxNamed)+": "+state)
	}
	return strings.Join(states, "; ")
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
		return w.notApplied(), nil
	}

	if _, suspended := pause.SuspensionOf(a); suspended {
		return lasting("is suspended", "until someone runs kubectl apl resume"), nil
	}
	if kubefields.NestedString(file, "metadata", "annotations", argocd.AwaitsOperator) != "" {
		return lasting("is enabled again", "it syncs once the values from apl-operator's next reconciliation are committed"), nil
	}

	c := w.confirmation(a)
	before := c.before
	refreshing := a.Annotation(argocd.Refresh) != ""
	c.before = nil
	if refreshing {
		c.before = a
	}
	if state, err := w.follow(ctx, a); !state.isDone() || err != nil {
		return state, err
	}
	refreshPending := awaiting("its refresh is pending").because(checkController)
	if c.refusal != nil { // The refusal stands until this refresh has a result.
		refreshPending = refused(*c.refusal)
		refreshPending.final = false
	}
	_, refreshed := w.refreshAt[name]
	switch {
	case !refreshed:
		return refreshPending, w.refresh(ctx, a)
	case refreshing:
		return refreshPending, nil
	case !values.Equal(sources(a.Object(), "status", "sync", "comparedTo"), want):
		return awaiting("is not compared with its new sources yet").because(finding.Prose(causeOf(a))), nil
	}
	return w.confirm(ctx, a, before)
}

// notApplied returns the state of an app that does not have the sources of its file.
func (w *waiter) notApplied() pending {
	if w.root == nil { // Confirm does not read the root app.
		return awaiting("its file is not applied yet")
	}
	return syncState(w.root).after("its file is not applied yet by the root app " + w.RootApp + ", which ")
}

// lasting returns a final state.
func lasting(state, detail string) pending {
	result := awaiting(state).because(finding.Prose(detail))
	result.final = true
	return result
}

// sources returns the sources field at path, normalized for comparison.
func sources(object map[string]any, path ...string) map[string]any {
	return argocd.NormalizeSpec(map[string]any{"sources": kubefields.NestedMap(object, path...)["sources"]})
}
