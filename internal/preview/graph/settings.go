package graph

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Policy returns the fields of an Application or set that change what Argo CD does even if the objects stay the same.
func Policy(n *Node) object {
	spec := maps.Clone(kubefields.NestedMap(n.Tree, "spec"))
	for _, key := range []string{"source", "sources", "generators", "template", "templatePatch"} {
		delete(spec, key)
	}
	if hydrator := maps.Clone(kubefields.NestedMap(spec, "sourceHydrator")); hydrator != nil {
		delete(hydrator, "drySource")
		spec["sourceHydrator"] = hydrator
	}
	own := kubefields.NestedMap(n.Tree, "metadata")
	metadata := object{"finalizers": own["finalizers"], "labels": own["labels"], "annotations": own["annotations"]}
	return object{"metadata": argocd.NormalizeSpec(metadata), "spec": argocd.NormalizeSpec(spec)}
}

// Settings returns the fields of an Application or set that matter, apart from its values and its template.
func Settings(n *Node) object {
	tree := Policy(n)
	if n.App == nil {
		return tree
	}
	sources, err := render.AllSources(n.App)
	if err != nil {
		return tree // The app fails.
	}
	spec := kubefields.NestedMap(tree, "spec")
	for _, s := range sources {
		options := maps.Clone(s.Helm())
		for _, key := range []string{render.FieldValues, render.FieldValuesObject, render.FieldParameters} {
			delete(options, key)
		}
		whole, _ := values.Lookup(n.Tree, PathOf(s))
		shown := maps.Clone(kubefields.NestedMap(whole))
		shown["repoURL"] = argocd.RedactURL(s.RepoURL)
		shown["helm"] = options
		if at := PathOf(s); at[len(at)-1].IsIndex {
			spec["sources"] = append(kubefields.Nested[[]any](spec, "sources"), argocd.NormalizeSpec(shown))
		} else {
			values.Put(tree, at, argocd.NormalizeSpec(shown))
		}
	}
	return tree
}

// PathOf returns the place of a source in its Application.
func PathOf(s argocd.Source) values.Path {
	at, _ := values.ParsePath(s.At) // It is always valid.
	return at
}
