// Package takeover has Argo CD take over the fields of objects that Helm has installed, so that a field which git has removed
// leaves the cluster. It needs no rights on those objects.
//
// Helm owns each field that nobody has changed since the installation. Argo CD's apply then leaves a removed field, and its
// diff shows Synced. With the annotation appspec.MigrationManager, a sync first moves Helm's fields to Argo CD. The annotation
// alone starts no sync, so this package starts one, for only the objects that lose a field. It then removes the annotation.
package takeover

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// Removals is what the overrides of an app remove from its objects.
type Removals struct {
	Objects []livefields.Removal
	// WithoutReplicas holds the workloads that lose a spec.replicas other than 1, usually to an autoscaler. They are not
	// taken over, since the API server would put in its default of 1.
	WithoutReplicas []manifest.ID
	// Secrets holds the secrets in the app's values. A template can copy one into a name or a key.
	Secrets secret.Texts
}

// Only returns the removals of some objects. An ID may have a namespace that its manifest lacks.
func (r Removals) Only(ids []manifest.ID) Removals {
	r.Objects = slices.DeleteFunc(slices.Clone(r.Objects), func(o livefields.Removal) bool {
		return !slices.ContainsFunc(ids, func(id manifest.ID) bool { return isSame(o.After.ID, id) })
	})
	return r
}

// isSame reports whether a manifest is of an object. A manifest can lack its namespace, or have one though its kind has none.
func isSame(rendered, id manifest.ID) bool {
	if rendered.Namespace == "" || id.Namespace == "" {
		rendered.Namespace = id.Namespace
	}
	return rendered == id
}

// Takeover is the takeover of one app's objects.
type Takeover struct {
	Removals
	// Application is the live one, in full.
	Application *argocd.Application
	ArgoCD      argoversion.Version
	// IsHeld is true if the controller holds the app back.
	IsHeld bool
}

// Obstacle returns why none of the objects may be taken over, as a clause, or "".
func (t Takeover) Obstacle() string {
	a := t.Application
	manager := a.Annotation(appspec.MigrationManager)
	switch {
	case a.Deleting():
		return "the Application is being deleted"
	case pause.Skipped(a):
		return "the app is paused or suspended"
	case t.IsHeld:
		return "apl-controller holds the app back"
	case !a.Automated():
		return "the app has no automated sync"
	case !t.ArgoCD.Has(argoversion.TakesOverFields):
		return "Argo CD " + t.ArgoCD.String() + " cannot take fields over"
	case manager != "" && manager != appspec.HelmManager:
		return "the Application's annotation " + appspec.MigrationManager + " names another manager"
	case slices.Contains(a.PolicyOptions(), "ClientSideApplyMigration=false"):
		return "the app has the sync option ClientSideApplyMigration=false"
	case len(t.objects()) > 0:
		return ""
	case slices.ContainsFunc(t.Objects, t.losesReplicas):
		return "a takeover would scale the workload to one replica"
	}
	return "Argo CD does not use server-side apply for the objects"
}

func (t Takeover) losesReplicas(o livefields.Removal) bool {
	return slices.Contains(t.WithoutReplicas, o.After.ID)
}

// objects returns the objects that a sync can take over, as Argo CD lists them.
func (t Takeover) objects() (ids []manifest.ID) {
	options := syncrules.OptionsOf(t.Application)
	for _, r := range t.Application.Resources() {
		id := manifest.ID{Group: r.Group, Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}
		i := slices.IndexFunc(t.Objects, func(o livefields.Removal) bool { return isSame(o.After.ID, id) })
		if i < 0 || r.Gone {
			continue
		}
		if options.ServerSide(t.Objects[i].After.Tree) && !t.losesReplicas(t.Objects[i]) {
			ids = append(ids, id)
		}
	}
	return ids
}

// IsReady reports whether the app runs what git has, so that a sync changes nothing but Helm's fields.
func (t Takeover) IsReady(ctx context.Context, judge *synced.Judge) bool {
	a := t.Application
	state := judge.Of(ctx, a).State
	if state != synced.Arrived && state != synced.NoHistory {
		return false
	}
	compared, _ := a.Deployed() // The judge has found it.
	isCurrent := pause.ChartOf(a).Matches(pause.ChartOf(compared.Application))
	return isCurrent && a.Annotation(appspec.Refresh) == "" && len(a.Reported().Errors) == 0
}
