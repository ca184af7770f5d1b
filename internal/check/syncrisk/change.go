package syncrisk

import (
	"cmp"
	"context"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
)

// State is an app on one side of a change. The zero value is a side that lacks the app.
type State struct {
	// App may be nil. The objects are then applied client-side, and not pruned.
	App *argocd.Application
	// Namespace is that of the objects which name none. Cluster is "" for the cluster that Argo CD runs in.
	Namespace, Cluster string
	// Texts holds the rendered documents, with their random parts pinned.
	Texts []manifest.Text
	// Reseeded returns the documents with other random parts. It is called only for a refused update or a changed Secret, and may be nil.
	Reseeded func(context.Context) ([]manifest.Text, error)
	// Releases holds the charts among the sources.
	Releases []helmtemplate.Input
	// SeveralSources is true if one source can replace the objects of another.
	SeveralSources bool
	// Encrypted is true if the documents have stand-ins for encrypted values.
	Encrypted bool
}

func (s State) policy() syncrules.Policy { return syncrules.PolicyOf(s.App) }

// destination returns nil on a side without a complete Application.
func (s State) destination() object {
	if s.App == nil {
		return nil
	}
	return kubefields.NestedMap(s.App.Object(), "spec", "destination")
}

// Place returns an ID with the namespace that the object gets in the cluster. An unknown kind counts as namespaced.
func (s State) Place(id manifest.ID) manifest.ID {
	id.Namespace = cmp.Or(id.Namespace, s.Namespace)
	if namespaced, known := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind}); known && !namespaced {
		id.Namespace = ""
	}
	return id
}

//nolint:gochecknoglobals // a table, built on first use
var scopes = sync.OnceValue(func() *artifact.Scopes { return artifact.NewScopes(nil) })

// Change is an app before and after a change.
type Change struct {
	Before, After State
	// Differences holds the result of manifest.Compare. The fields and the risks of changed objects follow from it.
	Differences []manifest.Difference
	// Everything asks for an edit for each document of the later side, also for an unchanged one. It is for an app that
	// is judged by itself, and needs no Differences: each changed object is compared by itself.
	Everything bool
	// Skips reports whether the caller needs no answer about an edit, which then has none. It may be nil.
	Skips func(Edit) bool

	// Condition is what the app or its branch needs to exist, and AwaitedSync what its new spec waits for. Each may be "".
	Condition, AwaitedSync string
	// Files holds all files that the change touches. It is nil if that is not known.
	Files []string
	// IsAssumed is true if git does not show the Application, and IsSyncedBySet if its ApplicationSet starts its syncs.
	IsAssumed, IsSyncedBySet bool
	// HoldsLaterSteps is true if the set's RollingSync has a step after that of the app.
	HoldsLaterSteps bool
	// SetHold says why the app's ApplicationSet lets only a person sync it, or is "".
	SetHold string
	// SkippingSecret names the Secret of the app's cluster if that has the annotation argocd.SkipReconcile.
	SkippingSecret string
	// MovesCluster is true if the app gets another cluster, and MayMoveCluster if git does not show whether it does.
	MovesCluster, MayMoveCluster bool
	// Deletion returns the fate of an object if the change deletes the app. It is nil otherwise.
	Deletion func(tree object) Fate
}

// keepsApp reports whether both sides have a complete Application.
func (c Change) keepsApp() bool { return c.Before.destination() != nil && c.After.destination() != nil }
