package preview

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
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

// renderInputs returns the texts that an Application passes to a tool other than Helm: patches, variables and parameters.
// The node may be nil.
func renderInputs(n *node) (texts []string) {
	if n == nil {
		return nil
	}
	spec := kube.NestedMap(n.tree, "spec")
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

// unknownInputs returns the texts to take for secrets among the renderInputs of an app that does not render: those with a
// token, and those that the change edits, unless they are ordinary.
func (c *comparison) unknownInputs() []string {
	if c.before.failed == nil && c.after.failed == nil {
		return nil
	}
	before, after := renderInputs(c.pair.before), renderInputs(c.pair.after)
	return slices.DeleteFunc(slices.Concat(before, after), func(text string) bool {
		edited := slices.Contains(before, text) != slices.Contains(after, text) && !mask.Ordinary(text)
		return !edited && len(mask.Tokens(text)) == 0
	})
}

// pathOf returns the place of a source in its Application.
func pathOf(s argocd.Source) values.Path {
	at, _ := values.ParsePath(s.At) // It is always valid.
	return at
}

func (c *comparison) changedSettings() (fields []Field) {
	a, b := settings(c.pair.before), settings(c.pair.after)
	found := c.values.For(a, b)
	for _, at := range values.Differences(a, b, maxValues) {
		x, _ := values.Lookup(a, at)
		y, _ := values.Lookup(b, at)
		f := maskedField(manifest.Difference{Path: at, Before: x, After: y}, found)
		f.File = c.after.file
		f.Line = c.after.lineOf(at)
		fields = append(fields, f)
	}
	return fields
}
