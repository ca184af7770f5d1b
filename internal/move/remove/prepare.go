package remove

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// prepare returns the patch that must precede the deletion, and its description. Both are empty if none is needed.
func (p *Plan) prepare(live *argocd.Application) (operations []cluster.Operation, text string) {
	var texts []string
	finalizers, cascading := live.Finalizers(), live.CascadeFinalizers()
	switch {
	case p.options.Orphan:
		left := slices.DeleteFunc(slices.Clone(finalizers), isArgoCDFinalizer)
		if len(left) == len(finalizers) {
			return nil, ""
		}
		operations = append(operations, cluster.Test(finalizers, "metadata", "finalizers"), cluster.Add(left, "metadata", "finalizers"))
		return operations, "remove the resource finalizers"
	case live.Deleting():
		return nil, "" // finalizers cannot be added during deletion
	}
	if value := live.Annotation(argocd.SyncOptionsAnnotation); live.Protected() {
		texts = append(texts, "remove the protection")
		rest := strings.Join(slices.DeleteFunc(live.SyncOptions(), isProtectionOption), ",")
		operations = cluster.ReplaceMetadata("annotations", argocd.SyncOptionsAnnotation, value, rest)
	}
	if len(cascading) == 0 {
		texts = append(texts, "add the resources finalizer")
		if len(finalizers) > 0 {
			operations = append(operations, cluster.Test(finalizers, "metadata", "finalizers"))
		}
		operations = append(operations, cluster.Add(append(finalizers, argocd.ResourcesFinalizer), "metadata", "finalizers"))
	}
	return operations, strings.Join(texts, ", ")
}

// isArgoCDFinalizer matches the finalizers that make Argo CD delete resources or run post-delete hooks.
func isArgoCDFinalizer(finalizer string) bool {
	name, _, _ := strings.Cut(finalizer, "/")
	return strings.HasSuffix(name, ".argocd.argoproj.io")
}

func isProtectionOption(option string) bool {
	key, _, _ := strings.Cut(option, "=")
	return key == "Prune" || key == "Delete"
}
