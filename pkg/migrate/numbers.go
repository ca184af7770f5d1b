package migrate

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkNumbers warns about integer parameters whose type changes. Helm parses a number from --set as int64 but from a
// file as float64, and a template that compares it with an integer then fails. A key with a numeric default is safe,
// because templates already get a float64 for it. Without a local chart, only --verify=manifests detects the problem.
func (d *decision) checkNumbers(ctx context.Context) {
	parameters := d.source.LiveValues().Parameters
	if len(parameters) == 0 {
		return
	}
	c := d.localChart(ctx)
	if c == nil {
		return
	}
	defaults, err := c.Effective(map[string]any{})
	if err != nil {
		return // the split method reports this error
	}
	for _, p := range parameters {
		set, err := new(values.Document).Set([]values.Assignment{p})
		if err != nil {
			continue // already reported by readLive
		}
		for _, leaf := range values.Leaves(set.Values, nil) {
			number, _ := leaf.Value.(json.Number)
			if _, err := number.Int64(); err != nil || isNumber(defaults, leaf.Path) {
				continue
			}
			d.add(finding.Finding{Rule: argocd.RuleParameter, Severity: finding.Warning,
				Message: fmt.Sprintf("integer parameter %s becomes a float64, which can break comparisons in templates", leaf.Path),
				Next:    "check the result with --verify=manifests"})
		}
	}
}

func isNumber(tree map[string]any, path values.Path) bool {
	value, _ := values.Lookup(tree, path)
	switch value.(type) {
	case float64, json.Number:
		return true
	}
	return false
}
