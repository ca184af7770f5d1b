package kustomize

import (
	"strings"

	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	// maxParsed limits the estimated memory of a text that the library parses outside a worker.
	maxParsed = 256 << 20
	// maxDepth limits the nesting of an object, and ends the walk through an alias that contains itself.
	maxDepth = 1000
	// nodeSize is the memory of a key, a value or a list item, apart from its text.
	nodeSize = 160
)

// checkText returns an error for a text that the library must not parse outside a worker.
func checkText(text []byte) error {
	if err := limit.YAML(string(text)); err != nil {
		return err
	}
	if parsedSize(string(text)) > maxParsed {
		return limit.Errorf("the objects need more than %d MiB of memory, or contain themselves", maxParsed>>20)
	}
	return nil
}

// parsedSize estimates the memory of a text once it is parsed, with its aliases expanded.
func parsedSize(text string) int {
	entries, _ := limit.Entries(text)
	size := len(text) + 2*entries*nodeSize
	if size > maxParsed || !yamltext.MayHaveAliases(text) {
		return size
	}
	expanded := 0
	decoder := kyaml.NewDecoder(strings.NewReader(text))
	for expanded <= maxParsed {
		var document kyaml.Node
		if decoder.Decode(&document) != nil { // The library cannot get past this place either.
			break
		}
		expanded = addSize(expanded, &document, 0)
	}
	return max(size, expanded)
}

// addSize adds the size of a tree to a sum, until that is over the limit. A deep text counts more, for its indentation.
func addSize(sum int, node *kyaml.Node, depth int) int {
	switch {
	case node == nil, sum > maxParsed:
		return sum
	case depth > maxDepth:
		return sum + maxParsed + 1
	}
	sum += nodeSize + len(node.Value)*(1+depth/8)
	for _, child := range node.Content {
		sum = addSize(sum, child, depth+1)
	}
	return addSize(sum, node.Alias, depth+1)
}
