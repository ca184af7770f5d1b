package kustomize

import (
	"context"
	"strings"

	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

const (
	// maxMemory limits the estimated size of what a build has read and made.
	maxMemory = 256 << 20
	// maxCopied limits the bytes that one JSON patch copies in one object. An object in a cluster has at most 1.5 MiB.
	maxCopied = 1 << 20
	// maxDepth limits the nesting of an object, and ends the walk through an alias that contains itself.
	maxDepth = 1000
	// nodeSize is the memory of a key, a value or a list item, apart from its text.
	nodeSize = 160
)

var (
	errMemory = limit.Errorf("the objects need more than %d MiB of memory, or contain themselves", maxMemory>>20)
	errCopied = limit.Errorf("a JSON patch copies more than %d MiB", maxCopied>>20)
)

// budget accounts for the memory of one build. Nothing can stop the library in the middle of a step, so a step is refused
// by an estimate before it runs, and measured afterwards.
type budget struct {
	ctx  context.Context
	stop context.CancelCauseFunc
	used int
	// vars holds those of all kustomizations.
	vars []types.Var
}

// afford returns an error if the build has ended, and ends it if it has no room for so many values of a size.
func (b *budget) afford(count, size int) error {
	if float64(count)*float64(size) > float64(maxMemory-b.used) {
		b.stop(errMemory)
	}
	return context.Cause(b.ctx)
}

// spend is like afford for one value, and counts that as used.
func (b *budget) spend(size int) error {
	err := b.afford(1, size)
	b.used += size
	return err
}

// measure runs a change, and spends what it has added to the size.
func (b *budget) measure(size func() int, change func() error) error {
	before := size()
	used := b.used
	if err := change(); err != nil {
		return err
	}
	b.used = used // The change may have measured its own parts.
	return b.spend(size() - before)
}

// textSize estimates the memory of a text once it is parsed, with its aliases expanded.
func textSize(text string) int {
	entries, _ := limit.Entries(text)
	size := len(text) + 2*entries*nodeSize
	if size > maxMemory || !limit.MayHaveAliases(text) {
		return size
	}
	expanded := 0
	decoder := kyaml.NewDecoder(strings.NewReader(text))
	for expanded <= maxMemory {
		var document kyaml.Node
		if decoder.Decode(&document) != nil { // The library cannot get past this place either.
			break
		}
		expanded = addSize(expanded, &document, 0)
	}
	return max(size, expanded)
}

// checkText returns an error for a text that the library must not parse outside a build.
func checkText(text []byte) error {
	if err := limit.YAML(string(text)); err != nil {
		return err
	}
	if textSize(string(text)) > maxMemory {
		return errMemory
	}
	return nil
}

func objectsSize(objects resmap.ResMap) (size int) {
	for _, object := range objects.Resources() {
		size = addSize(size, object.YNode(), 0)
	}
	return size
}

func treeSize(node *kyaml.Node) int { return addSize(0, node, 0) }

// addSize adds the size of a tree to a sum, until that is over the limit. A deep text counts more, for its indentation.
func addSize(sum int, node *kyaml.Node, depth int) int {
	switch {
	case node == nil, sum > maxMemory:
		return sum
	case depth > maxDepth:
		return sum + maxMemory + 1
	}
	sum += nodeSize + len(node.Value)*(1+depth/8)
	for _, child := range node.Content {
		sum = addSize(sum, child, depth+1)
	}
	return addSize(sum, node.Alias, depth+1)
}

// places returns an upper bound for the fields that a path leads to, or creates. It goes into all items of each list.
func places(node *kyaml.Node, path []string) int {
	switch node.Kind {
	case kyaml.SequenceNode:
		if len(path) == 0 {
			return max(1, len(node.Content))
		}
		if isItem(path[0]) {
			path = path[1:]
		}
		count := 1
		for _, item := range node.Content {
			count += places(item, path)
		}
		return count
	case kyaml.MappingNode:
		for i := 0; len(path) > 0 && i+1 < len(node.Content); i += 2 {
			if key := node.Content[i].Value; key == path[0] || key+"[]" == path[0] {
				return places(node.Content[i+1], path[1:])
			}
		}
	case kyaml.ScalarNode:
		if len(path) > 0 && strings.ContainsAny(strings.Join(path, ""), "*[") { // It can select the items of an embedded list.
			entries, _ := limit.Entries(node.Value)
			return 1 + entries
		}
	}
	return 1
}

func isItem(part string) bool {
	return kyaml.IsWildcard(part) || kyaml.IsListIndex(part) || kyaml.IsIdxNumber(part)
}

// affordVars returns an error if the objects may become too large when the library fills in the vars, after its last step.
func (b *budget) affordVars(objects resmap.ResMap) error {
	longest := 0
	uses := 0
	for _, object := range objects.Resources() {
		uses += countUses(object.YNode())
		for _, v := range b.vars {
			v.Defaulting()
			text, _ := object.GetString(v.FieldRef.FieldPath) // Other values are short, or are not filled in.
			longest = max(longest, len(text))
		}
	}
	return b.afford(uses, longest)
}

func countUses(node *kyaml.Node) int {
	count := strings.Count(node.Value, "$(")
	for _, child := range node.Content {
		count += countUses(child)
	}
	return count
}
