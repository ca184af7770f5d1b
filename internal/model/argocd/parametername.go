package argocd

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// shownName returns a parameter name for messages. It hides the text after "=" or ",", which may be a value.
func shownName(name string) string {
	if i := strings.IndexAny(name, "=,"); i >= 0 {
		return name[:i+1] + "..."
	}
	return name
}

// maxIndex limits a list index in a parameter name, because Helm allocates a list of that length.
const maxIndex = 1000

// parseName parses a parameter name as Helm's strvals does: dots separate keys, brackets enclose indexes, and a
// backslash escapes the next character.
func parseName(name string) (values.Path, error) {
	var path values.Path
	var part strings.Builder
	inIndex, closed := false, false // closed is true directly after the end of an index
	key := func() error {
		if part.Len() == 0 {
			return errors.New("its name has an empty part")
		}
		path = append(path, values.Step{Key: part.String()})
		part.Reset()
		return nil
	}
	for i := 0; i < len(name); i++ {
		c := name[i]
		switch {
		case closed && c != '[' && c != '.':
			return nil, errors.New("its name has text after an index")
		case c == '\\':
			if i++; i == len(name) {
				return nil, errors.New("its name ends in a backslash")
			}
			part.WriteByte(name[i])
		case inIndex && c == ']':
			index, err := strconv.Atoi(part.String())
			if err != nil || index < 0 {
				return nil, errors.New("its name has a non-numeric index")
			}
			if index > maxIndex {
				return nil, fmt.Errorf("its name has an index above %d", maxIndex)
			}
			path = append(path, values.Step{Index: index, IsIndex: true})
			part.Reset()
			inIndex, closed = false, true
		case inIndex:
			part.WriteByte(c)
		case c == '[' || c == '.':
			if !closed {
				if err := key(); err != nil {
					return nil, err
				}
			}
			inIndex, closed = c == '[', false
		case c == '=' || c == ',':
			return nil, fmt.Errorf("its name contains %q", string(c))
		default:
			part.WriteByte(c)
		}
	}
	switch {
	case inIndex:
		return nil, errors.New("its name has an unclosed index")
	case closed:
		return path, nil
	}
	if err := key(); err != nil {
		return nil, err
	}
	return path, nil
}

// pathTree is a trie of the parameter paths seen so far.
type pathTree struct {
	name  string // the parameter whose path ends at this node, or else the first below it
	count int    // number of parameters at or below this node
	ends  bool
	next  map[values.Step]*pathTree
}

// add inserts a parameter's path, and returns the name of an earlier parameter that overlaps it. Two paths overlap if
// one is a prefix of the other, or if they use the same node as a list and as a map.
func (s *pathTree) add(path values.Path, name string) (other string, overlap bool) {
	at := s
	for _, step := range path {
		if at.ends {
			return at.name, true
		}
		for sibling, node := range at.next {
			if sibling.IsIndex != step.IsIndex {
				return node.name, true
			}
			break // one sibling is enough: they are all indexes or all keys
		}
		child, ok := at.next[step]
		if !ok {
			child = &pathTree{name: name}
			if at.next == nil {
				at.next = map[values.Step]*pathTree{}
			}
			at.next[step] = child
		}
		at = child
		at.count++
	}
	if at.ends || len(at.next) > 0 {
		return at.name, true
	}
	at.ends, at.name = true, name
	return "", false
}

// dropsEmpty reports whether the parameter order decides if Helm keeps an empty value at path. When an empty value is
// assigned to a key inside a list item, strvals keeps the item only if an earlier parameter created the list.
func (s *pathTree) dropsEmpty(path values.Path) bool {
	if path[len(path)-1].IsIndex {
		return false
	}
	at := s
	for _, step := range path {
		if step.IsIndex {
			return at.count > 1
		}
		at = at.next[step]
	}
	return false
}
