package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

func TestRuleURL(t *testing.T) {
	const want = "https://github.com/kubectl-apl/kubectl-apl/blob/main/docs/rules/"
	if diff := cmp.Diff(want+"values-schema.md", report.RuleURL("values-schema")); diff != "" {
		t.Errorf("a rule has a page of its own name (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(want+"a%20%28b%29%3Fc%23.md", report.RuleURL("a (b)?c#")); diff != "" {
		t.Errorf("an id cannot leave the address (-want +got):\n%s", diff)
	}
}
