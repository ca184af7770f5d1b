package cli_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// advisorOf returns the advisor of a command line, without running the command.
func advisorOf(t *testing.T, args ...string) cli.Advisor {
	t.Helper()
	cmd, rest, err := plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Find(args)
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.ParseFlags(rest); err != nil {
		t.Fatal(err)
	}
	c := cli.Command{Cmd: cmd}
	c.Repo.Dir, _ = cmd.Flags().GetString("repo") // Not every command has the flag.
	return c.Advisor()
}

func TestAdviceGetsTheFlagsThatItTakes(t *testing.T) {
	const (
		why    = "why --repo values --context staging"
		both   = " --repo=values --context=staging"
		submit = "submit --context=prod --kubeconfig=mine --user=ada --as=dev --as-group=a --as-group=b --token=t0"
	)
	command := finding.Command
	for name, c := range map[string]struct {
		run    string
		advice finding.Advice
		added  string
	}{
		"Whole":          {why, "roll it back: " + command("kubectl apl rollback", "git/server", "--push"), both},
		"Subcommand":     {why, command("kubectl apl controller resume"), " --context=staging"},
		"Excluded":       {why, command("kubectl apl submit a/b --current"), " --context=staging"},
		"Offline":        {why, command("kubectl apl validate"), " --repo=values"},
		"FlagInAValue":   {why, command("kubectl apl values a/b --set", "x=a --repo b"), both},
		"HasThem":        {why, command("kubectl apl status wiki --repo=other --context production"), ""},
		"ShortFlag":      {"get -f a.yaml", command("kubectl apl get -f a.yaml"), ""},
		"Help":           {why, command("kubectl apl migrate --help"), ""},
		"NeedsNeither":   {why, command("kubectl apl explain values-schema"), ""},
		"Kubectl":        {why, command("kubectl get pods"), " --context=staging"},
		"Git":            {why, finding.Git("", "push"), ""},
		"Prose":          {why, finding.Prose("the key is kubectl get pods"), ""},
		"Own":            {submit, command("kubectl apl collect"), " --context=prod --kubeconfig=mine --user=ada --as=dev --as-group=a --as-group=b"},
		"ForOthers":      {submit, command("kubectl apl collect").ForOthers(), " --context=prod"},
		"Charts":         {"get --charts core --charts-cache c --fetch", command("kubectl apl values a/b"), " --charts=core --charts-cache=c --fetch"},
		"Helmfile":       {"reconcile --helmfile core --offline", command("kubectl apl values a/b"), " --charts=core --offline"},
		"NoCharts":       {"get --charts core --offline", command("kubectl apl suspend a/b"), ""},
		"FetchesItself":  {"validate --charts core --offline", command("kubectl apl validate --fetch"), ""},
		"Handover":       {"migrate --charts core --offline", command("kubectl apl migrate --artifacts --hold"), ""},
		"OtherFolder":    {"schema diff --charts old", command("kubectl apl validate"), ""},
		"OtherOffline":   {"chart set --offline", command("kubectl apl validate"), ""},
		"Environments":   {"chart set --apps a --tenants b --tenants c", command("kubectl apl chart sync"), " --apps=a --tenants=b --tenants=c"},
		"InputTurnedOff": {"chart set --tenants=", command("kubectl apl validate"), " --tenants=''"},
		"Password": {"status --server https://ada:warm-kettle-19@cluster.example.test:6443", command("kubectl get --raw /readyz"),
			" --server=https://cluster.example.test:6443"},
	} {
		t.Run(name, func(t *testing.T) {
			a := advisorOf(t, strings.Fields(c.run)...)
			got := a.WithTarget(c.advice)
			if want := c.advice.String() + c.added; got.String() != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
			if again := a.WithTarget(got); again != got {
				t.Errorf("a second pass gives %s", again)
			}
		})
	}
}

func TestOnlyTheAdviceOfAMessageGetsFlags(t *testing.T) {
	a := advisorOf(t, "values", "--context", "stage")
	follow := finding.Command("kubectl apl values a/b --follow c --write")
	for want, err := range map[string]error{
		"no such app: x; kubectl get pods": errors.New("no such app: x; kubectl get pods"),
		"edit: no app kubectl apl status; see kubectl apl status --context=stage": fmt.Errorf("edit: %w",
			finding.Errorf("no app %s; see %s", "kubectl apl status", finding.Command("kubectl apl status"))),
		"it is old; run kubectl apl values a/b --follow c --write --context=stage\n  or --keep": finding.Errorf("it is old; run %s, or --keep", follow),
		"it is behind; run git pull --rebase and retry":                                         finding.Errorf("it is behind; run %s and retry", finding.Git("", "pull", "--rebase")),
	} {
		if got := a.CompleteError(err); got.Error() != want || !errors.Is(got, err) {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestOnlyTheAdviceOfAResultGetsFlags(t *testing.T) {
	type result struct {
		Findings []finding.Finding
		Steps    []finding.Advice
		Value    any
	}
	const owned = "kubectl get pods"
	with := func(advice finding.Advice) *result {
		return &result{[]finding.Finding{{Message: owned, Next: advice}}, []finding.Advice{advice}, map[string]any{"next": owned}}
	}
	got := with(finding.Command(owned))
	advisorOf(t, "status", "--context=stage").CompleteData(got)
	if diff := cmp.Diff(with(owned+" --context=stage"), got); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

func TestEachFormatOfAReportHasTheSameCommands(t *testing.T) {
	const owned = "kubectl get nodes"
	advice := finding.Command("kubectl get pods") + ", or wait"
	r := &report.Report{Verdict: owned, Next: []finding.Advice{advice}, Groups: []report.Group{{
		Lines: []string{owned}, Diff: []string{"+" + owned}, Header: []string{"WHY", "NEXT"},
		Rows: [][]string{{owned, "kubectl get jobs"}}, RowAdvice: []finding.Advice{finding.Command("kubectl get jobs")},
		Findings: []finding.Finding{{Rule: "a", Severity: finding.Error, Message: owned, Next: advice}},
	}}}
	r.EditAdvice(advisorOf(t, "status", "--context=stage").WithTarget)
	page, err := report.HTML(r)
	if err != nil {
		t.Fatal(err)
	}
	for format, text := range map[string]string{"text": (&report.Text{}).Render(r), "markdown": report.Markdown(r), "html": page} {
		for part, want := range map[string]int{"pods --context=stage": 2, "jobs --context=stage": 1, "nodes --context": 0, ", or wait": 0, "or wait": 2} {
			if got := strings.Count(text, part); got != want {
				t.Errorf("%s has %q %d times, want %d", format, part, got, want)
			}
		}
	}
}
