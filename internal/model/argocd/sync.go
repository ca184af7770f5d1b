package argocd

import (
	"slices"
	"strings"
	"time"
)

// The annotations with which Argo CD tracks the objects of an Application.
const (
	// TrackingID has a value of the form application:group/kind:namespace/name.
	TrackingID     = "argocd.argoproj.io/tracking-id"
	installationID = "argocd.argoproj.io/installation-id"
)

// TrackingAnnotations returns the keys of Argo CD's tracking annotations.
func TrackingAnnotations() []string { return []string{TrackingID, installationID} }

// maxLabel is the length to which Argo CD truncates an Application name in the instance label.
const maxLabel = 63

// TrackedBy returns the name of the parent Application from the tracking annotation, or "".
func (a *Application) TrackedBy() string {
	name, _, _ := strings.Cut(a.Annotation(TrackingID), ":")
	return name
}

// LabelNames reports whether the value of an instance label is the given Application name, in full or truncated.
func LabelNames(value, application string) bool {
	return value != "" && (value == application || len(value) <= maxLabel && len(application) > maxLabel && strings.HasPrefix(application, value))
}

// Protected reports whether the Application has the sync options Prune=false and Delete=false, which keep it when its
// file or its root app is deleted.
func (a *Application) Protected() bool {
	options := a.SyncOptions()
	return slices.Contains(options, protectPrune) && slices.Contains(options, protectDelete)
}

// SyncOptions returns the options in SyncOptionsAnnotation, which apply to the Application object itself.
func (a *Application) SyncOptions() []string {
	var out []string
	for option := range strings.SplitSeq(a.Annotation(syncOptions), ",") {
		if option = strings.TrimSpace(option); option != "" {
			out = append(out, option)
		}
	}
	return out
}

// SyncOptionsAnnotation is the annotation that SyncOptions reads.
const SyncOptionsAnnotation = syncOptions

// Protection returns the value that Build writes for SyncOptionsAnnotation, with Prune=false and Delete=false added.
func (a *Application) Protection() string {
	options, _ := a.protect()
	return options
}

// LastApplied is the annotation in which kubectl apply stores a copy of the applied object.
const LastApplied = lastApplied

// Automated reports whether automated sync is enabled, like Argo CD's IsAutomatedSyncEnabled.
func (a *Application) Automated() bool {
	automated, set, err := field[map[string]any](child(a.spec(), "syncPolicy"), "automated")
	if err != nil || !set {
		return false
	}
	enabled, isSet := automated["enabled"].(bool)
	return !isSet || enabled
}

// Syncing reports whether a sync is requested or in progress.
func (a *Application) Syncing() bool {
	if a.object["operation"] != nil {
		return true
	}
	phase := text(child(child(a.object, "status"), "operationState"), "phase")
	return phase == "Running" || phase == "Terminating"
}

// UID returns metadata.uid, or "" if the Application was not read from a cluster.
func (a *Application) UID() string { return text(a.metadata(), "uid") }

// Created returns the time at which the API server created the Application. It is zero for a manifest.
func (a *Application) Created() time.Time {
	created, _ := time.Parse(time.RFC3339, text(a.metadata(), "creationTimestamp"))
	return created
}

// ResourceVersion returns metadata.resourceVersion, or "" if the Application was not read from a cluster.
func (a *Application) ResourceVersion() string { return text(a.metadata(), "resourceVersion") }

// InNewForm is like the Moved method, but accepts any values repo and revision. It returns the Application's Form.
func (a *Application) InNewForm() (form Form, moved bool) {
	id, err := a.ID()
	ref, ok := a.valuesRef()
	if err != nil || !ok {
		return Form{}, false
	}
	form = Form{ID: id, ValuesRepoURL: ref.RepoURL, ValuesRevision: ref.TargetRevision}
	return form, a.Moved(form)
}

// Child is the state of an Application as reported by its parent, the Application that syncs it.
type Child struct {
	// Listed is true if the child is in the parent's status.resources. Gone is true if the child is no longer in git.
	Listed, Gone bool
}

// Child returns the state of the named child Application, as of the parent's last comparison with git.
func (a *Application) Child(namespace, name string) Child {
	resources, _ := child(a.object, "status")["resources"].([]any)
	for _, r := range resources {
		resource, _ := r.(map[string]any)
		if text(resource, "group") != apiGroup || text(resource, "kind") != kind || text(resource, "name") != name || text(resource, "namespace") != namespace {
			continue
		}
		gone, _ := resource["requiresPruning"].(bool)
		return Child{Listed: true, Gone: gone}
	}
	return Child{}
}

// Compared reports whether the last comparison with git succeeded: the sync status is Synced or OutOfSync.
func (a *Application) Compared() bool {
	status := text(child(child(a.object, "status"), "sync"), "status")
	return status == "Synced" || status == "OutOfSync"
}

// RootApp is the name of the Application that apl-operator creates to sync the folder of Application files.
const RootApp = "gitops-ns-argocd"
