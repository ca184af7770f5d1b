package schema

import (
	"net/url"
	"strings"
)

// idSet collects a schema's IDs and anchors. Helm rejects duplicates, but our version of jsonschema misses some.
type idSet struct {
	base      string          // the base URL of the current subschema
	seen      map[string]bool // IDs and anchors, as absolute URLs
	duplicate string          // the alphabetically first duplicate, or ""
}

func (n *idSet) add(name string) {
	if n.seen[name] && (n.duplicate == "" || name < n.duplicate) {
		n.duplicate = name
	}
	n.seen[name] = true
}

// enter records the ID and anchors of a subschema, and makes the ID the base URL. It returns a function that restores
// the previous base URL.
func (n *idSet) enter(m map[string]any, draft int) (leave func()) {
	before := n.base
	leave = func() { n.base = before }
	word := "$id"
	if draft == 4 {
		word = "id"
	}
	if _, ref := m["$ref"]; ref && draft != 0 {
		return leave // drafts up to 7 ignore the siblings of $ref
	}
	id, _ := m[word].(string)
	id, anchor, _ := strings.Cut(id, "#")
	if id != "" {
		if base, err := url.Parse(before); err == nil {
			if u, err := base.Parse(id); err == nil {
				id = u.String()
			}
		}
		n.base = id
		n.add(id)
	}
	if len(n.seen) == 0 {
		n.add(n.base) // a root without an ID
	}
	anchors := []string{anchor}
	if draft == 0 {
		first, _ := m["$anchor"].(string)
		second, _ := m["$dynamicAnchor"].(string)
		if anchors = []string{first}; second != first {
			anchors = append(anchors, second)
		}
	}
	for _, a := range anchors {
		if a != "" && !strings.HasPrefix(a, "/") { // a fragment with a leading slash is a JSON pointer
			n.add(n.base + "#" + a)
		}
	}
	return leave
}
