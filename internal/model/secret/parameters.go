package secret

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxSteps limits the length of a parameter's path. A longer parameter is checked only by its name.
const maxSteps = 64

//nolint:gochecknoglobals // expressions, compiled on first use
var (
	stepForm = lazy(`\[(\d+)\]|(?:\\.|[^.\[\\])+`)
	listForm = lazy(`^\{[^{}"]*\}$`) // a Helm list such as {a,b}; not JSON or an ApplicationSet template
)

// parameter is an entry of an Application's helm.parameters.
type parameter struct {
	index int
	rest  values.Path // the steps of the parameter's path that assign has yet to follow
	value any
}

// helmParameters merges the parameters of an Argo CD Helm source into its values, and reports the secrets that this
// reveals. Examples are args[1] after args[0]=--password, and the data of a Secret. A parameter that already has one of
// the given hits gets no second hit, because an exception for the first would not cover the second.
func (w *walker) helmParameters(helm map[string]any, hits []Hit, depth int) {
	items, _ := helm["parameters"].([]any)
	nested := slices.DeleteFunc(slices.Clone(w.path), func(s values.Step) bool { return s.Key != "helm" })
	if len(items) == 0 || w.inParameters || len(nested) > maxLevel { // each nested "helm" key causes a rescan
		return
	}
	inline := helm["valuesObject"]
	if inline == nil {
		inline = helm["values"]
	}
	if text, ok := inline.(string); ok && len(text) <= maxDocument {
		if trees, _, _ := parseDocuments(text); len(trees) > 0 { // oversized text is reported elsewhere
			inline = trees[0]
		}
	}
	owners := map[string][]int{}
	inner := *w
	inner.path, inner.embedded, inner.inParameters, inner.hits, inner.label = nil, false, true, nil, label{}
	inner.entry(RuleNamedKey, plain, w.assign(inline, readParameters(items), nil, owners), nil, depth)

	known := map[int]bool{}
	for _, h := range hits {
		at := h.Path
		if w.embedded {
			at = h.Inside
		}
		if n := len(w.path); len(at) > n+1 && at[n].Key == "parameters" && h.verdict() > placeholder {
			known[at[n+1].Index] = true
		}
	}
	outer := w.path
	for _, h := range sortAndDedupe(inner.hits) {
		field := "value"
		if len(h.Path) > 0 && h.Path[len(h.Path)-1].Key == urlmask.Mask {
			field = "name"
		}
		for n := range min(len(h.Path), maxSteps) {
			for _, i := range owners[h.Path[:n+1].String()] {
				if !known[i] && h.verdict() > placeholder {
					known[i], w.path = true, outer.Key("parameters").Index(i).Key(field)
					w.report(h.Rule, h.verdict())
				}
			}
		}
	}
	w.path = outer
}

// readParameters parses names like Helm's --set, but accepts malformed names: their values can still be secrets.
func readParameters(items []any) (list []parameter) {
	for i, item := range items {
		m, _ := item.(map[string]any)
		name, _ := m["name"].(string)
		p := parameter{index: i, value: m["value"]}
		for _, match := range stepForm().FindAllStringSubmatch(name, maxSteps+1) {
			step := values.Step{Key: strings.ReplaceAll(match[0], `\`, "")}
			if index, err := strconv.Atoi(match[1]); err == nil {
				step = values.Step{Index: index, IsIndex: true}
			}
			p.rest = append(p.rest, step)
		}
		if text, _ := p.value.(string); listForm().MatchString(text) {
			var parts []any
			for part := range strings.SplitSeq(text[1:len(text)-1], ",") {
				parts = append(parts, part)
			}
			p.value = parts
		}
		if len(p.rest) > 0 && len(p.rest) <= maxSteps {
			list = append(list, p)
		}
	}
	return list
}

// assign applies the parameters to a copy of the value at the given path. The owners map records which parameters set
// each path. Unlike Helm, assign leaves no gaps in a list, so a large index costs no memory.
func (w *walker) assign(value any, list []parameter, at values.Path, owners map[string][]int) any {
	below, ending := map[values.Step][]parameter{}, []int(nil)
	for _, p := range list {
		if len(p.rest) == 0 {
			value, ending = p.value, append(ending, p.index)
		} else {
			below[p.rest[0]] = append(below[p.rest[0]], parameter{p.index, p.rest[1:], p.value})
		}
	}
	if len(ending) > 0 {
		place := w.MaskPath(at).String() // masked like the paths of hits
		owners[place] = append(owners[place], ending...)
	}
	old, _ := value.(map[string]any)
	items, _ := value.([]any)
	m, items := map[string]any{}, slices.Clone(items)
	maps.Copy(m, old)
	byIndex := func(a, b values.Step) int { return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.Key, b.Key)) }
	for _, step := range slices.SortedFunc(maps.Keys(below), byIndex) {
		if !step.IsIndex {
			m[step.Key] = w.assign(m[step.Key], below[step], at.Key(step.Key), owners)
			value = m
			continue
		}
		i := min(step.Index, len(items))
		if i == len(items) {
			items = append(items, nil)
		}
		items[i] = w.assign(items[i], below[step], at.Index(i), owners)
		value = items
	}
	return value
}
