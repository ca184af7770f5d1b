package check

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unknownKeys warns about custom keys that are in no default or schema of the chart or its subcharts. Any key is
// allowed below an empty or null default, and where a schema allows arbitrary keys. Keys in the managed values are
// allowed too, because templates can read keys that have no default.
func (c *valueCheck) unknownKeys(loaded *chart.Chart, managed, custom *values.Document) {
	if len(custom.Values) == 0 {
		return
	}
	list := keyFindings{check: c, doc: custom, rule: RuleUnknownKey, severity: finding.Warning}
	list.unknown(custom.Values, managed.Values, c.run.knownOf(loaded), nil)
	list.close("unknown keys")
}

func (l *keyFindings) unknown(tree, managed map[string]any, at known, path values.Path) {
	if at.free() {
		return
	}
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		below, ok := at.key(key)
		set, too := managed[key]
		if !ok && !too && !l.check.refused[path.Key(key).String()] {
			next := wrongKey
			if l.count < maxListed { // keyHint is slow, so call it only for listed findings
				next = keyHint(key, tree[key], append(at.names(), values.Keys(managed, nil)...))
			}
			l.addKey(path.Key(key), "this key is not in the chart's defaults or schema", finding.Prose(next))
		}
		if m, isMap := tree[key].(map[string]any); isMap && ok {
			theirs, _ := set.(map[string]any)
			l.unknown(m, theirs, below, path.Key(key))
		}
	}
}

const wrongKey = "look up the key in the chart's values.yaml, or remove the key"

// keyHint suggests one of the known names for an unknown key.
func keyHint(key string, value any, names []string) string {
	for _, name := range names { // Helm's --set turns a key such as server.insecure into nested maps
		if _, ok := values.Lookup(map[string]any{key: value}, values.PathOf(strings.Split(name, ".")...)); ok {
			return fmt.Sprintf("write it as one key, %q; with --set, escape each dot as \\.", name)
		}
	}
	if near := phrase.Nearest(key, names); near != "" {
		return fmt.Sprintf("did you mean %q?", near)
	}
	return wrongKey
}
