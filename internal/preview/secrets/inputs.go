package secrets

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// renderInputs returns the texts that an Application passes to a tool other than Helm: patches, variables and
// parameters. The node may be nil.
func renderInputs(n *graph.Node) (texts []string) {
	if n == nil {
		return nil
	}
	for _, s := range argocd.SourcesIn(n.Tree) {
		inputs := object{
			"patches": kubefields.Nested[any](s, "kustomize", "patches"),
			"extVars": kubefields.Nested[any](s, "directory", "jsonnet", "extVars"), "tlas": kubefields.Nested[any](s, "directory", "jsonnet", "tlas"),
			"env": kubefields.Nested[any](s, "plugin", "env"), "parameters": kubefields.Nested[any](s, "plugin", "parameters"),
		}
		for _, v := range marker.Values(values.Plain(inputs)) {
			const itemField = 2 // As in patches[0].target.
			if len(v.Path) > itemField && v.Path[itemField].Key != "name" && v.Path[itemField].Key != "target" {
				texts = append(texts, v.Text())
			}
		}
	}
	return texts
}

// unknownInputs returns the texts to take for secrets among the renderInputs of an app that does not render: those with
// a token, and those that the change edits, unless they are ordinary.
func unknownInputs(c *rendered.Comparison) []string {
	if c.Before.Failed == nil && c.After.Failed == nil {
		return nil
	}
	before, after := renderInputs(c.Pair.Before), renderInputs(c.Pair.After)
	return slices.DeleteFunc(slices.Concat(before, after), func(text string) bool {
		edited := slices.Contains(before, text) != slices.Contains(after, text) && !mask.Ordinary(text)
		return !edited && len(mask.Tokens(text)) == 0
	})
}

// inputsWithTokens returns those renderInputs of a node that have a token. The node may be nil.
func inputsWithTokens(n *graph.Node) []string { return withTokens(renderInputs(n)) }

func withTokens(texts []string) []string {
	return slices.DeleteFunc(texts, func(text string) bool { return len(mask.Tokens(text)) == 0 })
}

// unreadInputs returns the texts with a token that a node would pass on, if its sources or its apps are not known. No
// probe sees those. The node may be nil.
func unreadInputs(n *graph.Node) []string {
	if n == nil {
		return nil
	}
	isFailedSet := n.App == nil && n.Hidden != nil
	if n.Broken == nil && !isFailedSet {
		return nil
	}
	spec := kubefields.NestedMap(n.Tree, "spec")
	passed := []any{spec["generators"], spec["templatePatch"]}
	for _, s := range argocd.SourcesIn(n.Tree) {
		passed = append(passed, kubefields.Nested[any](s, "helm"))
	}
	texts := renderInputs(n)
	for _, v := range marker.Values(values.Plain(object{"": passed})) {
		if key := v.Path[len(v.Path)-1].Key; key != "repoURL" && key != "revision" {
			texts = append(texts, v.Text())
		}
	}
	return withTokens(texts)
}

// inputsOfChildren returns the inputsWithTokens of the apps that were not rendered, although the report has the whole
// text of an app that owns them. Nothing has shown that these texts stay out of Secrets.
func inputsOfChildren(subjects []*subject, others []*graph.Pair) (texts []string) {
	parents := map[*graph.Node]bool{}
	for _, c := range subjects {
		if slices.ContainsFunc(c.synced.Edits, c.showsManifest) {
			parents[c.Pair.After] = true
		}
	}
	isShown := func(p *graph.Pair) bool { return parents[p.After] }
	for _, p := range others {
		if p.Interest != graph.Selected && p.Owner.IsAtOrBelow(isShown) {
			texts = append(texts, inputsWithTokens(p.After)...)
		}
	}
	return texts
}
