package schema

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Keyed describes a key that a schema declares.
type Keyed struct {
	// Path has the format of Change.Path.
	Path string
	// Type lists the allowed types, such as "string or null". It is empty if any type is allowed.
	Type string
	// Keys is the parsed form of Path. It is nil if Path contains [] or *.
	Keys values.Path
}

// maxKeys limits the result of Keys.
const maxKeys = 20_000

// Keys returns the keys that the schema declares in any branch, sorted by path. The keys of a recursive subschema are
// listed once. The bool is true if the list was truncated.
func (s *Schema) Keys() (keys []Keyed, more bool) {
	k := &keyLister{open: map[string]bool{}}
	k.list(newNode(s.compiled), nil)
	return k.keys, k.more
}

type keyLister struct {
	open map[string]bool // the nodes on the current path
	keys []Keyed
	more bool
}

func (k *keyLister) list(n node, path values.Path) {
	if k.more = len(k.keys) >= maxKeys; k.more || n.never || len(path) > maxNesting {
		return
	}
	if len(path) > 0 && path[len(path)-1].Index != anyItem {
		key := Keyed{Path: pathText(path), Type: n.types().String()}
		if !slices.ContainsFunc(path, func(s values.Step) bool { return s.IsIndex }) {
			key.Keys = path
		}
		k.keys = append(k.keys, key)
	}
	all := newNode(n.may...)
	id := all.id()
	if k.open[id] {
		return
	}
	k.open[id] = true
	defer delete(k.open, id)
	below := func(path values.Path, pick func(*subschema) []*subschema) {
		if list := collect(all.must, pick); len(list) > 0 {
			k.list(newNode(list...), path)
		}
	}
	for _, key := range named(all.must) {
		below(path.Key(key), func(s *subschema) []*subschema { return asList(s.Properties[key]) })
	}
	below(someKey(path), func(s *subschema) []*subschema {
		additional, _ := s.AdditionalProperties.(*subschema)
		return slices.AppendSeq(asList(additional), maps.Values(s.PatternProperties))
	})
	below(someItem(path), func(s *subschema) []*subschema {
		return slices.DeleteFunc(slices.Concat(items(s)), func(s *subschema) bool { return s.Always != nil })
	})
}
