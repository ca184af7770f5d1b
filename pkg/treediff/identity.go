package treediff

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
)

// Path locates a part of a value.
type Path []Step

// Step is the key of a map, or an item of a list. An item is named by a selector or, if IsIndex is set, by its place.
type Step struct {
	Key     string
	Item    Selector
	Index   int
	IsIndex bool
}

// Selector names an item of a list by some of its fields.
type Selector []Field

// Field is a field of an item, or of its metadata, with its value as text.
type Field struct{ Name, Value string }

func (p Path) with(step Step) Path { return slices.Concat(p, Path{step}) }

func (s Step) encode() string {
	if s.Item != nil {
		return "[" + s.Item.encode()
	}
	return "." + s.Key
}

func (s Selector) encode() string {
	var parts []string
	for _, field := range s {
		value := field.Value
		if strings.ContainsAny(value, `,="`) {
			value = strconv.Quote(value)
		}
		parts = append(parts, field.Name+"="+value)
	}
	return strings.Join(parts, ",")
}

// Find returns the indexes of the items that have the selector's fields. If it is the whole identity of some of them, it
// returns only those.
func (s Selector) Find(items []any) (indexes []int) {
	var exact []int
	for i, item := range items {
		fields, _ := item.(map[string]any)
		if slices.ContainsFunc(s, func(f Field) bool { return fieldOf(fields, f.Name) != f }) {
			continue
		}
		indexes = append(indexes, i)
		if len(selectorOf(item)) == len(s) {
			exact = append(exact, i)
		}
	}
	isObject := slices.ContainsFunc(s, func(f Field) bool { return f.Name == "kind" })
	if isObject && len(exact) > 0 {
		return exact
	}
	return indexes
}

// fieldOf returns a scalar field of an item or of its metadata. Its value is "" if there is none.
func fieldOf(item map[string]any, name string) Field {
	value := item[name]
	if metadata, isObject := item["metadata"].(map[string]any); isObject && value == nil {
		value = metadata[name]
	}
	switch value := value.(type) {
	case nil, map[string]any, []any:
		return Field{Name: name}
	case string:
		return Field{Name: name, Value: value}
	}
	return Field{Name: name, Value: encode(value)}
}

// selectorOf returns the identity of an item that is a map, or nil.
func selectorOf(item any) Selector {
	fields, _ := item.(map[string]any)
	kind, name, namespace := fieldOf(fields, "kind"), fieldOf(fields, "name"), fieldOf(fields, "namespace")
	switch {
	case kind.Value != "" && name.Value != "" && namespace.Value != "":
		return Selector{kind, name, namespace}
	case kind.Value != "" && name.Value != "":
		return Selector{kind, name}
	}
	for _, key := range identityKeys() {
		if field := fieldOf(fields, key); field.Value != "" {
			return Selector{field}
		}
	}
	return nil
}

// FlagName returns the name of an item such as --level=debug, or "" if the item is not a flag.
func FlagName(item any) string {
	text, _ := item.(string)
	if name, _, _ := strings.Cut(text, "="); strings.HasPrefix(name, "-") {
		return name
	}
	return ""
}

// identity returns what stays the same when an item is edited, or "" if the item has nothing like that.
func identity(item any) string {
	switch item.(type) {
	case map[string]any:
		return selectorOf(item).encode()
	case []any:
		return ""
	}
	if name := FlagName(item); name != "" {
		return encode(name)
	}
	return encode(item)
}

// indexByIdentity leaves out the items that have no identity.
func indexByIdentity(items []any) map[string][]int {
	places := map[string][]int{}
	for i, item := range items {
		if id := identity(item); id != "" {
			places[id] = append(places[id], i)
		}
	}
	return places
}

// Steps returns the step to each item of a list, for people to read: the shortest identity that is unique, or the index.
func Steps(items []any) []Step {
	selectors := make([]Selector, len(items))
	count := map[string]int{}
	for i, item := range items {
		selectors[i] = selectorOf(item)
		count[selectors[i].encode()]++
		if len(selectors[i]) > 2 {
			count[selectors[i][:2].encode()]++
		}
	}
	steps := make([]Step, len(items))
	for i, selector := range selectors {
		short := selector[:min(len(selector), 2)]
		switch {
		case selector != nil && count[short.encode()] == 1:
			steps[i].Item = short
		case selector != nil && count[selector.encode()] == 1:
			steps[i].Item = selector
		default:
			steps[i] = Step{Index: i, IsIndex: true}
		}
	}
	return steps
}

const (
	// digestMark starts the label of an item that is known only by its content.
	digestMark = "#"
	// maxScalarLabel is the length in bytes above which the label of a scalar is its digest.
	maxScalarLabel = 80
)

// labelsOf returns a short text for each item: its identity if that is unique, and otherwise its digest.
func labelsOf(items []any) []string {
	places := indexByIdentity(items)
	labels := make([]string, len(items))
	for i, item := range items {
		id := identity(item)
		_, isMap := item.(map[string]any)
		labels[i] = id
		if plain, err := strconv.Unquote(id); err == nil && !strings.HasPrefix(plain, digestMark) {
			labels[i] = plain
		}
		if len(places[id]) != 1 || !isMap && len(id) > maxScalarLabel {
			labels[i] = digestMark + Digest(item)
		}
	}
	return labels
}

// Digest returns a short hash of a value.
func Digest(value any) string {
	sum := sha256.Sum256([]byte(encode(value)))
	return hex.EncodeToString(sum[:6])
}

// identityKeys returns the fields that name an item. mountPath comes before name, because one volume can be mounted twice.
func identityKeys() []string { return []string{"mountPath", "name", "job_name", "alert", "secretKey"} }
