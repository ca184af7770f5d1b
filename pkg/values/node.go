package values

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	yamlv2 "go.yaml.in/yaml/v2"
	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// maxDepth limits recursion into nodes. It is the limit of Helm's parser.
const maxDepth = 10_000

const maxWarnings = 1_000

// entry is one key of a mapping, with its nodes.
type entry struct {
	key        string // the key as Helm reads it
	keyNode    *yamlv3.Node
	value      *yamlv3.Node
	at         int // index among the mapping's keys, including duplicates
	start, end int // half-open range of lines, from 0, including the comments above the key
}

// entries returns the keys of a mapping in text order. If a key is repeated, only the last one counts. It returns nil
// if n is not a mapping, or has a merge key (<<) or an invalid key.
func entries(n *yamlv3.Node) []entry {
	if n == nil || n.Kind != yamlv3.MappingNode {
		return nil
	}
	out := make([]entry, 0, len(n.Content)/2)
	seen := make(map[string]int, len(n.Content)/2)
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		if isMerge(key) {
			return nil
		}
		text, _, err := readKey(key)
		if err != nil {
			return nil
		}
		if last, ok := seen[text]; ok {
			out[last].keyNode = nil
		}
		seen[text] = len(out)
		out = append(out, entry{key: text, keyNode: key, value: n.Content[i+1], at: i / 2})
	}
	if len(seen) == len(out) {
		return out
	}
	last := out[:0]
	for _, e := range out {
		if e.keyNode != nil {
			last = append(last, e)
		}
	}
	return last
}

func isMerge(key *yamlv3.Node) bool {
	return key.Kind == yamlv3.ScalarNode && key.Value == "<<" && (key.Style == 0 || key.Tag == "!!merge")
}

// readKey returns a key as the string that Helm converts it to. The second result includes the key's type, so it
// differs for 8080 and "8080". Only ambiguous keys are passed to Helm's parser.
func readKey(n *yamlv3.Node) (text, identity string, err error) {
	n = resolveAlias(n)
	if n == nil || n.Kind != yamlv3.ScalarNode {
		return "", "", fmt.Errorf("a key is a list or a map")
	}
	tag := coreTag(n)
	if tag == "" && (n.Style != 0 || plainText(n.Value)) {
		return n.Value, "text", nil
	}
	var key []any
	if err := yamlv2.Unmarshal([]byte("- "+tag+quoteUnlessPlain(n)), &key); err != nil || len(key) != 1 {
		return "", "", fmt.Errorf("invalid key")
	}
	switch k := key[0].(type) {
	case string:
		return k, "text", nil
	case int:
		return strconv.Itoa(k), "number " + strconv.Itoa(k), nil
	case int64:
		return strconv.FormatInt(k, 10), "number " + strconv.FormatInt(k, 10), nil
	case float64:
		return floatKey(k), "float " + strconv.FormatFloat(k, 'g', -1, 64), nil
	case bool:
		return strconv.FormatBool(k), "boolean", nil
	default:
		return "", "", fmt.Errorf("unsupported key type")
	}
}

// coreTag returns a scalar's explicit tag and a trailing space, if Helm's parser interprets that tag. Otherwise it
// returns "". The parser reads a scalar with any other tag as a string.
func coreTag(n *yamlv3.Node) string {
	if n.Style&yamlv3.TaggedStyle == 0 {
		return ""
	}
	switch n.Tag {
	case "!!str", "!!bool", "!!int", "!!float", "!!null", "!!timestamp", "!!binary":
		return n.Tag + " "
	}
	return ""
}

// restoreTag tags a scalar as !!str if a lone "!" precedes it. The "!" marks a string, but yaml.v3 drops that mark.
func (d *Document) restoreTag(n *yamlv3.Node) {
	if n.Kind == yamlv3.ScalarNode && n.Style == 0 && strings.HasPrefix(d.from(n.Line, n.Column), "!") {
		n.Tag, n.Style = "!!str", yamlv3.TaggedStyle
	}
}

// floatKey formats a float key as sigs.k8s.io/yaml does, with 32-bit precision.
func floatKey(f float64) string {
	switch {
	case math.IsInf(f, 1):
		return ".inf"
	case math.IsInf(f, -1):
		return "-.inf"
	case math.IsNaN(f):
		return ".nan"
	}
	return strconv.FormatFloat(f, 'g', -1, 32)
}

// plainText reports whether an unquoted scalar is certainly a string: it starts with a letter, "_" or "/", and is not a
// YAML 1.1 boolean or null.
func plainText(s string) bool {
	if s == "" {
		return false
	}
	c := s[0] | 0x20
	return (c >= 'a' && c <= 'z' || s[0] == '_' || s[0] == '/') && !reservedWord(s)
}

func reservedWord(s string) bool {
	switch strings.ToLower(s) {
	case "y", "n", "yes", "no", "on", "off", "true", "false", "null":
		return true
	}
	return false
}

// inspect collects the warnings for n and its children, and sets d.lossy. It rejects keys such as 8080 and "8080" in
// one map: sigs.k8s.io/yaml makes them one JSON key, and Go's random map order picks the value.
func (d *Document) inspect(n *yamlv3.Node, depth int) error {
	if n == nil || depth > maxDepth {
		return nil
	}
	for _, child := range n.Content {
		d.restoreTag(child)
	}
	if n.Kind == yamlv3.MappingNode {
		if err := d.checkMapping(n); err != nil {
			return err
		}
	}
	if n.Kind == yamlv3.ScalarNode && n.Style == 0 && len(d.Renamed) < maxWarnings {
		if pasted := yamltext.Pasted(n.Value); pasted != "" {
			d.Renamed = append(d.Renamed, Warning{Line: n.Line, Column: n.Column, Message: pasted})
		}
	}
	d.lossy = d.lossy || n.Kind == yamlv3.ScalarNode && n.Style == 0 && lossyNumber(n.Value)
	for _, child := range n.Content {
		if err := d.inspect(child, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func (d *Document) checkMapping(n *yamlv3.Node) error {
	type first struct {
		line     int
		identity string
		value    *yamlv3.Node
	}
	seen := make(map[string]first, len(n.Content)/2)
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		if isMerge(key) {
			continue
		}
		text, identity, err := readKey(key)
		if err != nil {
			continue // Helm has accepted the key; only its text is unknown
		}
		if key.Kind == yamlv3.ScalarNode && key.Style == 0 && text != key.Value && len(d.Renamed) < maxWarnings {
			d.Renamed = append(d.Renamed, Warning{Line: key.Line, Column: key.Column, Message: renamed(identity, text)})
		}
		before, twice := seen[text]
		seen[text] = first{line: key.Line, identity: identity, value: n.Content[i+1]}
		switch {
		case !twice:
		case before.identity == identity && identity != "float NaN": // two NaNs are distinct keys of a Go map
			if len(d.Warnings) == maxWarnings {
				continue
			}
			cause := DuplicateKey(before.line+d.above, key.Line+d.above)
			warning := warningAt(key.Line, key.Column, cause, "Helm uses only the last")
			warning.FirstLine = before.line + d.above
			warning.LosesValue = isLostIn(before.value, n.Content[i+1])
			d.Warnings = append(d.Warnings, warning)
		default:
			const format = "duplicate key with different types on lines %d and %d"
			err := errorAt(d.Name, key.Line, key.Column, format, before.line+d.above, key.Line+d.above)
			return err.WithHint("remove one, or Helm picks at random")
		}
	}
	return nil
}

// isLostIn reports whether a node has a value that another one lacks at the same place. A null and an empty map or list have none.
func isLostIn(first, last *yamlv3.Node) bool {
	first, last = resolveAlias(first), resolveAlias(last)
	switch first.Kind {
	case yamlv3.MappingNode:
		kept := valueNodes(last)
		return slices.ContainsFunc(entries(first), func(e entry) bool { return isLostIn(e.value, cmp.Or(kept[e.key], &yamlv3.Node{})) })
	case yamlv3.SequenceNode:
		for i, item := range first.Content {
			if isLostIn(item, cmp.Or(itemNode(last, i), &yamlv3.Node{})) {
				return true
			}
		}
		return false
	}
	return first.ShortTag() != "!!null" && (last.Kind != yamlv3.ScalarNode || first.Value != last.Value)
}

// renamed describes how Helm rewrites a key. It quotes no number, which could be a secret.
func renamed(identity, text string) string {
	if identity == "boolean" {
		return "Helm reads this key as " + text
	}
	return "Helm reads this key as a number and reformats it"
}

// valueNodes returns a mapping's value nodes by key, following an alias. It returns nil if entries returns nil.
func valueNodes(n *yamlv3.Node) map[string]*yamlv3.Node {
	list := entries(resolveAlias(n))
	if list == nil {
		return nil
	}
	out := make(map[string]*yamlv3.Node, len(list))
	for _, e := range list {
		out[e.key] = e.value
	}
	return out
}

func itemNode(n *yamlv3.Node, i int) *yamlv3.Node {
	n = resolveAlias(n)
	if n == nil || n.Kind != yamlv3.SequenceNode || i < 0 || i >= len(n.Content) {
		return nil
	}
	return n.Content[i]
}

func resolveAlias(n *yamlv3.Node) *yamlv3.Node {
	for n != nil && n.Kind == yamlv3.AliasNode {
		n = n.Alias
	}
	return n
}
