package limit

import (
	"errors"
	"io"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/charset"
)

const (
	// maxEntries limits the keys and list items of a document. The largest CRDs have about 20,000.
	maxEntries = 500_000
	// maxAliased limits the bytes that aliases add to a text. An object in a cluster has at most 1.5 MiB.
	maxAliased = 16 << 20
)

// YAML returns an error if a parser would need too much memory for a text of YAML or JSON documents. It takes linear
// time, and does not check the syntax.
func YAML(text string) error {
	if len(text) > maxEntries {
		if _, most := Entries(text); most > maxEntries {
			return Errorf("a document of more than %d keys and list items", maxEntries)
		}
	}
	if MayHaveAliases(text) && expandedText(text) > len(text)+maxAliased {
		return Errorf("YAML aliases that expand to more than %d MiB", maxAliased>>20)
	}
	return nil
}

// TooDeep reports whether a YAML or JSON parser gave up at its own limit of 10,000 levels. Neither has a type for that.
func TooDeep(err error) bool {
	return err != nil && strings.Contains(err.Error(), "exceeded max depth")
}

// Entries returns upper bounds for the keys and list items of all documents in a text, and of the largest one. It counts
// the marks that can introduce one, also inside strings.
func Entries(text string) (all, most int) {
	before := 0 // the entries of earlier documents
	for i := 0; i+1 < len(text); i++ {
		switch next := text[i+1]; text[i] {
		case ',', '[', '{':
			all++
		case ':', '-', '?':
			if next <= ' ' || next > '~' {
				all++
			}
		case '\n':
			if strings.HasPrefix(text[i:], "\n---\n") {
				most = max(most, all-before)
				before = all
			}
		}
	}
	return all, max(most, all-before)
}

// expandedText returns the size of all documents with their aliases expanded, or an upper bound if one is invalid.
func expandedText(text string) (size int) {
	decoder := yamlv3.NewDecoder(strings.NewReader(text))
	for size <= maxExpanded {
		var document yamlv3.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return len(text) * strings.Count(text, "*")
		}
		size += Expanded(&document)
	}
	return size
}

// MayHaveAliases reports whether the text may contain both an anchor and an alias.
func MayHaveAliases(text string) bool {
	isUTF16 := charset.IsUTF16([]byte(text[:min(len(text), 4)]))
	return isUTF16 || mayHold(text, '&') && mayHold(text, '*')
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

// maxExpanded is where Expanded stops counting, to avoid an overflow.
const maxExpanded = 1 << 29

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
		size = min(size+e.of(child), maxExpanded)
	}
	if n.Anchor != "" {
		e[n] = size
	}
	return size
}
