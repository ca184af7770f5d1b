package plugin_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// rulesWithOtherTests names the test of each rule that stops a write, and that no change of objects alone can bring.
var rulesWithOtherTests = map[string]string{
	"TestEachClass":                "objects-unchecked",
	"the scripts values_set*":      "unknown-key value-emptied custom-without-effect key-without-effect change-overridden null-dropped",
	"the scripts diff_base*":       "entry-unmatched variable-order password-random chart-key-gone rolling-sync-stalls signature-required",
	"the scripts of chart":         "upgrade-breaking adopt-unproven adopt-objects adopt-prunes",
	"the scripts of their command": "undo-overwrites apply-overwrites root-app-stalls root-app-failing remove-data object-pruned object-immutable",
	// The preview has these problems as refused, object-dropped and preview-failed.
	"the other columns of TestOneVerdict": "chart-refused values-dropped values-render app-at-risk object-refused",
}

// throughJob runs the preview of the CI job. It also fails for a rule that stops a write, and that has neither a change nor another test.
func throughJob(t *testing.T, changes []objectChange) map[string]observed {
	var report struct {
		Apps []struct {
			Name  string
			Stops []string
		}
	}
	site := newVerdictSite(t, changes, true)
	site.writeCustomFiles(t, changes)
	site.decode(t, &report, "diff", "--base", "HEAD", "--fail-on", "harm")
	got := map[string]observed{}
	tested := strings.Fields(strings.Join(slices.Collect(maps.Values(rulesWithOtherTests)), " "))
	for _, a := range report.Apps {
		if a.Stops != nil {
			got[a.Name] = observed{blocks, strings.Join(a.Stops, ", ")}
		}
		tested = append(tested, a.Stops...)
	}
	for _, rule := range rules.All() {
		stopsWrite := strings.Contains(rule.Severity, "warning") && rule.WarningClass() != rules.Notice
		if stopsWrite && !slices.Contains(tested, rule.ID) {
			t.Errorf("the rule %s stops a write; add a change to objectChanges, or name its test in rulesWithOtherTests", rule.ID)
		}
	}
	return got
}

// throughHook stages all changes. The hook looks at a change only once its files have no error, so it runs again without the apps
// that it has refused.
func throughHook(t *testing.T, changes []objectChange) map[string]observed {
	site := newVerdictSite(t, changes, true)
	got := map[string]observed{}
	for open := changes; ; {
		var report struct{ Findings []finding.Finding }
		site.Git(t, "reset", "-q", "--hard")
		site.writeCustomFiles(t, open)
		site.Git(t, "add", "-A")
		site.decode(t, &report, "validate", "--staged")
		for _, f := range group.Where(report.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error }) {
			got[f.App] = observed{}.raise(blocks, f)
		}
		passed := group.Where(open, func(c objectChange) bool { return got[c.app()].reaction == "" })
		if len(passed) == len(open) {
			return got
		}
		open = passed
	}
}

// TestEachWriterHasItsTest fails for a command that can lose data, and that no test takes through the rules.
func TestEachWriterHasItsTest(t *testing.T) {
	t.Parallel()
	scripts := []string{"collect", "chart", "rollback", "remove"} // These have scripts, since most need a cluster or environments.
	var visit func(cmd *cobra.Command, name string)
	visit = func(cmd *cobra.Command, name string) {
		if cmd.Flags().Lookup(decision.LossFlag) != nil && classWriters()[name] == nil && !slices.Contains(scripts, name) {
			t.Errorf("%s writes, so add it to classWriters", cmd.CommandPath())
		}
		for _, below := range cmd.Commands() {
			visit(below, name)
		}
	}
	for _, cmd := range plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Commands() {
		visit(cmd, cmd.Name())
	}
}
