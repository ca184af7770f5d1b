package syncrules

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// The sync options that decide about deletions.
const (
	NeverPrune    = "Prune=false"
	ConfirmPrune  = "Prune=confirm"
	NeverDelete   = "Delete=false"
	ConfirmDelete = "Delete=confirm"
)

// HasOption reports whether an object's own sync options have one.
func HasOption(tree object, option string) bool {
	return annotated(tree, argocd.SyncOptionsAnnotation, option)
}

// RunsOnDeletion reports whether an object is a hook that Argo CD runs when it deletes the object's Application. It adds a
// finalizer for that, so the hook runs even if the deletion keeps all objects.
func RunsOnDeletion(tree object, version argoversion.Version) bool {
	if annotated(tree, argoHook, "PostDelete") || annotated(tree, helmHook, "post-delete") {
		return true
	}
	isPreDelete := annotated(tree, argoHook, "PreDelete") || annotated(tree, helmHook, "pre-delete")
	return isPreDelete && version.Has(argoversion.PreDeleteHooks)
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

// HasSkipHook reports whether an object has the hook Skip, with which Argo CD does not apply it.
func HasSkipHook(tree object) bool { return annotated(tree, argoHook, "Skip") }

// IsRecreatedHook reports whether a sync deletes an object and creates it again as a hook.
func IsRecreatedHook(tree object) bool {
	annotations := kube.NestedMap(tree, "metadata", "annotations")
	return (annotations[argoHook] != nil || annotations[helmHook] != nil) && !HasSkipHook(tree)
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

// InvalidAnnotation returns the first annotation that is no string, and reports whether there is one. The repo server then
// cannot add its tracking annotation, and fails the whole app. It does not track CRDs.
func InvalidAnnotation(tree object) (key string, found bool) {
	if tree["kind"] == "CustomResourceDefinition" {
		return "", false
	}
	annotations := kube.NestedMap(tree, "metadata", "annotations")
	for _, key := range values.Keys(annotations, nil) {
		if _, isString := annotations[key].(string); !isString {
			return key, true
		}
	}
	return "", false
}
