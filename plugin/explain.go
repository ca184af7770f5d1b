package plugin

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func newCmdExplain(streams Streams, env Env) *cobra.Command {
	c := newCommand(streams, env, nil)
	c.define(c.explain, &cobra.Command{
		Use:   "explain [RULE]",
		Short: "Explain a rule: meaning, cause, fix and an example",
		Long:  "Explains the rule that a finding names in brackets. Without RULE, lists all.",
		Example: `  # Why an app is blocked
  kubectl apl explain introduced-keys

  # Every rule
  kubectl apl explain`,
		Args: cobra.MaximumNArgs(1),
		ValidArgsFunction: func(_ *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
			return withPrefix(ruleIDs(), word), cobra.ShellCompDirectiveNoFileComp
		},
	})
	return c.cmd
}

func ruleIDs() []string {
	return report.Distinct(rules.All(), func(r rules.Rule) string { return strings.TrimSuffix(r.ID, "<id>") })
}

func (c *command) explain(_ context.Context, args []string) error {
	if len(args) == 0 {
		r := &report.Report{Verdict: finding.Count(len(rules.All()), "rule") + "."}
		for _, topic := range report.GroupBy(rules.All(), func(r rules.Rule) string { return r.Topic }) {
			table := report.Table(topic[0].Topic).With(report.Name, report.Prose)
			for _, rule := range topic {
				table.Row(rule.ID, rule.Meaning)
			}
			r.Add(table)
		}
		return c.finish(r, nil, false, outcome{next: "kubectl apl explain RULE"})
	}
	id := strings.ToLower(strings.Trim(args[0], "[]"))
	rule, ok := rules.Lookup(id)
	if !ok {
		next := cmp.Or(phrase.Suggest(id, ruleIDs()), "; kubectl apl explain lists them")
		return fmt.Errorf("unknown rule %q%s", id, next)
	}
	return c.finish(&report.Report{Verdict: rule.ID + ": " + rule.Meaning, Groups: []report.Group{
		{Title: "CAUSE", Lines: strings.Split(rule.Cause, "\n\n")},
		{Title: "FIX", Lines: strings.Split(rule.Fix, "\n\n")},
		{Title: "EXAMPLE", Diff: strings.Split(rule.Example, "\n")},
	}}, nil, false, outcome{text: "Severity: " + strings.Replace(rule.Severity, "info", "info (a note)", 1)})
}
