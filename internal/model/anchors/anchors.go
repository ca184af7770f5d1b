// Package anchors edits YAML whose values are shared through anchors, as its author would: the anchor gets the new value, all
// its aliases follow, and none of them becomes a literal.
package anchors

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// use is a path at which a node of the text appears in the values.
type use struct {
	node *yaml.Node
	at   values.Path
	// alias is the alias that stands at the path, or nil.
	alias *yaml.Node
	// mergedFrom is the map from which "<<" brings in an entry, or nil. A key beside "<<" overrides it, and leaves the anchor alone.
	mergedFrom *yaml.Node
}

// Revise is like values.Revise. It also changes the values that share an anchor with a changed one, and returns their paths.
func Revise(name string, text []byte, want map[string]any) (revised []byte, followers []values.Path, err error) {
	return ReviseWith(nil, name, text, want)
}

// ReviseWith is like Revise, and shares its work with the other users of a parser.
func ReviseWith(parser *values.Parser, name string, text []byte, want map[string]any) (revised []byte, followers []values.Path, err error) {
	if !yamltext.MayHaveAliases(string(text)) {
		revised, err = parser.Revise(name, text, want)
		return revised, nil, err
	}
	doc, err := parser.Parse(name, text) // It refuses aliases that expand too far.
	if err != nil {
		return nil, nil, err
	}
	e := edit{name: name, before: doc.Values, want: values.Copy(want)}
	uses := usesIn(text)
	for _, same := range group.By(uses, func(u use) *yaml.Node { return u.node }) {
		if err := e.spread(same); err != nil {
			return nil, nil, err
		}
	}
	e.mergeNewKeys(uses)
	revised, err = parser.Revise(name, text, e.want)
	if err != nil {
		return nil, nil, err
	}
	return revised, e.followers, e.checkAliases(uses, usesIn(revised))
}

type edit struct {
	name         string
	before, want map[string]any
	followers    []values.Path
}

// placeOf returns the path that a use has in the wanted values, where items can have moved. It returns nil if that is unknown.
func (e *edit) placeOf(u use) values.Path {
	path := itempath.ByIdentity(e.before, itempath.Of(u.at))
	for i, step := range path {
		if !step.IsIndex {
			continue
		}
		old, _ := treediff.At(e.before, path[:i]).([]any)
		wanted, _ := treediff.At(e.want, path[:i]).([]any)
		if paired := slices.Index(treediff.Pair(old, wanted), step.Index); paired >= 0 {
			path[i].Index = paired
		} else if len(old) != len(wanted) {
			return nil
		}
	}
	if treediff.IsAbsent(treediff.At(e.want, path)) {
		return nil
	}
	at, _ := itempath.Resolve(e.want, path) // The value exists.
	return at
}

// spread gives all uses of one node the value that one of them is to get.
func (e *edit) spread(uses []use) error {
	if len(uses) < 2 {
		return nil
	}
	node := uses[0].node
	old, _ := values.Lookup(e.before, uses[0].at)
	var changed []any
	var unchanged []values.Path
	for _, u := range uses {
		at := e.placeOf(u)
		switch value, _ := values.Lookup(e.want, at); {
		case at == nil:
		case values.Equal(value, old):
			unchanged = append(unchanged, at)
		case u.mergedFrom == nil || node.Kind == yaml.MappingNode:
			changed = append(changed, value)
		}
	}
	if changed == nil {
		return nil
	}
	if slices.ContainsFunc(changed, func(value any) bool { return !values.Equal(value, changed[0]) }) {
		return e.errorAt(node, "keys that share this value through an anchor would get different values; give them the same value")
	}
	for _, at := range unchanged {
		last := at[len(at)-1]
		switch parent, _ := values.Lookup(e.want, at[:len(at)-1]); parent := parent.(type) {
		case map[string]any:
			parent[last.Key] = values.Copy(changed[0])
		case []any:
			parent[last.Index] = values.Copy(changed[0])
		}
	}
	e.followers = append(e.followers, unchanged...)
	return nil
}

// mergeNewKeys gives each map that merges another one the keys that the other is to get.
func (e *edit) mergeNewKeys(uses []use) {
	wanted := map[*yaml.Node]map[string]any{}
	for _, u := range uses {
		if u.mergedFrom != nil && len(u.at) > 1 {
			at := e.placeOf(use{at: u.at[:len(u.at)-1]})
			merging, _ := values.At(e.want, at).(map[string]any)
			for _, key := range values.Keys(wanted[u.mergedFrom], nil) {
				if _, isSet := merging[key]; !isSet && at != nil && merging != nil {
					merging[key] = values.Copy(wanted[u.mergedFrom][key])
					e.followers = append(e.followers, at.Key(key))
				}
			}
		}
		if u.node.Anchor != "" && e.placeOf(u) != nil {
			wanted[u.node], _ = values.At(e.want, e.placeOf(u)).(map[string]any)
		}
	}
}

// checkAliases returns an error if a value that was an alias is still there, but no longer an alias.
func (e *edit) checkAliases(before, after []use) error {
	isAlias := map[string]bool{}
	for _, u := range after {
		isAlias[u.at.String()] = u.alias != nil
	}
	for _, u := range group.Where(before, func(u use) bool { return u.alias != nil && u.mergedFrom == nil }) {
		if at := e.placeOf(u); at != nil && !isAlias[at.String()] {
			return e.errorAt(u.alias, "the edit would replace this alias by its value; change one field at a time")
		}
	}
	return nil
}

func (e *edit) errorAt(n *yaml.Node, message string) error {
	return &values.Error{Name: e.name, Line: n.Line, Column: n.Column, Message: message + ", or edit the file by hand"}
}

// usesIn returns the uses of all values in a text that Helm can parse. Those inside a value come before the value itself.
func usesIn(text []byte) (uses []use) {
	var document yaml.Node
	if yaml.Unmarshal(text, &document) != nil || len(document.Content) == 0 {
		return nil
	}
	var visit func(u use)
	visit = func(u use) {
		if u.node.Kind == yaml.AliasNode {
			u.alias, u.node = u.node, u.node.Alias
		}
		for _, child := range childrenOf(u.node, u.at) {
			visit(child)
		}
		uses = append(uses, u)
	}
	visit(use{node: document.Content[0]})
	return uses
}

// childrenOf returns the items of a list, or the entries of a map. As in Helm, the last of two entries with one key wins.
func childrenOf(n *yaml.Node, at values.Path) (children []use) {
	for i, child := range n.Content {
		switch {
		case n.Kind == yaml.SequenceNode:
			children = append(children, use{node: child, at: at.Index(i)})
		case i%2 == 0:
		case n.Content[i-1].Tag == "!!merge":
			children = append(children, mergedFrom(child, at)...)
		default:
			children = append(children, use{node: child, at: at.Key(n.Content[i-1].Value)})
		}
	}
	var winners []use
	for _, same := range group.By(children, func(u use) values.Step { return u.at[len(at)] }) {
		winners = append(winners, same[len(same)-1])
	}
	return winners
}

// mergedFrom returns the entries that the value of "<<" brings in, lowest precedence first.
func mergedFrom(n *yaml.Node, at values.Path) (entries []use) {
	switch n.Kind {
	case yaml.AliasNode:
		return mergedFrom(n.Alias, at)
	case yaml.SequenceNode:
		for _, item := range slices.Backward(n.Content) {
			entries = append(entries, mergedFrom(item, at)...)
		}
	default:
		for _, entry := range childrenOf(n, at) {
			entry.mergedFrom = n
			entries = append(entries, entry)
		}
	}
	return entries
}
