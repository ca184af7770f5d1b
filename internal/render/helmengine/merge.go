package helmengine

import (
	"maps"
	"reflect"
	"slices"
	"text/template"
)

// mergeFunc is Sprig's mustMerge or mustMergeOverwrite.
type mergeFunc = func(into map[string]any, sources ...map[string]any) (any, error)

// boundMerges replaces Sprig's four merges. Their arguments do not tell whether they end, because a merge changes the
// maps that it walks, and can make one contain itself on the way.
func (r *render) boundMerges(functions template.FuncMap) {
	for _, name := range []string{"mustMerge", "mustMergeOverwrite"} {
		sprigMerge := functions[name].(mergeFunc)
		bounded := func(into map[string]any, sources ...map[string]any) (any, error) {
			m := merger{budget: r.budget, sprigMerge: sprigMerge}
			for _, from := range sources {
				if into == nil && from != nil {
					into = map[string]any{}
				}
				if err := m.merge(into, from, 0); err != nil {
					return nil, err
				}
			}
			return into, r.spend(m.visited)
		}
		functions[name] = bounded
		functions[plainName(name)] = func(into map[string]any, sources ...map[string]any) any {
			merged, err := bounded(into, sources...)
			if err != nil {
				return "" // Sprig does the same. The guard still reports an exceeded bound.
			}
			return merged
		}
	}
}

// merger is the state of one merge.
type merger struct {
	*budget
	sprigMerge mergeFunc
	visited    int // bytes
}

// merge descends where both sides have a map, and leaves each other key to Sprig.
func (m *merger) merge(into, from map[string]any, depth int) error {
	m.visited += ownSize(from)
	if depth > maxDepth {
		m.visited = tooLarge
	}
	if err := m.fits(m.visited); err != nil {
		return err
	}
	for _, key := range slices.Collect(maps.Keys(from)) {
		value := from[key]
		target := asMap(into[key])
		if source := asMap(value); target != nil && source != nil {
			if err := m.merge(target, source, depth+1); err != nil {
				return err
			}
			if len(target) > 0 { // Sprig replaces a map that stays empty.
				continue
			}
		}
		if _, err := m.sprigMerge(into, map[string]any{key: value}); err != nil {
			return err
		}
	}
	return nil
}

// asMap returns a map of values, also one of Helm's type Values. It returns nil for anything else.
func asMap(value any) map[string]any {
	plain := reflect.TypeFor[map[string]any]()
	if v := reflect.ValueOf(value); v.Kind() == reflect.Map && v.CanConvert(plain) {
		return v.Convert(plain).Interface().(map[string]any)
	}
	return nil
}
