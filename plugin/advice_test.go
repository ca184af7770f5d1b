package plugin

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// advisorOf returns the advisor of a command line, without running the command.
func advisorOf(t *testing.T, args ...string) advisor {
	t.Helper()
	cmd, rest, err := NewCmdRoot(Streams{}, Env{}).Find(args)
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.ParseFlags(rest); err != nil {
		t.Fatal(err)
	}
	c := command{cmd: cmd, env: Env{Args: args}}
	c.repo.dir = c.flagValue("repo")
	return c.advisor()
}

func TestAdviceKeepsItsTarget(t *testing.T) {
	a := advisorOf(t, "why", "--repo", "my values", "--context", "staging")
	// In each text, <R> stands where --repo is added, and <C> where --context is.
	cases := map[string]string{
		"Whole":        "take it back: kubectl apl rollback git/server --push<R><C>",
		"InASentence":  "run kubectl apl migrate mail/mailer<R><C> to keep its values; if it is new, pass --accept-new=mail/mailer",
		"AfterASwitch": "run kubectl apl reconcile --push<R><C> again",
		"FlagValue":    "first run kubectl apl values a/b --follow hosts --write<R><C>, or --keep",
		"ShortFlag":    "kubectl apl rollback -f backup.yaml<R><C> (it is private)",
		"Subcommand":   "run kubectl apl controller resume<C>",
		"Excluded":     "which kubectl apl submit a/b --current<C> prints",
		"Offline":      "correct the file, and run kubectl apl validate<R>",
		"Two":          "run kubectl apl reconcile<R><C>, then kubectl apl remove a/b<R><C>",
		"Quoted":       `kubectl apl values a/b --set 'x=a; kubectl get b, it'\''s'<R><C>`,
		"DoubleQuoted": `kubectl apl values a/b --set-string "c\.d=\{ e: true\, f: \"g h\" }"<R><C>`,
		"Values":       "as in kubectl apl set replicas deployment/wiki 3<R><C>",
		"FlagOnly":     "split it with kubectl apl artifacts -f, then remove it",
		"OpenQuote":    "kubectl apl values a/b --set 'x=a b…",
		"HasThem":      "kubectl apl status wiki --repo=other --context production",
		"Help":         "see kubectl apl migrate --help",
		"NeedsNeither": "kubectl apl explain values-schema",
		"OurName":      "a newer kubectl apl may have written the file",
		"Kubectl":      "kubectl scale deployment apl-operator -n apl-operator --replicas=0<C>; or pass --accept-operator",
		"Patch":        `kubectl patch pvc a -p '{"a": 1, "b": 2}'<C>, then kubectl delete statefulset.apps a --cascade=orphan<C>`,
		"Wait":         `kubectl wait pvc a --for=jsonpath='{.spec.a[0]}'=1Gi --timeout=10s<C>`,
		"Pipe":         "kubectl apl webhook manifests --image IMAGE | kubectl apply -f -<C>",
		"Substitution": "kubectl annotate appinst a retry=$(date +%s)<C>",
		"NoArgument":   "print it with kubectl get",
		"BareName":     "kubectl apl handoff apps<C>",
		"NameAndFlag":  "kubectl apl diff wiki --manifests<R><C>",
		"Again":        "run kubectl apl collect<R><C> again",
		"Colon":        "run kubectl apl reconcile<R><C>: Argo CD cannot render the app",
		"KeyName":      "kubectl apl values a/b --unset kubectl --write<R><C>",
		"Quotation":    `the app's key "kubectl get pods" is not 'kubectl apl status'; see kubectl get pods<C>`,
		"Git":          "git push && kubectl apl bootstrap<R><C>",
		"NextLine":     "see kubectl get pods<C>\nand more",
	}
	for name, text := range cases {
		t.Run(name, func(t *testing.T) {
			got := a.withTarget(strings.NewReplacer("<R>", "", "<C>", "").Replace(text))
			want := strings.NewReplacer("<R>", " --repo='my values'", "<C>", " --context=staging").Replace(text)
			if got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
			if again := a.withTarget(got); again != got {
				t.Errorf("a second pass gives %s", again)
			}
		})
	}
}

func TestAdviceGetsTheFlagsThatItTakes(t *testing.T) {
	for name, c := range map[string]struct{ run, advice, added string }{
		"Charts":         {"get --charts core --charts-cache c --fetch", "kubectl apl values a/b", " --charts=core --charts-cache=c --fetch"},
		"Helmfile":       {"reconcile --helmfile core --offline", "kubectl apl values a/b", " --charts=core --offline"},
		"NoCharts":       {"get --charts core --offline", "kubectl apl suspend a/b", ""},
		"FetchesItself":  {"validate --charts core --offline", "kubectl apl validate --fetch", ""},
		"Handover":       {"migrate --charts core --offline", "kubectl apl migrate --artifacts --hold", ""},
		"OtherFolder":    {"schema diff --charts old", "kubectl apl validate", ""},
		"OtherOffline":   {"chart set --offline", "kubectl apl validate", ""},
		"Environments":   {"chart set --apps a --tenants b --tenants c", "kubectl apl chart sync", " --apps=a --tenants=b --tenants=c"},
		"InputTurnedOff": {"chart set --tenants=", "kubectl apl validate", " --tenants=''"},
		"Password": {"status --server https://ada:warm-kettle-19@cluster.example.test:6443", "check kubectl get --raw /readyz",
			" --server=https://cluster.example.test:6443"},
	} {
		t.Run(name, func(t *testing.T) {
			got := advisorOf(t, strings.Fields(c.run)...).withTarget(c.advice)
			if want := c.advice + c.added; got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
		})
	}
}

func TestOnlyTheAdviceOfAMessageGetsFlags(t *testing.T) {
	a := advisorOf(t, "values", "x; kubectl get pods", "--set=a=y; kubectl get jobs", "--context", "stage")
	// In each text, <C> stands where --context is added, and <N> where the line breaks.
	for name, text := range map[string]string{
		"Cause":      "no such app: kubectl get nodes; see kubectl apl status<C>",
		"Typed":      "no such app: x; kubectl get pods",
		"TypedValue": "cannot set y; kubectl get jobs",
		"Quoted":     `invalid value "z; kubectl get nodes"; correct it`,
		"EachLine":   "failed; see kubectl get events<C>\nthe hook said: kubectl get nodes",
		"Prose":      "it is old; first run kubectl apl values a/b --follow c --write<C><N>or --keep",
		"Git":        "it is behind; run git pull --rebase and retry",
	} {
		t.Run(name, func(t *testing.T) {
			got := a.completeMessage(strings.NewReplacer("<C>", "", "<N>", ", ").Replace(text))
			if want := strings.NewReplacer("<C>", " --context=stage", "<N>", "\n  ").Replace(text); got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
		})
	}
}

func TestOnlyTheAdviceOfAResultGetsFlags(t *testing.T) {
	type container struct {
		Command []string `json:"command"`
	}
	type result struct {
		Findings  []finding.Finding `json:"findings"`
		Steps     []string          `json:"steps,omitempty"`
		Command   string            `json:"command"`
		Subject   string            `json:"subject"`
		Value     any               `json:"value"`
		Container container         `json:"container"`
	}
	const owned = "kubectl get pods"
	with := func(advice string) *result {
		return &result{
			Findings: []finding.Finding{{Message: owned, Next: advice}}, Steps: []string{advice}, Command: advice,
			Subject: owned, Value: map[string]any{"next": owned}, Container: container{[]string{owned}},
		}
	}
	got := with(owned)
	advisorOf(t, "status", "--context=stage").completeData(got)
	if diff := cmp.Diff(with(owned+" --context=stage"), got); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

func TestEachFormatOfAReportHasTheSameCommands(t *testing.T) {
	const owned, advice = "kubectl get nodes", "kubectl get pods, or wait"
	r := &report.Report{Verdict: owned, Next: []string{advice}, Groups: []report.Group{{
		Lines: []string{owned}, Diff: []string{"+" + owned}, Header: []string{"WHY", "NEXT"}, Rows: [][]string{{owned, "kubectl get jobs"}},
		Findings: []finding.Finding{{Rule: "a", Severity: finding.Error, Message: owned, Next: advice}},
	}}}
	advisorOf(t, "status", "--context=stage").completeReport(r)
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

func TestACommandEndsItsLine(t *testing.T) {
	root := NewCmdRoot(Streams{}, Env{})
	for advice, want := range map[string]string{
		"kubectl apl values a/b --unset c --write, unless it is meant":       "kubectl apl values a/b --unset c --write\nunless it is meant",
		"kubectl apl values a/b --write to merge, or kubectl apl edit a/b":   "kubectl apl values a/b --write\nto merge, or kubectl apl edit a/b",
		"kubectl scale deployment a --replicas=0 (or it returns), then wait": "kubectl scale deployment a --replicas=0\n(or it returns), then wait",
		"run git fetch and retry":                                  "run git fetch\nand retry",
		"git -C . revert 5eed && git -C . push; or wait":           "git -C . revert 5eed && git -C . push\nor wait",
		"kubectl apl values a/b --set 'c=d, or e; f' --write":      "kubectl apl values a/b --set 'c=d, or e; f' --write",
		"kubectl apl controller manifests | kubectl apply -f -":    "kubectl apl controller manifests | kubectl apply -f -",
		"remove it (git rm), commit and push":                      "remove it (git rm), commit and push",
		"a newer kubectl apl may have written the file; update it": "a newer kubectl apl may have written the file; update it",
	} {
		if got := strings.Join(splitAfter(advice, findSuggestions(root, advice)), "\n"); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}

func TestAdviceForOthersLacksTheIdentity(t *testing.T) {
	a := advisorOf(t, "submit", "--context=prod", "--kubeconfig=mine", "--user=ada", "--as=dev", "--as-group=a", "--as-group=b", "--token=t0")
	// In each text, <C> stands where the cluster's flags are added, and <I> where those of the identity are.
	flags := strings.NewReplacer("<C>", " --context=prod", "<I>", " --kubeconfig=mine --user=ada --as=dev --as-group=a --as-group=b")
	for name, text := range map[string]string{
		"Own":        "run kubectl apl collect<C><I>",
		"Someone":    "apl-controller commits it, or someone with access to git runs: kubectl apl collect<C>",
		"Maintainer": "ask a maintainer of the values repo to run kubectl apl migrate a/b<C>, then kubectl apl collect<C>",
		"Admin":      "ask an admin to check, and pause it before you push: kubectl scale deployment a --replicas=0<C>",
		"Submitter":  "have it redone on the current file, which kubectl apl submit a/b --current<C> prints; or withdraw it: kubectl delete configmap a<C><I>",
		"OwnFirst":   "run kubectl apl status<C><I>, or ask an admin",
		"Quotation":  `the value "ask an admin" is wrong, so run kubectl apl status<C><I>`,
	} {
		t.Run(name, func(t *testing.T) {
			got := a.withTarget(strings.NewReplacer("<C>", "", "<I>", "").Replace(text))
			if want := flags.Replace(text); got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
		})
	}
}
