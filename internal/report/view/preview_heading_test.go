package view

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestHeadingForAnAppThatAlreadyFails(t *testing.T) {
	failure := finding.Finding{Severity: finding.Error, Message: "bad YAML"}.WithRemark("the app also fails without this change")
	failed := func(name string, rendering result.Rendering, unproven ...string) result.App {
		return result.App{Name: name, Result: result.Failed, Rendering: rendering, Unproven: unproven, Findings: []finding.Finding{failure}}
	}
	for want, apps := range map[string][]result.App{
		"This change edits prod.yaml of the app dev, which already fails to render: bad YAML": {failed("dev", result.FailsAlike, "prod.yaml")},
		"This change fixes one error of dev, which still fails to render: bad YAML":           {failed("dev", result.FailsLess)},
		"This change affects dev, which already fails to render (like 1 other app): bad YAML": {failed("dev", result.FailsAlike), failed("qa", result.FailsAlike)},
	} {
		if got := worstEffect(apps); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
