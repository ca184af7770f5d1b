package apps

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// NewCmdExplain returns the command kubectl apl explain.
func NewCmdExplain(streams cli.Streams, env cli.Env) *cobra.Command {
	c := cli.NewCommand(streams, env, nil)
	run := func(_ context.Context, args []string) error { return explain(&c, args) }
	c.Define(run, &cobra.Command{
		Use:   "explain [RULE | TERM]",
		Short: "Explain a rule, a term, or the state of an override",
		Long: `Explains a rule ID from a report, a term such as "managed", or an override state
such as "stale". Without an argument, lists all rules, terms and states.`,
		Example: `  # Explain the rule that blocks an app
  kubectl apl explain introduced-keys

  # List all rules
  kubectl apl explain`,
		ValidArgsFunction: func(_ *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
			return cli.WithPrefix(append(ruleIDs(), termNames()...), word), cobra.ShellCompDirectiveNoFileComp
		},
	})
	return c.Cmd
}

func ruleIDs() []string {
	return report.Distinct(rules.All(), func(r rules.Rule) string { return strings.TrimSuffix(r.ID, "<id>") })
}

// termNames returns the terms and the states, with a dash for a space.
func termNames() (names []string) {
	for _, term := range slices.Concat(rules.Terms(), rules.States()) {
		names = append(names, term.IDs()...)
	}
	return names
}

// termReport returns the explanation of a term or a state, or nil.
func termReport(id string) *report.Report {
	hasID := func(term rules.Term) bool { return slices.Contains(term.IDs(), strings.ReplaceAll(id, " ", "-")) }
	all := slices.Concat(rules.Terms(), rules.States())
	i := slices.IndexFunc(all, hasID)
	if i < 0 {
		return nil
	}
	r := &report.Report{Verdict: all[i].Name + ": " + rules.Plain(all[i].Meaning)}
	if all[i].Answer != "" {
		r.Groups = []report.Group{{Title: "WHAT TO DO", Lines: []string{rules.Plain(all[i].Answer), "`kubectl apl get --overrides` prints the whole command."}}}
	}
	return r
}

// commandReport returns a report that leads to the help of a command, such as "set image", or nil.
func commandReport(c *cli.Command, name string) *report.Report {
	cmd, rest, err := c.Cmd.Root().Find(strings.Fields(name))
	if err != nil || len(rest) > 0 || !cmd.HasParent() {
		return nil
	}
	return &report.Report{Verdict: name + " is a command: " + cmd.Short + ".", Next: []finding.Advice{finding.Prose(cmd.CommandPath() + " --help")}}
}

func explain(c *cli.Command, args []string) error {
	if len(args) == 0 {
		r := &report.Report{Verdict: finding.Count(len(rules.All()), "rule") + "."}
		for _, topic := range group.By(rules.All(), func(r rules.Rule) string { return r.Topic }) {
			table := report.Table(topic[0].Topic).With(report.Name, report.Prose)
			for _, rule := range topic {
				table.Row(rule.ID, rule.Meaning)
			}
			r.Add(table)
		}
		termName := func(term rules.Term) string { return term.Name }
		r.Add(report.Group{Title: "Terms", Lines: []string{strings.Join(report.Distinct(rules.Terms(), termName), ", ")}})
		r.Add(report.Group{Title: "States of an override", Lines: []string{strings.Join(report.Distinct(rules.States(), termName), ", ")}})
		return c.Finish(r, nil, false, cli.Outcome{Next: finding.Command("kubectl apl explain RULE")})
	}
	id := strings.ToLower(strings.Trim(strings.Join(args, " "), "[]"))
	rule, ok := rules.Lookup(id)
	if r := termReport(id); r != nil && !ok {
		return c.Finish(r, nil, false, cli.Outcome{})
	}
	if r := commandReport(c, id); r != nil && !ok {
		return c.Finish(r, nil, false, cli.Outcome{})
	}
	if !ok {
		next := cmp.Or(finding.Prose(phrase.Suggest(id, append(ruleIDs(), termNames()...))), "; "+finding.Command("kubectl apl explain")+" lists them")
		return finding.Errorf("unknown rule %q%s", id, next)
	}
	return c.Finish(&report.Report{Verdict: rule.ID + ": " + rule.Meaning, Groups: []report.Group{
		{Title: "CAUSE", Lines: strings.Split(rule.Cause, "\n\n")},
		{Title: "FIX", Lines: strings.Split(rule.Fix, "\n\n")},
		{Title: "WHAT IT DOES TO A WRITE", Lines: []string{rule.OnWrite()}},
		{Title: "EXAMPLE", Diff: strings.Split(rule.Example, "\n")},
	}}, nil, false, cli.Outcome{Text: "Severity: " + strings.Replace(rule.Severity, "info", "info (a note)", 1)})
}
