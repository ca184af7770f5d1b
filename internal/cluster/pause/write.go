package pause

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	manager = "kubectl-apl-pause"
	// attempts allows for conflicts with Argo CD, which sets and removes annotations too.
	attempts = 10
	parallel = 8
)

// Cluster reads and patches Applications.
type Cluster interface {
	liveapps.Getter
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
}

// Apps pauses and releases the Applications of one namespace. Each write is decided on a fresh read, and fails if the
// annotations have changed since. The methods go on after an error, and return the names of those that they changed.
type Apps struct {
	Cluster   Cluster
	Namespace string
}

// Pause gives each named Application its mark, and the sync status Unknown, for which apl-operator's hooks wait. It
// skips an Application that is gone or Foreign, or whose pause would have ended already.
func (p Apps) Pause(ctx context.Context, marks map[string]Mark) (changed []string, err error) {
	return p.each(ctx, "pause", slices.Sorted(maps.Keys(marks)), func(a *argocd.Application) []cluster.Operation {
		mark := marks[a.Name()]
		if Foreign(a) || mark.Ended(a) {
			return nil
		}
		mark.Until = mark.Until.UTC().Truncate(time.Second)
		return hold(a, argocd.Paused, mark)
	})
}

// hold returns the patch that stops Argo CD, and stores the reason in an annotation. That replaces an earlier pause.
func hold(a *argocd.Application, annotation string, reason any) []cluster.Operation {
	wanted := map[string]any{}
	maps.Copy(wanted, annotations(a))
	delete(wanted, argocd.Paused)
	wanted[argocd.SkipReconcile] = "true"
	wanted[annotation] = phrase.JSON(reason)
	if maps.Equal(wanted, annotations(a)) && a.Reported().Sync == "Unknown" {
		return nil
	}
	return append(replaceAnnotations(a, wanted), unknownStatus(a)...)
}

// Release ends the pause of each named Application for whose mark due returns true; a nil due takes all. It asks for a
// refresh, because Argo CD may have cached an older commit.
func (p Apps) Release(ctx context.Context, names []string, due func(*argocd.Application, Mark) bool) (changed []string, err error) {
	return p.each(ctx, "release", names, func(a *argocd.Application) []cluster.Operation {
		mark, marked := MarkOf(a)
		if !marked || due != nil && !due(a, mark) {
			return nil
		}
		wanted := maps.Clone(annotations(a))
		delete(wanted, argocd.Paused)
		return released(a, wanted)
	})
}

// released returns the patch that lets Argo CD work on an Application again. The wanted annotations lack our mark.
func released(a *argocd.Application, wanted map[string]any) []cluster.Operation {
	if wanted[argocd.Refresh] == nil {
		wanted[argocd.Refresh] = "normal"
	}
	if declaredSince(a) {
		return append(replaceAnnotations(a, wanted), disown(a)...)
	}
	delete(wanted, argocd.SkipReconcile)
	return replaceAnnotations(a, wanted)
}

// Marked returns the names of the Applications that have a mark.
func Marked(apps []*argocd.Application) (names []string) {
	for _, a := range apps {
		if _, marked := MarkOf(a); marked {
			names = append(names, a.Name())
		}
	}
	return names
}

// declaredSince reports whether someone has applied argocd.SkipReconcile during our pause, as the root app does when the
// app's file gets that annotation.
func declaredSince(a *argocd.Application) bool {
	writes := a.Writes("metadata", "annotations", argocd.SkipReconcile)
	return slices.ContainsFunc(writes, func(w argocd.Write) bool { return w.Operation == "Apply" })
}

// disown removes our entry from managedFields. While we own an annotation too, it stays when its other owner drops it.
func disown(a *argocd.Application) []cluster.Operation {
	for i, entry := range kubefields.Nested[[]any](a.Object(), "metadata", "managedFields") {
		if kubefields.NestedString(entry, "manager") == manager {
			index := strconv.Itoa(i)
			return []cluster.Operation{
				cluster.Test(manager, "metadata", "managedFields", index, "manager"),
				cluster.Remove("metadata", "managedFields", index),
			}
		}
	}
	return nil
}

// each patches Applications in parallel. The function plan returns nil to leave one as it is.
func (p Apps) each(ctx context.Context, verb string, names []string, plan func(*argocd.Application) []cluster.Operation) (changed []string, err error) {
	written := make([]bool, len(names))
	var group concurrent.Group
	group.SetLimit(parallel)
	for i, name := range names {
		group.Go(func() (err error) {
			written[i], err = p.patch(ctx, name, plan)
			if err != nil {
				return fmt.Errorf("%s %s: %w", verb, name, err)
			}
			return nil
		})
	}
	err = group.Wait()
	for i, name := range names {
		if written[i] {
			changed = append(changed, name)
		}
	}
	return changed, err
}

func (p Apps) patch(ctx context.Context, name string, plan func(*argocd.Application) []cluster.Operation) (written bool, err error) {
	for range attempts {
		var live *argocd.Application
		live, err = liveapps.Get(ctx, p.Cluster, p.Namespace, name)
		if err != nil || live == nil {
			return false, err
		}
		operations := plan(live)
		if operations == nil {
			return false, nil
		}
		operations = slices.Insert(operations, 0, cluster.Test(live.UID(), "metadata", "uid"))
		_, err = p.Cluster.Patch(ctx, p.Namespace, name, operations, cluster.WriteOptions{Manager: manager})
		if !errors.Is(err, cluster.ErrChanged) && !errors.Is(err, cluster.ErrNotFound) {
			return err == nil, err
		}
	}
	return false, err
}

func replaceAnnotations(a *argocd.Application, wanted map[string]any) []cluster.Operation {
	unchanged := cluster.Test(annotations(a), "metadata", "annotations")
	if annotations(a) == nil {
		unchanged = sameVersion(a)
	}
	return []cluster.Operation{unchanged, cluster.Add(wanted, "metadata", "annotations")}
}

// unknownStatus sets status.sync.status, and creates the maps above it if Argo CD has not yet.
func unknownStatus(a *argocd.Application) []cluster.Operation {
	sync := map[string]any{"status": "Unknown"}
	switch status := kubefields.NestedMap(a.Object(), "status"); {
	case status == nil:
		return []cluster.Operation{sameVersion(a), cluster.Add(map[string]any{"sync": sync}, "status")}
	case status["sync"] == nil:
		return []cluster.Operation{sameVersion(a), cluster.Add(sync, "status", "sync")}
	}
	return []cluster.Operation{cluster.Add("Unknown", "status", "sync", "status")}
}

// sameVersion guards the creation of a map, because a JSON patch cannot test that a field is absent.
func sameVersion(a *argocd.Application) cluster.Operation {
	return cluster.Test(a.ResourceVersion(), "metadata", "resourceVersion")
}
