package treediff

import (
	"strings"

	"sigs.k8s.io/yaml"
)

// structureDigest identifies what a change of a text does to the YAML in it. It returns "" unless both texts are a map
// or a list, without a duplicate key.
func structureDigest(before, after string) string {
	old, wasYAML := structureOf(before)
	now, isYAML := structureOf(after)
	if !wasYAML || !isYAML {
		return ""
	}
	return Digest(effects(old, now))
}

// structureOf parses the text as the value of a key. By itself, "[section]" would be a list, and the rest ignored.
func structureOf(content string) (value any, ok bool) {
	var wrapped map[string]any
	indented := strings.ReplaceAll("\n"+strings.TrimPrefix(content, "---\n"), "\n", "\n ")
	if yaml.UnmarshalStrict([]byte("text:"+indented), &wrapped) != nil {
		return nil, false
	}
	value = wrapped["text"]
	switch value.(type) {
	case map[string]any, []any:
		return value, true
	}
	return nil, false
}

// effects describes the differences between two values, without anything that depends on the parts that stay.
func effects(before, after any) (list []any) {
	if old, now, areMaps := both[map[string]any](before, after); areMaps {
		for _, key := range keys(old, now) {
			if below := effects(FieldOf(old, key), FieldOf(now, key)); below != nil {
				list = append(list, key, below)
			}
		}
		return list
	}
	if old, now, areLists := both[[]any](before, after); areLists {
		return effectsOnItems(old, now)
	}
	for _, e := range Diff(before, after) {
		if e.Lines == nil {
			return []any{e.Was, e.Value}
		}
		for _, h := range e.Lines.Hunks {
			list = append(list, h.Remove, h.Add)
		}
	}
	return list
}

func effectsOnItems(before, after []any) (list []any) {
	pairs := Pair(before, after)
	places := indexByIdentity(before)
	for i, partner := range pairs {
		id := identity(after[i])
		if partner == None {
			isRepeated := len(places[id]) > 0
			list = append(list, "added", after[i], isRepeated)
		} else if below := effects(before[partner], after[i]); below != nil {
			list = append(list, id, below)
		}
	}
	for i, partner := range pairs.inverse(len(before)) {
		if partner == None {
			list = append(list, "removed", before[i])
		}
	}
	return list
}
