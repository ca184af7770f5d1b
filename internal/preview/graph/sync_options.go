package graph

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// The sync options that decide about deletions.
const (
	NeverPrune    = "Prune=false"
	ConfirmPrune  = "Prune=confirm"
	neverDelete   = "Delete=false"
	confirmDelete = "Delete=confirm"
)

// HasOption reports whether an object's own sync options have one.
func HasOption(tree object, option string) bool {
	return annotated(tree, argocd.SyncOptionsAnnotation, option)
}

// hasDeletionOption reports whether one of the options above applies to an object of the node. The object's own option
// of that name wins over the Application's.
func (n *Node) hasDeletionOption(tree object, option string) bool {
	name, _, _ := strings.Cut(option, "=")
	hasOwn := strings.Contains(kube.NestedString(tree, "metadata", "annotations", argocd.SyncOptionsAnnotation), name+"=")
	if hasOwn {
		return HasOption(tree, option)
	}
	return n.App != nil && n.App.HasSyncOption(option) && n.Side.Graph.Loader.ArgoCD.Has(argoversion.PruneOptionsOfApp)
}

// RunsOnDeletion reports whether an object is a hook that Argo CD runs when it deletes the node's Application. It adds a
// finalizer for that, so the hook runs even if the deletion keeps all objects.
func (n *Node) RunsOnDeletion(tree object) bool {
	if annotated(tree, argoHook, "PostDelete") || annotated(tree, helmHook, "post-delete") {
		return true
	}
	isPreDelete := annotated(tree, argoHook, "PreDelete") || annotated(tree, helmHook, "pre-delete")
	return isPreDelete && n.Side.Graph.Loader.ArgoCD.Has(argoversion.PreDeleteHooks)
}

// KeptByHelm reports whether an object has Helm's annotation against deletion.
func KeptByHelm(tree object) bool { return annotated(tree, "helm.sh/resource-policy", "keep") }

// annotated reports whether an annotation's comma-separated list has an option.
func annotated(tree object, key, option string) bool {
	list := strings.Split(kube.NestedString(tree, "metadata", "annotations", key), ",")
	return slices.ContainsFunc(list, func(item string) bool { return strings.TrimSpace(item) == option })
}

// The sync options with which Argo CD deletes an object in order to change it.
const (
	ForceOption   = "Force=true"
	ReplaceOption = "Replace=true"
)

// The annotations that make an object a hook.
const (
	argoHook = "argocd.argoproj.io/hook"
	helmHook = "helm.sh/hook"
)

// NextSync is the condition of a change that starts no sync by itself.
const NextSync = "at the next sync"

// HasSkipHook reports whether an object has the hook Skip, with which Argo CD does not apply it.
func HasSkipHook(tree object) bool { return annotated(tree, argoHook, "Skip") }

// isHook reports whether a sync deletes an object and creates it again as a hook.
func isHook(tree object) bool {
	annotations := kube.NestedMap(tree, "metadata", "annotations")
	return (annotations[argoHook] != nil || annotations[helmHook] != nil) && !HasSkipHook(tree)
}

// Prunes reports whether an app deletes by itself what it no longer renders.
func Prunes(app *argocd.Application) bool {
	return app.Automated() && app.Automation()["prune"] == true
}

// RunsInSync reports whether an object is a hook of a sync. Argo CD's own annotation overrides Helm's.
func RunsInSync(tree object) bool {
	key := argoHook
	phases := []string{"PreSync", "Sync", "PostSync"}
	if !slices.ContainsFunc(append(phases, "Skip", "SyncFail", "PostDelete"), func(phase string) bool { return annotated(tree, key, phase) }) {
		key = helmHook
		phases = []string{"pre-install", "pre-upgrade", "post-install", "post-upgrade"}
	}
	return slices.ContainsFunc(phases, func(phase string) bool { return annotated(tree, key, phase) })
}
