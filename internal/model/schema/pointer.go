package schema

import (
	"net/url"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// tokens splits a JSON pointer from the library, and decodes percent-encoding, ~0 and ~1.
func tokens(pointer string) []string {
	pointer = strings.TrimPrefix(pointer, "/")
	if pointer == "" {
		return nil
	}
	list := strings.Split(pointer, "/")
	for i, token := range list {
		if plain, err := url.PathUnescape(token); err == nil {
			token = plain
		}
		list[i] = strings.ReplaceAll(strings.ReplaceAll(token, "~1", "/"), "~0", "~")
	}
	return list
}

// index parses token as an index into a list of the given length. It returns -1 if the index is invalid.
func index(token string, length int) int {
	i, err := strconv.Atoi(token)
	if err != nil || i < 0 || i >= length {
		return -1
	}
	return i
}

// at returns the subschema that contains the keyword at location, or nil.
func (s *Schema) at(location string) map[string]any {
	document, pointer, _ := strings.Cut(location, "#")
	here, ok := s.others[document]
	if !ok {
		here = s.doc
	}
	list := tokens(pointer)
	_, here = resolve(here, list[:max(len(list)-1, 0)])
	m, _ := here.(map[string]any)
	return m
}

// resolve follows the tokens of a JSON pointer into a tree. The tree determines whether a number is an index or a key.
func resolve(here any, steps []string) (values.Path, any) {
	var path values.Path
	for _, token := range steps {
		switch v := here.(type) {
		case map[string]any:
			path, here = path.Key(token), v[token]
		case []any:
			i := index(token, len(v))
			if i < 0 {
				return path, nil
			}
			path, here = path.Index(i), v[i]
		default: // propertyNames has validated the name of a key, not its value
			return path.Key(token), nil
		}
	}
	return path, here
}
