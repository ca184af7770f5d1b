package yamltext

import (
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// MayHaveAliases reports whether a UTF-8 text may contain both an anchor and an alias.
func MayHaveAliases(text string) bool {
	return mayHold(text, '&') && mayHold(text, '*')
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

// MaxExpanded is where Expanded stops counting, to avoid an overflow.
const MaxExpanded = 1 << 29

// Expanded returns the size of a document with its aliases expanded. Helm's parser limits only the number of added
// nodes, so thousands of aliases of one long string could exhaust the memory.
func Expanded(document *yamlv3.Node) int { return expansion{}.of(document) }

// expansion holds the sizes of anchors. An anchor precedes its aliases, so its size is already known. Helm's parser
// rejects an alias inside its own anchor.
type expansion map[*yamlv3.Node]int

func (e expansion) of(n *yamlv3.Node) int {
	if n.Kind == yamlv3.AliasNode {
		return e[n.Alias]
	}
	size := len(n.Value) + 1
	for _, child := range n.Content {
		size = min(size+e.of(child), MaxExpanded)
	}
	if n.Anchor != "" {
		e[n] = size
	}
	return size
}
