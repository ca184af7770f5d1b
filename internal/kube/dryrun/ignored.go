package dryrun

import (
	"encoding/base64"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Ignoring is an object on both sides of a change, with and without the fields that ignoreDifferences covers.
type Ignoring struct{ whole, left versions }

// Ignore applies the rules to both manifests of an object.
func Ignore(id manifest.ID, rules []*manifest.Ignore, before, after map[string]any) (g Ignoring) {
	before, after = withEncodedData(id, before), withEncodedData(id, after)
	g.whole.before, g.whole.after = manifest.Left{ID: id}.Served(after, before)
	g.left.before, g.left.after = manifest.Left{ID: id, Ignored: rules}.Served(after, before)
	return g
}

// Left returns what the rules leave of the manifests.
func (g Ignoring) Left() (before, after map[string]any) {
	return kubefields.NestedMap(g.left.before), kubefields.NestedMap(g.left.after)
}

// Covers reports whether the manifests differ at a path only in fields that the rules ignore.
func (g Ignoring) Covers(at values.Path) bool { return isIgnored(at, g.whole, g.left) }

// withoutKept leaves out the problems of an update that are about fields which the sync does not send.
func (c Change) withoutKept(problems []Problem) []Problem {
	if len(c.Kept) == 0 || len(problems) == 0 {
		return problems
	}
	ignoring := Ignore(c.ID, c.Kept, c.Before, c.Object)
	return slices.DeleteFunc(problems, func(p Problem) bool { return ignoring.Covers(p.At) })
}

// withEncodedData moves the stringData of a Secret to its data, as Argo CD does before it applies the rules.
func withEncodedData(id manifest.ID, tree map[string]any) map[string]any {
	plain := kubefields.NestedMap(tree, "stringData")
	if id.Group != "" || id.Kind != "Secret" || plain == nil {
		return tree
	}
	data := map[string]any{}
	maps.Copy(data, kubefields.NestedMap(tree, "data"))
	for key, value := range plain {
		data[key] = base64.StdEncoding.EncodeToString(fmt.Append(nil, value))
	}
	tree = maps.Clone(tree)
	tree["data"] = data
	delete(tree, "stringData")
	return tree
}

// versions holds a value on both sides.
type versions struct{ before, after any }

func (v versions) equal() bool { return values.Equal(v.before, v.after) }

// isIgnored reports whether the whole objects differ at a path, and what the rules leave of them does not.
func isIgnored(at values.Path, whole, left versions) bool {
	for _, step := range at {
		if step.IsIndex && (length(whole.before) != length(left.before) || length(whole.after) != length(left.after)) {
			break // A rule has removed an item, so that the index may name another one.
		}
		below := func(value any) any {
			found, _ := values.Lookup(map[string]any{"": value}, values.Path{{}, step})
			return found
		}
		whole = versions{below(whole.before), below(whole.after)}
		left = versions{below(left.before), below(left.after)}
	}
	return !whole.equal() && left.equal()
}

func length(value any) int {
	list, _ := value.([]any)
	return len(list)
}
