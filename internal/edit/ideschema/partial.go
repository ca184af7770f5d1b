package ideschema

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// node is a JSON schema, or a map of them by name.
type node = map[string]any

// maxNodes stops the inlining of $refs, which can grow a schema exponentially.
const maxNodes = 200_000

// converter turns a chart's schema into a draft 7 schema for a part of its values. It inlines $refs, because keys that
// share a definition have different managed values.
type converter struct {
	oldDraft bool     // drafts up to 7 ignore the keywords next to a $ref
	inlining []string // the $refs that lead to the current schema
	nodes    int
	skipped  []string // the $refs that were not followed
}

// partial returns a schema that accepts null for any key, and any subset of valid values. So it leaves out what only the
// merged values can decide: required, if, not, dependencies and counts of keys. oneOf becomes anyOf, because a subset
// can match several alternatives.
func (c *converter) partial(schema any, root node) node {
	in, _ := schema.(node)
	if id, _ := in["$id"].(string); root == nil || id != "" && id[0] != '#' {
		root = in
	}
	ref, _ := in["$ref"].(string)
	if ref != "" && c.oldDraft {
		in = node{"description": in["description"]}
	}
	c.nodes++
	out, parts := node{}, []node{c.inline(ref, root)}
	for _, key := range slices.Sorted(maps.Keys(in)) {
		value := in[key]
		object, isObject := value.(node)
		switch key {
		case "title", "description", "default", "examples", "pattern", "minLength", "maxLength", "minimum", "maximum",
			"exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minItems", "maxItems", "uniqueItems":
			if _, isBool := value.(bool); value != nil && (!isBool || !strings.HasPrefix(key, "exclusive")) { // as in draft 4
				out[key] = value
			}
		case "type":
			out[key] = including(list(value), "null")
		case "enum":
			out[key] = including(list(value), nil)
		case "const":
			out["enum"] = including([]any{value}, nil)
		case "properties", "patternProperties":
			for _, name := range slices.Sorted(maps.Keys(object)) {
				entry(out, key)[name] = c.partial(object[name], root)
			}
		case "additionalProperties", "items":
			if value == false && key != "items" {
				out[key] = false
			} else if isObject && in["prefixItems"] == nil {
				out[key] = c.partial(value, root)
			}
		case "allOf", "anyOf", "oneOf":
			var each []node
			for _, sub := range list(value) {
				each = append(each, c.partial(sub, root))
			}
			if key == "allOf" {
				parts = append(parts, each...)
			} else {
				out["anyOf"] = each
			}
		}
	}
	return mergeInto(out, parts...)
}

// inline converts the target of a JSON pointer. Any other $ref, and one that recurs, accepts everything.
func (c *converter) inline(ref string, root node) node {
	if ref == "" || slices.Contains(c.inlining, ref) {
		return nil
	}
	address, fragment, _ := strings.Cut(ref, "#")
	pointer, err := url.PathUnescape(fragment)
	steps := strings.Split(pointer, "/")
	var path values.Path
	for _, step := range steps[1:] {
		path = path.Key(strings.NewReplacer("~1", "/", "~0", "~").Replace(step))
	}
	target, found := values.Lookup(root, path)
	if err != nil || !found || steps[0] != "" || address != "" && address != root["$id"] || c.nodes > maxNodes {
		c.skipped = append(c.skipped, ref)
		return nil
	}
	c.inlining = append(c.inlining, ref)
	defer func() { c.inlining = c.inlining[:len(c.inlining)-1] }()
	return c.partial(target, root)
}

// mergeInto copies into n the keywords that it lacks. The result accepts at least what all of the schemas accept.
func mergeInto(n node, others ...node) node {
	for _, other := range others {
		for key, value := range other {
			if key == "properties" || key == "patternProperties" {
				for name, sub := range value.(node) {
					mergeInto(entry(entry(n, key), name), sub.(node))
				}
			} else if n[key] == nil {
				n[key] = value
			}
		}
	}
	return n
}

// property returns the schema of a key, and declares the key unless the chart forbids it.
func property(n node, key string) node {
	properties := entry(n, "properties")
	if other := n["additionalProperties"]; other != nil && properties[key] == nil && n["patternProperties"] == nil {
		if other == false {
			return node{}
		}
		properties[key] = mergeInto(node{}, other.(node))
	}
	return entry(properties, key)
}

func entry(n node, key string) node {
	if n[key] == nil {
		n[key] = node{}
	}
	return n[key].(node)
}

func list(value any) []any {
	if items, ok := value.([]any); ok {
		return items
	}
	return []any{value}
}

func including(items []any, item any) []any {
	if slices.Contains(items, item) {
		return items
	}
	return append(slices.Clip(items), item)
}
