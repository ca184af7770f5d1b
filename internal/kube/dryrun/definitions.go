package dryrun

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DefinitionKind is the kind of a CRD.
const DefinitionKind = "CustomResourceDefinition"

// Definition is one CRD. A Server compiles it once for each pointer.
type Definition struct {
	Object map[string]any
}

// Definitions finds CRDs. An implementation must be safe for concurrent use.
type Definitions interface {
	// Find returns the CRDs of a kind. A repo can have several, such as one for each environment.
	Find(ctx context.Context, group, kind string) []*Definition
}

// Index holds CRDs as text, and parses only those that are asked for: a chart can have megabytes of them. The zero value
// is empty, and it is safe for concurrent use.
type Index struct {
	mutex     sync.Mutex
	documents []*document
	added     map[string]bool
}

type document struct {
	text string
	// parse returns nil if the text is no CRD.
	parse func() *Definition
}

var separator = regexp.MustCompile(`^---[ \t]*(#.*)?\r?\n?$`)

// split returns the documents of a text. It goes by lines, because a regular expression takes long to search megabytes.
func split(text string) []string {
	var parts []string
	var start, end int
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "---") && separator.MatchString(line) {
			parts = append(parts, text[start:end])
			start = end + len(line)
		}
		end += len(line)
	}
	return append(parts, text[start:])
}

// Add adds the CRDs among the YAML or JSON documents of a text. It passes over all others, and those that it has.
func (x *Index) Add(text string) {
	if !strings.Contains(text, DefinitionKind) {
		return
	}
	parts := split(text)
	x.mutex.Lock()
	defer x.mutex.Unlock()
	if x.added == nil {
		x.added = map[string]bool{}
	}
	for _, part := range parts {
		if x.added[part] || !strings.Contains(part, DefinitionKind) {
			continue
		}
		x.added[part] = true
		parse := sync.OnceValue(func() *Definition { return parseDefinition(part) })
		x.documents = append(x.documents, &document{text: part, parse: parse})
	}
}

func parseDefinition(text string) *Definition {
	object, err := values.DecodeObject(DefinitionKind, []byte(text))
	if err != nil || object["kind"] != DefinitionKind || object["apiVersion"] != "apiextensions.k8s.io/v1" {
		return nil
	}
	return &Definition{Object: object}
}

// Find implements Definitions.
func (x *Index) Find(_ context.Context, group, kind string) []*Definition {
	x.mutex.Lock()
	documents := slices.Clone(x.documents)
	x.mutex.Unlock()
	var found []*Definition
	for _, d := range documents {
		if !MayDefine(d.text, group, kind) {
			continue
		}
		definition := d.parse()
		if definition == nil {
			continue
		}
		spec := definition.Object["spec"]
		if kube.NestedString(spec, "group") == group && kube.NestedString(spec, "names", "kind") == kind {
			found = append(found, definition)
		}
	}
	return found
}

// MayDefine reports whether a text, which may be a template, has the words of a CRD for the kind.
func MayDefine(text, group, kind string) bool {
	return strings.Contains(text, DefinitionKind) && hasField(text, "group", group) && hasField(text, "kind", kind)
}

// hasField reports whether a key stands before a value, with only a colon, quotes and spaces between them.
func hasField(text, key, value string) bool {
	if value == "" {
		return false
	}
	for from := 0; ; {
		i := strings.Index(text[from:], value)
		if i < 0 {
			return false
		}
		before := strings.TrimRight(text[:from+i], ":\"' \t\r\n")
		from += i + len(value)
		ends := from == len(text) || strings.ContainsRune("\"' \t\r\n,}", rune(text[from]))
		if ends && strings.HasSuffix(before, key) {
			return true
		}
	}
}
