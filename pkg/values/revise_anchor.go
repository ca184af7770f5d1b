package values

import (
	"math"
	"slices"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// applyAtAnchor makes a change where its value is written, so that all aliases of that value follow. It returns nil unless each
// value that follows is wanted that way.
func (c change) applyAtAnchor(p *Parser, name string, text []byte, want map[string]any) (*Document, []byte) {
	if !yamltext.MayHaveAliases(string(text)) {
		return nil, nil
	}
	doc, err := p.Parse(name, text)
	if err != nil || doc.root == nil {
		return nil, nil
	}
	before := doc.Values
	c.path = doc.writtenAt(c.path)
	return c.apply(p, doc, string(text), func(after map[string]any) bool {
		isUnwanted := func(at Path) bool {
			if c.arrangement != nil { // Later changes give the items their wanted values.
				return agreeAt(before, want, at)
			}
			return !agreeAt(after, want, at)
		}
		value, isSet := Lookup(after, c.path)
		changed := Differences(before, after, math.MaxInt)
		isMade := isSet && Equal(value, c.value) && len(changed) > 0
		return isMade && !slices.ContainsFunc(changed, isUnwanted)
	})
}

func agreeAt(a, b map[string]any, at Path) bool {
	x, isInA := Lookup(a, at)
	y, isInB := Lookup(b, at)
	return isInA == isInB && Equal(x, y)
}

// writtenAt returns the path that leads to the same place of the text as the given one, but through no alias.
func (d *Document) writtenAt(path Path) Path {
	n, depth := d.root, 0
	for ; depth < len(path) && d.child(n, path[depth]) != nil; depth++ {
		n = resolveAlias(d.child(n, path[depth]).value)
	}
	if own, isFound := pathTo(n, d.root, nil); isFound {
		return slices.Concat(own, path[depth:])
	}
	return path
}

// pathTo searches for a node below another one, which lies at a path.
func pathTo(wanted, n *yamlv3.Node, at Path) (Path, bool) {
	for i, child := range n.Content {
		below := at.Index(i)
		if n.Kind == yamlv3.MappingNode {
			key, _, _ := readKey(n.Content[i-i%2]) // The caller verifies its edit.
			below = at.Key(key)
		}
		if found, isFound := pathTo(wanted, child, below); isFound {
			return found, true
		}
	}
	return at, n == wanted
}
