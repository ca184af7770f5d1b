package config

import (
	"cmp"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxShown is how many bytes of the file a message may quote.
const maxShown = 64

// mapping returns the values of a map by key, or nil if n is not a map. The keys argument lists the allowed keys.
func (r *reader) mapping(n *yaml.Node, what, keys string) map[string]*yaml.Node {
	if n.Kind != yaml.MappingNode {
		r.problem(n, fmt.Sprintf("%s is %s, not a map", what, kindOf(n)), finding.Prose("write it as a map with the keys "+keys))
		return nil
	}
	known := map[string]bool{}
	for key := range strings.SplitSeq(keys, ", ") {
		known[key] = true
	}
	values := map[string]*yaml.Node{}
	var merged []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		before, again := values[key.Value]
		switch value := n.Content[i+1]; {
		case key.Tag == "!!merge" && value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		case key.Tag == "!!merge":
			merged = append(merged, value)
		case key.Kind != yaml.ScalarNode || key.Tag != "!!str" || !known[key.Value]:
			r.problem(key, fmt.Sprintf("%s has an unknown key %s", what, quoteKey(key)), finding.Prose("the known keys are "+keys))
		case again:
			r.problem(key, fmt.Sprintf("duplicate key %s (first at line %d)", key.Value, before.Line), "keep one of the two")
		default:
			values[key.Value] = value
		}
	}
	for _, other := range merged { // the map's own keys win; among merged maps, the first wins
		for key, value := range r.mapping(other, what, keys) {
			values[key] = cmp.Or(values[key], value)
		}
	}
	return values
}

// list returns the items of a list. Null counts as an empty list, because all entries may be commented out.
func (r *reader) list(n *yaml.Node, key string) []*yaml.Node {
	switch {
	case n == nil || isNull(n):
		return nil
	case n.Kind != yaml.SequenceNode:
		r.problem(n, fmt.Sprintf("%s is %s, not a list", key, kindOf(n)), `write its entries as a list, each with "- "`)
		return nil
	}
	return n.Content
}

// text returns the string under a key of an entry. It reports a problem if the string is missing or blank.
func (r *reader) text(entry *yaml.Node, fields map[string]*yaml.Node, key string, next finding.Advice) string {
	n := fields[key]
	switch {
	case n == nil:
		r.problem(entry, "the entry has no "+key, next)
	case isNull(n), n.Kind == yaml.ScalarNode && strings.TrimSpace(n.Value) == "":
		r.problem(n, key+" is empty", next)
	case n.Kind != yaml.ScalarNode:
		r.problem(n, fmt.Sprintf("%s is %s, not a string", key, kindOf(n)), next)
	case n.Tag != "!!str":
		r.problem(n, fmt.Sprintf("%s is %s, not a string", key, kindOf(n)), "put it in quotes")
	default:
		return strings.TrimSpace(n.Value)
	}
	return ""
}

// app returns the ID under the "app" key, or the zero ID if it is missing or invalid.
func (r *reader) app(entry *yaml.Node, fields map[string]*yaml.Node) app.ID {
	const next = "write it as namespace/releaseName, such as gitea/gitea-valkey"
	text := r.text(entry, fields, "app", next)
	if text == "" {
		return app.ID{}
	}
	id, err := app.Parse(text)
	switch {
	case err != nil && len(text) > maxShown:
		r.problem(fields["app"], "app: "+app.ErrInvalid.Error(), next)
	case err != nil:
		r.problem(fields["app"], "app: "+err.Error(), next)
	default:
		return id
	}
	return app.ID{}
}

func isNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }

func kindOf(n *yaml.Node) string {
	switch n.Kind {
	case yaml.MappingNode:
		return "a map"
	case yaml.SequenceNode:
		return "a list"
	}
	switch n.Tag {
	case "!!str":
		return "a string"
	case "!!bool":
		return "a boolean"
	case "!!int", "!!float":
		return "a number"
	case "!!null":
		return "empty"
	}
	return "a value with the tag " + shorten(n.Tag)
}

func quoteKey(key *yaml.Node) string {
	if key.Kind != yaml.ScalarNode {
		return "that is " + kindOf(key)
	}
	return shorten(key.Value)
}

func shorten(s string) string {
	if len(s) > maxShown {
		s = strings.ToValidUTF8(s[:maxShown], "") + "..."
	}
	return fmt.Sprintf("%q", s)
}
