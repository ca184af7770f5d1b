package limit

import (
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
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
	if !utf8.ValidString(text) { // The parsers decode UTF-16 by its byte order mark.
		text = string(yamltext.AsUTF8([]byte(text)))
	}
	if len(text) > maxEntries {
		if _, most := Entries(text); most > maxEntries {
			return Errorf("a document of more than %d keys and list items", maxEntries)
		}
	}
	if yamltext.MayHaveAliases(text) && expandedText(text) > len(text)+maxAliased {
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
	for size <= yamltext.MaxExpanded {
		var document yamlv3.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return len(text) * strings.Count(text, "*")
		}
		size += yamltext.Expanded(&document)
	}
	return size
}
