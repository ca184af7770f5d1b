package check

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// types reports custom values whose type differs from the chart's default, if no schema describes the key.
func (c *valueCheck) types(loaded *chart.Chart, custom *values.Document) {
	if len(custom.Values) == 0 {
		return
	}
	list := keyFindings{check: c, doc: custom, rule: ruleType, severity: finding.Info}
	list.types(custom.Values, c.run.knownOf(loaded), nil)
	list.close("values differ in type from the chart's defaults")
}

func (l *keyFindings) types(tree map[string]any, at known, parent values.Path) {
	for _, key := range values.Keys(tree, nil) {
		below, _ := at.key(key)
		if len(below.defaults) == 0 || tree[key] == nil { // null removes a default of any type
			continue
		}
		value, def, path := tree[key], below.defaults[0], parent.Key(key)
		_, described := at.schema.Key(key)
		defaultSetsType := !described && !isEmpty(def)
		switch got, want := phrase.Type(value), phrase.Type(def); {
		case got == want:
			m, _ := value.(map[string]any)
			l.types(m, below, path)
		case defaultSetsType && !kubefields.BothQuantities(path, value, def) && !l.check.refused[path.String()]:
			l.addKey(path, fmt.Sprintf("the value is %s, but the chart's default is %s", got, want),
				finding.Prose("use "+want+", unless the chart accepts both"))
		}
	}
}

func isEmpty(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		return len(v) == 0
	case []any:
		return len(v) == 0
	}
	return v == nil || v == ""
}
