package plugin_test

import (
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// TestInvalidOverrides holds get --overrides to validate: an override needs attention exactly if validate has an error for it.
func TestInvalidOverrides(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	changes := objectChanges()
	site := newVerdictSite(t, changes, true)
	site.writeCustomFiles(t, changes)
	var list struct {
		Items []struct {
			App, State, Why string
			NeedsAttention  bool
		}
	}
	site.decode(t, &list, "get", "--overrides")
	var report struct{ Findings []finding.Finding }
	site.decode(t, &report, "validate")
	invalid := 0
	for _, o := range list.Items {
		isError := func(f finding.Finding) bool { return f.App == o.App && f.Severity == finding.Error }
		hasError := slices.ContainsFunc(report.Findings, isError)
		if hasError != (o.State == "invalid") || hasError != o.NeedsAttention {
			t.Errorf("%s is %s (%s), but validate has an error: %t", o.App, o.State, o.Why, hasError)
		}
		if hasError {
			invalid++
		}
	}
	if invalid == 0 {
		t.Error("no override is invalid")
	}
}
