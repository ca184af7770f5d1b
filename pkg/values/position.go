package values

import (
	"maps"
	"slices"

	yamlv3 "go.yaml.in/yaml/v3"
)

// Position returns the 1-based line and column of the key or list item at the path. It follows aliases and merge keys.
// If only a prefix of the path exists, it returns that prefix's position. It returns 0, 0 if there are no positions.
func (d *Document) Position(path Path) (line, column int) {
	line, column, _ = d.Locate(path)
	return line, column
}

// Locate is like Position, but also returns how many leading steps of path exist in the text.
func (d *Document) Locate(path Path) (line, column, depth int) {
	if d.parts != nil {
		return d.locateInParts(path)
	}
	n := d.root
	if n == nil {
		return 0, 0, 0
	}
	line, column = n.Line, n.Column
	for i, step := range path {
		next := d.child(resolveAlias(n), step)
		if next == nil {
			return line, column, i
		}
		line, column, n = next.keyNode.Line, next.keyNode.Column, next.value
	}
	return line, column, len(path)
}

// keyIndex caches the entries of mappings by key.
type keyIndex map[*yamlv3.Node]map[string]entry

// wide is the minimum number of keys for which a mapping is indexed.
const wide = 64

// child returns the entry of n for a step, or nil. For a list item, keyNode and value are both the item.
func (d *Document) child(n *yamlv3.Node, step Step) *entry {
	if step.IsIndex {
		if item := itemNode(n, step.Index); item != nil {
			return &entry{keyNode: item, value: item}
		}
		return nil
	}
	if n == nil || n.Kind != yamlv3.MappingNode {
		return nil
	}
	if len(n.Content) >= 2*wide || merges(n) {
		if e, ok := d.index(n)[step.Key]; ok {
			return &e
		}
		return nil
	}
	for i := len(n.Content) - 2; i >= 0; i -= 2 { // the last duplicate wins
		if key, _, err := readKey(n.Content[i]); err == nil && key == step.Key {
			return &entry{key: key, keyNode: n.Content[i], value: n.Content[i+1], at: i / 2}
		}
	}
	return nil
}

// index returns a mapping's entries by key, including merged ones. As in Helm's parser, the last occurrence of a key
// wins, whether it is merged or not. Within a list of merged mappings, however, the first occurrence wins.
func (d *Document) index(n *yamlv3.Node) map[string]entry {
	index, ok := d.keys[n]
	if ok {
		return index
	}
	index = make(map[string]entry, len(n.Content)/2)
	if d.keys == nil {
		d.keys = keyIndex{}
	}
	d.keys[n] = index // stored early, to end the recursion if a mapping merges itself
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		if isMerge(key) {
			for _, other := range merged(value) {
				maps.Copy(index, d.index(other))
			}
			continue
		}
		if text, _, err := readKey(key); err == nil {
			index[text] = entry{key: text, keyNode: key, value: value, at: i / 2}
		}
	}
	return index
}

func merges(n *yamlv3.Node) bool {
	for i := 0; i+1 < len(n.Content); i += 2 {
		if isMerge(n.Content[i]) {
			return true
		}
	}
	return false
}

// merged returns the mappings in the value of a merge key, in order of increasing precedence.
func merged(n *yamlv3.Node) (out []*yamlv3.Node) {
	n = resolveAlias(n)
	list := []*yamlv3.Node{n}
	if n != nil && n.Kind == yamlv3.SequenceNode {
		list = slices.Clone(n.Content)
		slices.Reverse(list)
	}
	for _, one := range list {
		if one = resolveAlias(one); one != nil && one.Kind == yamlv3.MappingNode {
			out = append(out, one)
		}
	}
	return out
}

// OwnLines reports whether the text is one mapping without aliases, merge keys and duplicate keys. Removing a key from
// such a text affects no other key.
func (d *Document) OwnLines() bool {
	return d.root != nil && d.parts == nil && selfContained(d.root, 0)
}
