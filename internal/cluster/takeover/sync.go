package takeover

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/steps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Patcher patches Applications. cluster.Client implements it.
type Patcher interface {
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
}

// record is the value of the annotation appspec.TakenOver.
type record struct {
	// UID is that of the Application. It voids a copy of the record in a restored cluster.
	UID string `json:"uid"`
	// Objects holds those for which a sync was started.
	Objects []string `json:"objects,omitempty"`
	// IsOpen is true while the annotation appspec.MigrationManager is ours, and not the user's.
	IsOpen bool `json:"open,omitempty"`
}

// recordOf returns the record of an Application. It has no objects if their sync has failed.
func recordOf(a *argocd.Application) record {
	var saved record
	if json.Unmarshal([]byte(a.Annotation(appspec.TakenOver)), &saved) != nil || saved.UID != a.UID() {
		return record{UID: a.UID()}
	}
	phase := a.Reported().Phase
	isOurs := values.Equal(kubefields.Nested[[]any](a.Object(), "status", "operationState", "operation", "info"), info())
	hasFailed := !a.Syncing() && (phase == "Failed" || phase == "Error")
	if isOurs && hasFailed {
		saved.Objects = nil
	}
	return saved
}

// IsOpen reports whether a takeover has annotated an Application, and Close has yet to take that back.
func IsOpen(a *argocd.Application) bool { return recordOf(a).IsOpen }

// Pending returns the objects that no sync has taken over yet.
func (t Takeover) Pending() []manifest.ID {
	recorded := recordOf(t.Application).Objects
	return slices.DeleteFunc(t.objects(), func(id manifest.ID) bool { return slices.Contains(recorded, id.String()) })
}

// IsUrgent reports whether a ConfigMap or a Secret waits for its takeover. If the commit also restarts a workload, as a checksum
// does, the new pods would still read the removed key. Open prevents that, but lets that sync take over the whole app.
func (t Takeover) IsUrgent() bool {
	isReadByPods := func(id manifest.ID) bool { return id.Group == "" && (id.Kind == "ConfigMap" || id.Kind == "Secret") }
	return len(t.WithoutReplicas) == 0 && slices.ContainsFunc(t.Pending(), isReadByPods)
}

// Open only sets Argo CD's annotation. Like Start and Close, it reports false if the Application has changed since it was read.
func (t Takeover) Open(ctx context.Context, c Patcher) (bool, error) {
	if t.Application.Annotation(appspec.MigrationManager) != "" {
		return true, nil
	}
	return t.patch(ctx, c, t.opening(recordOf(t.Application))...)
}

// Start sets the annotation, starts a sync of the objects, and records them. The app must be ready, and have no obstacle.
func (t Takeover) Start(ctx context.Context, c Patcher) (bool, error) {
	objects := t.objects()
	if len(objects) == 0 { // Argo CD would sync the whole app.
		return false, errors.New("no object to take over")
	}
	saved := recordOf(t.Application)
	saved.Objects = append(saved.Objects, phrase.Strings(objects)...)
	slices.Sort(saved.Objects)
	saved.Objects = slices.Compact(saved.Objects)
	return t.patch(ctx, c, append(t.opening(saved), cluster.Add(operation(t.Application, objects), "operation"))...)
}

// opening returns the operations that set the annotation and save a record.
func (t Takeover) opening(saved record) []cluster.Operation {
	saved.IsOpen = saved.IsOpen || t.Application.Annotation(appspec.MigrationManager) == ""
	return []cluster.Operation{steps.Annotate(t.Application, appspec.MigrationManager, appspec.HelmManager), saving(saved)}
}

func saving(saved record) cluster.Operation {
	return cluster.Add(phrase.JSON(saved), "metadata", "annotations", appspec.TakenOver)
}

// Close removes the annotation that Open or Start has set. Otherwise the next sync would take over the app's other objects,
// and restart those from which an upgrade has dropped a field. It reports false while a sync runs.
func (t Takeover) Close(ctx context.Context, c Patcher) (bool, error) {
	saved := recordOf(t.Application)
	if !saved.IsOpen {
		return true, nil
	}
	if t.Application.Syncing() {
		return false, nil
	}
	saved.IsOpen = false
	patch := []cluster.Operation{saving(saved)}
	if t.Application.Annotation(appspec.MigrationManager) == appspec.HelmManager {
		patch = append(patch, cluster.Remove("metadata", "annotations", appspec.MigrationManager))
	}
	return t.patch(ctx, c, patch...)
}

func (t Takeover) patch(ctx context.Context, c Patcher, operations ...cluster.Operation) (bool, error) {
	isUnchanged := cluster.Test(t.Application.ResourceVersion(), "metadata", "resourceVersion")
	write := steps.Patch(c, t.Application, slices.Insert(operations, 0, isUnchanged)...)
	err := write(ctx, cluster.WriteOptions{Manager: steps.Manager})
	if errors.Is(err, cluster.ErrChanged) || errors.Is(err, cluster.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// info returns what Argo CD shows people about the sync.
func info() []any {
	return []any{map[string]any{"name": "Reason", "value": "Take over Helm's fields, so that removed fields leave the cluster"}}
}

// operation returns a sync of some objects, at the revisions that Argo CD has last compared. Such a sync runs no hooks,
// prunes nothing, and adds no entry to the history.
func operation(a *argocd.Application, objects []manifest.ID) map[string]any {
	const respectIgnored = "RespectIgnoreDifferences=true"
	var resources []map[string]string
	for _, id := range objects {
		resources = append(resources, map[string]string{"group": id.Group, "kind": id.Kind, "namespace": id.Namespace, "name": id.Name})
	}
	// An operation does not inherit the options of the sync policy. ApplyOutOfSyncOnly would skip the objects.
	options := slices.DeleteFunc(slices.Clone(a.PolicyOptions()), func(option string) bool {
		return option == "ApplyOutOfSyncOnly=true" || option == respectIgnored
	})
	// An ignored field, such as a generated password, has to stay. But the option writes the status of an Application back.
	if !slices.ContainsFunc(objects, func(id manifest.ID) bool { return id.Kind == argocd.Kind }) {
		options = append(options, respectIgnored)
	}
	return map[string]any{
		// A sync window that forbids automated syncs holds this one back too.
		"initiatedBy": map[string]any{"username": steps.Manager, "automated": true},
		"info":        info(),
		"retry":       map[string]any{"limit": 5},
		"sync": map[string]any{
			"resources": resources, "syncOptions": options,
			"revisions": kubefields.Nested[[]any](a.Object(), "status", "sync", "revisions"),
		},
	}
}
