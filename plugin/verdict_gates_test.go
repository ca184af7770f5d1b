package plugin_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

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
	var stops []string
	for _, a := range report.Apps {
		if a.Stops != nil {
			got[a.Name] = observed{blocks, strings.Join(a.Stops, ", ")}
		}
		stops = append(stops, a.Stops...)
	}
	for _, fault := range faultsOfList(ruleTests(), stoppingRules(), stops) {
		t.Error(fault)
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

// TestEachWriterHasItsTest fails for a command that can lose data, and that no test takes through the rules. A command that needs a
// cluster or environments has a script instead of a place in classWriters. That script must expect it to ask for the consent.
func TestEachWriterHasItsTest(t *testing.T) {
	t.Parallel()
	var asking []string
	for _, script := range fixture.Must(filepath.Glob("../testdata/*/*.txtar")) {
		for _, step := range stepsOf(fixture.Must(os.ReadFile(script))) {
			if hasWord(step.expected, "--"+decision.LossFlag) {
				asking = append(asking, step.command)
			}
		}
	}
	var visit func(cmd *cobra.Command, name string)
	visit = func(cmd *cobra.Command, name string) {
		isRun := func(line string) bool { return strings.Contains(line+" ", " kubectl-apl "+name+" ") }
		if cmd.Flags().Lookup(decision.LossFlag) != nil && classWriters()[name] == nil && !slices.ContainsFunc(asking, isRun) {
			t.Errorf("%s writes, so add it to classWriters, or let a script expect that it asks for --%s", cmd.CommandPath(), decision.LossFlag)
		}
		for _, below := range cmd.Commands() {
			visit(below, name)
		}
	}
	for _, cmd := range plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Commands() {
		visit(cmd, cmd.Name())
	}
}
