package handover

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// syncer requests syncs of the Applications that adopt the objects. With ServerSideDiff=true, Argo CD's diff ignores
// the old Application's tracking ID. The new Application then counts as Synced, and would never sync by itself.
type syncer struct {
	in                Input
	refreshed, synced map[string]bool // keyed by Application name, so that no request is sent twice in a run
}

// request asks each adopter of a waiting object to refresh or to sync, and returns a progress message. The error wraps
// ErrNotAdopted if a requested sync has failed.
func (s *syncer) request(ctx context.Context, old []*App) (stage string, err error) {
	waiting := map[string][]*Object{}
	for _, a := range old {
		if a.live.Syncing() { // the old Application's sync could reclaim adopted objects
			return "waiting for the sync of " + a.Application + " to end", nil
		}
		for _, o := range a.objectsIn(Waiting) {
			waiting[o.Adopter] = append(waiting[o.Adopter], o)
		}
	}
	stage = "waiting for resources to be adopted"
	for _, name := range slices.Sorted(maps.Keys(waiting)) {
		live, err := s.in.Cluster.Application(ctx, s.in.Namespace, name)
		switch {
		case err != nil, live.Syncing():
		case !live.Compared(), slices.ContainsFunc(waiting[name], func(o *Object) bool { return o.listed == nil }):
			stage = "waiting for Argo CD to read the commit"
			err = s.once(ctx, s.refreshed, live, cluster.Annotate(live, "argocd.argoproj.io/refresh", "normal"))
		case s.synced[name] && slices.Contains([]string{"Failed", "Error"}, live.Reported().Phase):
			return "", fmt.Errorf("%w; nothing was deleted: the sync of %s failed", ErrNotAdopted, name)
		default:
			err = s.once(ctx, s.synced, live, syncOperation(live, waiting[name]))
		}
		if err != nil && !errors.Is(err, cluster.ErrChanged) && !errors.Is(err, cluster.ErrNotFound) { // polled again
			return "", err
		}
	}
	return stage, nil
}

// once patches an Application at most once per run. The patch tests resourceVersion, so it cannot replace an operation
// that started after the Application was read.
func (s *syncer) once(ctx context.Context, done map[string]bool, live *argocd.Application, op cluster.Operation) error {
	if done[live.Name()] {
		return nil
	}
	unchanged := cluster.Test(live.ResourceVersion(), "metadata", "resourceVersion")
	err := cluster.PatchApplication(s.in.Cluster, live, unchanged, op)(ctx, cluster.WriteOptions{Manager: cluster.FieldManager})
	done[live.Name()] = err == nil
	return err
}

// syncOperation returns a patch operation that starts a sync of only the given objects, without pruning.
func syncOperation(live *argocd.Application, objects []*Object) cluster.Operation {
	var resources []map[string]string
	for _, o := range objects {
		r := o.listed
		resources = append(resources, map[string]string{"group": r.Group, "kind": r.Kind, "namespace": r.Namespace, "name": r.Name})
	}
	// An operation does not inherit the sync policy's options, so copy them. Omit RespectIgnoreDifferences, which would
	// keep the old tracking ID, and the three options that would skip or recreate the objects.
	options := slices.DeleteFunc(append([]string{}, live.PolicyOptions()...), func(option string) bool {
		return slices.Contains([]string{"RespectIgnoreDifferences=true", "ApplyOutOfSyncOnly=true", "Replace=true", "Force=true"}, option)
	})
	return cluster.Add(map[string]any{
		"initiatedBy": map[string]any{"username": cluster.FieldManager},
		"sync":        map[string]any{"resources": resources, "syncOptions": options},
	}, "operation")
}
