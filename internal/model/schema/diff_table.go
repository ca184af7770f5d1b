package schema

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Values of Change.Keyword that are not JSON Schema keywords.
const (
	keywordFalse = "false" // no value is allowed
	keywordSize  = "size"  // the comparison was truncated
)

// table compares two schemas key by key, and holds at most one change for each key and keyword.
type table struct {
	equality
	before, after *Schema
	strict        bool               // compare added keys like existing keys
	open          map[[2]string]bool // node pairs on the current path, to stop recursion
	changes       map[[2]string]Change
	breaking      int
	cut           bool
}

// add records a change. If there are several changes for one key and keyword, the first breaking one wins.
func (t *table) add(c Change) {
	c.Path = pathText(c.path)
	cell := [2]string{c.Path, c.Keyword}
	switch first, ok := t.changes[cell]; {
	case !ok, c.Breaking && !first.Breaking:
		t.changes[cell] = c
	case first.Kind == Narrowed && c.Kind == Widened:
		if first.Kind = Changed; c.Keyword == "type" {
			first.Kind = Retyped
		}
		t.changes[cell] = first
	}
	if c.Breaking {
		t.breaking++
	}
}

// compare compares the rows of one key, then those of its children.
func (t *table) compare(a, b node, path values.Path) {
	if a.never || b.never {
		t.forbidden(a, b, path)
		return
	}
	pair := [2]string{a.id(), b.id()}
	if t.cut || t.open[pair] || t.equal(a.must, b.must) {
		return
	}
	t.left -= 1 + len(path)/4 // a deep path takes longer to format
	if t.cut = t.left < 0 || len(path) > maxNesting || t.breaking > maxChanges; t.cut {
		return
	}
	from, to := newRow(t.before, a, path), newRow(t.after, b, path)
	if len(path) > 0 || (a.types()|b.types()) == typeObject { // revisit a root if newRow dropped some of its types
		t.open[pair] = true
		defer delete(t.open, pair)
	}
	for _, c := range t.stricter(from, to, path) {
		c.Kind, c.Breaking = Narrowed, true
		t.add(c)
	}
	for _, c := range t.stricter(to, from, path) {
		c.Kind, c.Old, c.New, c.Unknown = Widened, c.New, c.Old, false
		t.add(c)
	}
	if from.enum != nil || to.enum != nil {
		return // the enum's values were validated as a whole
	}
	if from.types&to.types&typeObject != 0 {
		t.namedKeys(a, b, path)
		t.otherKeys(a, b, path)
	}
	if from.types&to.types&typeArray != 0 {
		t.items(a, b, path)
	}
}

// forbidden compares two nodes, at least one of which allows no value.
func (t *table) forbidden(a, b node, path values.Path) {
	c := Change{path: path, Kind: Narrowed, Breaking: b.never, Keyword: keywordFalse, New: "nothing"}
	if len(path) > 0 && path[len(path)-1].Index == anyKey {
		c.Keyword, c.Old, c.New = "additionalProperties", "any key", "no other key"
	}
	if a.never {
		c.Kind, c.Old, c.New = Widened, c.New, c.Old
	}
	if a.never != b.never {
		t.add(c)
	}
}

func (t *table) namedKeys(a, b node, path values.Path) {
	for _, key := range named(slices.Concat(a.must, b.must)) {
		t.left--
		x, y, at := a.key(key), b.key(key), path.Key(key)
		was, is := !x.never && a.declares(key), !y.never && b.declares(key)
		switch {
		case is && !was:
			t.add(Change{path: at, Kind: Came, New: y.types().String()})
		case is, was && b.freeForm() && !y.never:
			t.compare(x, y, at)
		case was, a.freeForm() && !x.never:
			t.add(Change{path: at, Kind: Went, Old: x.types().String(), Breaking: y.never})
		}
		if t.strict && !was {
			t.compare(x, y, at)
		}
	}
}

// otherKeys compares the keys that match no pattern, and then those of each pattern.
func (t *table) otherKeys(a, b node, path values.Path) {
	additional := func(s *subschema) []*subschema { return asList(s.AdditionalProperties) }
	t.compare(a.below(additional), b.below(additional), someKey(path))
	for _, pattern := range patterns(slices.Concat(a.must, b.must)) {
		// A key that matches this pattern may also match another pattern, and then additionalProperties does not apply. To
		// find every breaking change, assume that this happens in the old schema but not in the new one.
		x := a.below(func(s *subschema) []*subschema {
			if len(s.PatternProperties) > 0 {
				return asList(byPattern(s)[pattern])
			}
			return additional(s)
		})
		y := b.below(func(s *subschema) []*subschema {
			if sub := byPattern(s)[pattern]; sub != nil {
				return asList(sub)
			}
			return additional(s)
		})
		t.compare(x, y, someKey(path))
	}
}

func (t *table) items(a, b node, path values.Path) {
	length := 0
	for _, s := range slices.Concat(a.must, b.must) {
		first, _ := items(s)
		length = max(length, len(first))
	}
	for i := range length {
		t.compare(a.item(i), b.item(i), path.Index(i))
	}
	t.compare(a.item(length), b.item(length), someItem(path))
}
