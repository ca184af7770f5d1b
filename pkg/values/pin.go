package values

import (
	"maps"
	"slices"
)

// Pin adds custom values that cancel the introduced keys (--exact). A key is introduced if the managed values have it
// and the live values lack it. If such a key would change a value, the custom values restore the current one. The
// effective argument must be the live values merged with the chart's defaults.
//
// Pin returns the managed leaves that no override can cancel. There are two cases. If the effective values lack the
// key, templates would see the overriding null. If the effective value is null, a null over a null default deletes the
// key (in Helm 3.21, only at the top level of a chart's values).
//
// A key can also affect other paths, through globals, conditions, tags, and nulls at the top level of a subchart. So
// the caller must compare the effective values before and after.
func (d *Diff) Pin(managed, effective map[string]any) (inexpressible []Path) {
	p := pinner{}
	children := p.level(d.live.Values, managed, effective, nil)
	d.custom.children = graft(d.custom.children, children)
	return p.inexpressible
}

// Null sets each path to null in the custom values. Use it for the paths that Pin returned: many templates treat null
// like a missing key.
func (d *Diff) Null(paths []Path) {
	for _, path := range paths {
		if len(path) == 0 {
			continue
		}
		b := &branch{key: path[len(path)-1].Key}
		for _, step := range slices.Backward(path[:len(path)-1]) {
			b = &branch{key: step.Key, children: []*branch{b}}
		}
		d.custom.children = graft(d.custom.children, []*branch{b})
	}
}

type pinner struct {
	inexpressible []Path
}

// level returns the branches that cancel the keys that one managed map has and the live map lacks.
func (p *pinner) level(live, managed, effective map[string]any, path Path) []*branch {
	var out []*branch
	for _, key := range slices.Sorted(maps.Keys(managed)) {
		at := path.Key(key)
		there, has := effective[key]
		have, inLive := live[key]
		if !inLive {
			if b := p.key(key, managed[key], there, has, at); b != nil {
				out = append(out, b)
			}
			continue
		}
		liveMap, a := have.(map[string]any)
		managedMap, b := managed[key].(map[string]any)
		if !a || !b {
			continue
		}
		effectiveMap, _ := there.(map[string]any)
		if children := p.level(liveMap, managedMap, effectiveMap, at); len(children) > 0 {
			out = append(out, &branch{key: key, children: children})
		}
	}
	return out
}

// key returns the branch that restores the effective value of one introduced key, or nil if none is needed or possible.
func (p *pinner) key(key string, introduced, effective any, has bool, path Path) *branch {
	introducedMap, introducedIsMap := introduced.(map[string]any)
	effectiveMap, effectiveIsMap := effective.(map[string]any)
	switch {
	case !has, effective == nil && (introduced != nil || len(path) == 1):
		for _, leaf := range Leaves(introduced, path) {
			p.inexpressible = append(p.inexpressible, leaf.Path)
		}
		return nil
	case introducedIsMap && effectiveIsMap:
		children := p.level(nil, introducedMap, effectiveMap, path)
		if len(children) == 0 {
			return nil
		}
		return &branch{key: key, children: children}
	case Equal(introduced, effective):
		return nil
	case effectiveIsMap:
		return &branch{key: key, value: withoutNulls(effectiveMap)}
	}
	return &branch{key: key, value: effective}
}

// withoutNulls returns a map of chart defaults without its nulls, for copying into the custom values. A null in the
// custom values would delete the key, whereas omitting the key keeps the chart's own null.
func withoutNulls(m map[string]any) map[string]any {
	out := make(map[string]any, len(m))
	for k, v := range m {
		switch x := v.(type) {
		case nil:
		case map[string]any:
			out[k] = withoutNulls(x)
		default:
			out[k] = v
		}
	}
	return out
}

// graft merges the pinned branches into the existing ones. It assumes that two branches with the same key both have
// children, rather than a whole value.
func graft(branches, pinned []*branch) []*branch {
	for _, p := range pinned {
		i := slices.IndexFunc(branches, func(b *branch) bool { return b.key == p.key })
		if i < 0 {
			branches = append(branches, p)
			continue
		}
		branches[i].children = graft(branches[i].children, p.children)
	}
	return branches
}
