package values

import (
	"fmt"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// checkAliases returns an error if expanding the aliases adds more bytes than the limit. Helm's parser limits only the
// number of added nodes, so thousands of aliases of one long string could exhaust the memory.
func checkAliases(name, text string, limit int) error {
	if !mayHold(text, '&') || !mayHold(text, '*') {
		return nil
	}
	var size int
	if document, _, err := firstDocument(text); err == nil {
		size = (&expansion{sizes: map[*yamlv3.Node]int{}}).of(document, 0)
	} else {
		size = len(text) * strings.Count(text, "*")
	}
	if size > limit+len(text) {
		return &Error{Name: name, Message: fmt.Sprintf("the YAML is larger than %d MiB with aliases expanded", max(limit>>20, 1))}
	}
	return nil
}

// mayHold reports whether the text may contain an anchor (mark '&') or an alias (mark '*'). Only a mark that starts a
// word and precedes a name counts. This avoids a second parse for cron schedules, && and query strings.
func mayHold(text string, mark byte) bool {
	for i := 0; i+1 < len(text); i++ {
		next := strings.IndexByte(text[i:], mark)
		if next < 0 {
			return false
		}
		i += next
		if i+1 < len(text) && nameByte(text[i+1]) && (i == 0 || text[i-1] != mark && !nameByte(text[i-1])) {
			return true
		}
	}
	return false
}

func nameByte(c byte) bool {
	return c >= '0' && c <= '9' || c|0x20 >= 'a' && c|0x20 <= 'z' || c == '_' || c == '-'
}

// expansion computes the size of a document with its aliases expanded. An anchor precedes its aliases, so its size is
// already known. Helm's parser rejects an alias inside its own anchor.
type expansion struct {
	sizes map[*yamlv3.Node]int
}

func (e *expansion) of(n *yamlv3.Node, depth int) int {
	if n.Kind == yamlv3.AliasNode {
		return e.sizes[n.Alias]
	}
	size := len(n.Value) + 1
	if depth <= maxDepth {
		for _, child := range n.Content {
			size = min(size+e.of(child, depth+1), 2*MaxSize) // capped to avoid overflow
		}
	}
	if n.Anchor != "" {
		e.sizes[n] = size
	}
	return size
}
