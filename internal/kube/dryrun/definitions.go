package dryrun

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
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

// Source returns the CRDs of a kind that one place has, such as the output of an app.
type Source func(ctx context.Context, group, kind string) []*Definition

// Chain returns Definitions that ask the sources in turn, until one has the kind. It searches once for each kind.
func Chain(sources ...Source) Definitions { return &chain{sources: sources} }

type chain struct {
	sources []Source
	found   concurrent.Cache[[2]string, []*Definition]
}

func (c *chain) Find(ctx context.Context, group, kind string) []*Definition {
	return c.found.Get([2]string{group, kind}, func() []*Definition {
		for _, source := range c.sources {
			if found := source(ctx, group, kind); len(found) > 0 {
				return found
			}
		}
		return nil
	})
}

// FindIn returns the CRDs of a kind among YAML or JSON documents. It parses only those that have its words, because a
// chart can have megabytes of CRDs.
func FindIn(texts []manifest.Text, group, kind string) []*Definition {
	var found []*Definition
	seen := map[string]bool{}
	for _, text := range texts {
		if !MayDefine(text.Content, group, kind) {
			continue
		}
		for _, document := range yamltext.Split(text.Content) {
			if seen[document] || !MayDefine(document, group, kind) {
				continue
			}
			seen[document] = true
			object, err := values.DecodeObject(DefinitionKind, []byte(document))
			if err == nil && object["apiVersion"] == "apiextensions.k8s.io/v1" && Defines(object, group, kind) {
				found = append(found, &Definition{Object: object})
			}
		}
	}
	return found
}

// Defines reports whether an object is the CRD of a kind.
func Defines(object map[string]any, group, kind string) bool {
	return object["kind"] == DefinitionKind && kubefields.NestedString(object, "spec", "group") == group && kubefields.NestedString(object, "spec", "names", "kind") == kind
}

// MayDefine reports whether a text, which may be a template, has the words of a CRD for the kind.
func MayDefine(text, group, kind string) bool {
	return strings.Contains(text, DefinitionKind) && hasField(text, "group", group) && hasField(text, "kind", kind)
}

// ByGroup lists each text under the API groups whose CRDs it may have. That saves searching megabytes for each kind.
func ByGroup(texts []string) map[string][]string {
	index := map[string][]string{}
	for _, text := range texts {
		for group := range valuesOf(text, "group") {
			index[group] = append(index[group], text)
		}
	}
	return index
}

// valuesOf returns the words that hasField can find for a key. Some of them can be prose.
func valuesOf(text, key string) map[string]bool {
	words := map[string]bool{}
	for found := true; found; {
		_, text, found = strings.Cut(text, key)
		value := strings.TrimLeft(text, beforeValue)
		if end := strings.IndexAny(value[:min(len(value), maxGroup+1)], afterValue); end >= 0 {
			words[value[:end]] = true
		} else if len(value) <= maxGroup {
			words[value] = true
		}
	}
	return words
}

const (
	// The characters that can stand between a key and its value, and those that can end the value.
	beforeValue, afterValue = ":\"' \t\r\n", "\"' \t\r\n,}"
	// maxGroup is the length of the longest API group.
	maxGroup = 253
)

// hasField reports whether a key comes before a value, with only a colon, quotes and spaces between them.
func hasField(text, key, value string) bool {
	if value == "" {
		return false
	}
	for from := 0; ; {
		i := strings.Index(text[from:], value)
		if i < 0 {
			return false
		}
		before := strings.TrimRight(text[:from+i], beforeValue)
		from += i + len(value)
		ends := from == len(text) || strings.ContainsRune(afterValue, rune(text[from]))
		if ends && strings.HasSuffix(before, key) {
			return true
		}
	}
}
