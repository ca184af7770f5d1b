package settings

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// kept returns the part of the spec that goes into apps.yaml: all but _rawValues, or the flags if flagsOnly is set.
func (e *envelope) kept(flagsOnly bool) map[string]any {
	if flagsOnly {
		return flagsIn(e.name, e.spec)
	}
	out := maps.Clone(e.spec)
	if out == nil {
		out = map[string]any{}
	}
	delete(out, rawKey)
	return out
}

// flagsIn returns an app's flags: the settings used in install conditions, and every nested boolean named "enabled".
func flagsIn(name string, spec map[string]any) map[string]any {
	out := enabledIn(spec)
	for _, path := range flagsOf(name) {
		if v, ok := values.Lookup(spec, path); ok {
			for _, step := range slices.Backward(path) {
				v = map[string]any{step.Key: v}
			}
			out = values.Merge(out, v.(map[string]any))
		}
	}
	return out
}

func enabledIn(tree map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range tree {
		switch x := value.(type) {
		case map[string]any:
			if inner := enabledIn(x); len(inner) > 0 && key != rawKey {
				out[key] = inner
			}
		case bool:
			if key == enabledKey {
				out[key] = x
			}
		}
	}
	return out
}

// without returns a copy of the first tree that lacks the values of the second, which must be a subset of the first.
func without(tree, kept map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range tree {
		other, both := kept[key]
		inner, isMap := value.(map[string]any)
		innerKept, keptMap := other.(map[string]any)
		switch {
		case !both:
			out[key] = value
		case isMap && keptMap:
			if rest := without(inner, innerKept); len(rest) > 0 {
				out[key] = rest
			}
		}
	}
	return out
}

// composed is a generated apps.yaml without its header.
type composed struct {
	body []byte
	tree map[string]any // settings by app name
	lost []lostComment
}

// lostComment is the position of a comment that is in env/apps but missing from apps.yaml.
type lostComment struct {
	file string
	line int
}

// compose generates the body of apps.yaml, preserving each app's comments, quotes and key order. Text that does not
// parse back to the same values is re-encoded without comments. An app without settings gets an empty map, or is
// omitted if flagsOnly is set.
func compose(list []*envelope, flagsOnly bool) (*composed, error) {
	c := &composed{tree: map[string]any{}}
	indent := indentation(list)
	var b strings.Builder
	for _, e := range list {
		kept := e.kept(flagsOnly)
		if flagsOnly && len(kept) == 0 {
			continue
		}
		text, lost, err := e.entry(kept, indent)
		if err != nil {
			return nil, fmt.Errorf("write app %s: %w", e.name, err)
		}
		b.WriteString(text)
		c.tree[e.name] = kept
		c.lost = append(c.lost, lost...)
	}
	head := appsKey + ":\n"
	if len(c.tree) == 0 {
		head = appsKey + ": {}\n"
	}
	c.body = []byte(head + b.String())
	doc, err := values.Parse(layout.AppsFile, c.body)
	if err == nil && len(doc.Warnings) == 0 && values.Equal(doc.Values, map[string]any{appsKey: c.tree}) {
		return c, nil
	}
	// The joined entries do not parse back to the same values, for example because of an anchor. Re-encode the file.
	if c.body, err = values.Marshal(map[string]any{appsKey: c.tree}); err != nil {
		return nil, fmt.Errorf("write %s: %w", layout.AppsFile, err)
	}
	c.lost = nil
	for _, e := range list {
		_, lost := e.comments("")
		c.lost = append(c.lost, lost...)
	}
	return c, nil
}

// entry returns the app's entry in apps.yaml, and the comments of its env/apps file that the entry lacks.
func (e *envelope) entry(kept map[string]any, indent string) (string, []lostComment, error) {
	text, ok := e.cut(kept, indent)
	if !ok {
		written, err := values.Marshal(map[string]any{e.name: kept})
		if err != nil {
			return "", nil, err
		}
		text = indented(string(written), indent)
	}
	above, lost := e.comments(text)
	var b strings.Builder
	for _, comment := range above {
		b.WriteString(indent + comment + "\n")
	}
	return b.String() + text, lost, nil
}

// cut extracts the given settings from the text of the env/apps file. It returns false if that changes their values.
func (e *envelope) cut(kept map[string]any, indent string) (string, bool) {
	reads := func(text string) bool {
		doc, err := values.Parse(e.file, []byte(text))
		return err == nil && values.Equal(doc.Values, map[string]any{e.name: kept})
	}
	if len(kept) == 0 {
		text := indent + e.name + ": {}\n"
		return text, reads(text)
	}
	rest := without(e.doc.Values, map[string]any{"spec": kept})
	other, err := values.FromTree(e.file, rest)
	if err != nil {
		return "", false
	}
	custom, err := values.Split(e.doc, other).Text()
	if err != nil {
		return "", false
	}
	lines := strings.Split(strings.TrimSuffix(string(custom.Bytes), "\n"), "\n")
	at := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "spec:") })
	if at < 0 {
		return "", false
	}
	lines = lines[at:]
	lines[0] = e.name + strings.TrimPrefix(lines[0], "spec")
	text := indented(strings.Join(lines, "\n")+"\n", indent)
	return text, reads(text)
}

// indentation returns the indentation of the first spec that uses two or four spaces. The default is two.
func indentation(list []*envelope) string {
	for _, e := range list {
		for _, key := range slices.Sorted(maps.Keys(e.spec)) {
			if _, column := e.doc.Position(values.Path{}.Key("spec").Key(key)); column == 3 || column == 5 {
				return strings.Repeat(" ", column-1)
			}
		}
	}
	return "  "
}

// indented prefixes every non-empty line with indent. All lines shift equally, so block scalars keep their content.
func indented(text, indent string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if line != "\n" {
			b.WriteString(indent)
		}
		b.WriteString(line)
	}
	return b.String()
}
