package preview

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// policy returns the fields of an Application or set that change what Argo CD does even if the objects stay the same.
func policy(n *node) object {
	spec := maps.Clone(kube.NestedMap(n.tree, "spec"))
	for _, key := range []string{"source", "sources", "generators", "template", "templatePatch"} {
		delete(spec, key)
	}
	own := kube.NestedMap(n.tree, "metadata")
	metadata := object{"finalizers": own["finalizers"], "labels": own["labels"], "annotations": own["annotations"]}
	return object{"metadata": argo.NormalizeSpec(metadata), "spec": argo.NormalizeSpec(spec)}
}

// settings returns the fields of an Application or set that matter, apart from its values and its template.
func settings(n *node) object {
	tree := policy(n)
	if n.app == nil {
		return tree
	}
	sources, _, err := n.app.Sources()
	if err != nil {
		return tree // The app fails.
	}
	spec := kube.NestedMap(tree, "spec")
	for _, s := range sources {
		options := maps.Clone(s.Helm())
		for _, key := range []string{render.FieldValues, render.FieldValuesObject, render.FieldParameters} {
			delete(options, key)
		}
		whole, _ := values.Lookup(n.tree, pathOf(s))
		shown := maps.Clone(kube.NestedMap(whole))
		shown["repoURL"] = argocd.RedactURL(s.RepoURL)
		shown["helm"] = options
		if n.app.HasSources() {
			spec["sources"] = append(kube.Nested[[]any](spec, "sources"), argo.NormalizeSpec(shown))
		} else {
			spec["source"] = argo.NormalizeSpec(shown)
		}
	}
	return tree
}

// pathOf returns the place of a source in its Application.
func pathOf(s argocd.Source) values.Path {
	at, _ := values.ParsePath(s.At) // It is always valid.
	return at
}
