package preview

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// The sync options that decide about deletions.
const (
	neverPrune    = "Prune=false"
	confirmPrune  = "Prune=confirm"
	neverDelete   = "Delete=false"
	confirmDelete = "Delete=confirm"
)

// hasOption reports whether an object's own sync options have one.
func hasOption(tree object, option string) bool {
	return annotated(tree, argocd.SyncOptionsAnnotation, option)
}

// keptByHelm reports whether an object has Helm's annotation against deletion.
func keptByHelm(tree object) bool { return annotated(tree, "helm.sh/resource-policy", "keep") }

// annotated reports whether an annotation's comma-separated list has an option.
func annotated(tree object, key, option string) bool {
	list := strings.Split(kube.NestedString(tree, "metadata", "annotations", key), ",")
	return slices.ContainsFunc(list, func(item string) bool { return strings.TrimSpace(item) == option })
}

// The sync options with which Argo CD deletes an object in order to change it.
const (
	force   = "Force=true"
	replace = "Replace=true"
)

// The annotations that make an object a hook.
const (
	argoHook = "argocd.argoproj.io/hook"
	helmHook = "helm.sh/hook"
)

// nextSync is the condition of a change that starts no sync by itself.
const nextSync = "at the next sync"

// isSkipped reports whether an object has the hook Skip, with which Argo CD does not apply it.
func isSkipped(tree object) bool { return annotated(tree, argoHook, "Skip") }

// isHook reports whether a sync deletes an object and creates it again as a hook.
func isHook(tree object) bool {
	annotations := kube.NestedMap(tree, "metadata", "annotations")
	return (annotations[argoHook] != nil || annotations[helmHook] != nil) && !isSkipped(tree)
}

// prunes reports whether an app deletes by itself what it no longer renders.
func prunes(app *argocd.Application) bool {
	return app.Automated() && app.Automation()["prune"] == true
}

// runsInSync reports whether an object is a hook of a sync. Argo CD's own annotation overrides Helm's.
func runsInSync(tree object) bool {
	key := argoHook
	phases := []string{"PreSync", "Sync", "PostSync"}
	if !slices.ContainsFunc(append(phases, "Skip", "SyncFail", "PostDelete"), func(phase string) bool { return annotated(tree, key, phase) }) {
		key = helmHook
		phases = []string{"pre-install", "pre-upgrade", "post-install", "post-upgrade"}
	}
	return slices.ContainsFunc(phases, func(phase string) bool { return annotated(tree, key, phase) })
}
