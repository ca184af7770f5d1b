package secrets

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// renderInputs returns the texts that an Application passes to a tool other than Helm: patches, variables and
// parameters. The node may be nil.
func renderInputs(n *graph.Node) (texts []string) {
	if n == nil {
		return nil
	}
	spec := kube.NestedMap(n.Tree, "spec")
	for _, s := range append([]any{spec["source"]}, kube.Nested[[]any](spec, "sources")...) {
		inputs := object{
			"patches": kube.Nested[any](s, "kustomize", "patches"),
			"extVars": kube.Nested[any](s, "directory", "jsonnet", "extVars"), "tlas": kube.Nested[any](s, "directory", "jsonnet", "tlas"),
			"env": kube.Nested[any](s, "plugin", "env"), "parameters": kube.Nested[any](s, "plugin", "parameters"),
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
