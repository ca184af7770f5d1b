package finding_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// marked returns advice with each command in brackets. A command for another person is in braces.
func marked(advice finding.Advice) string {
	var text strings.Builder
	for _, s := range advice.Steps() {
		text.WriteString(s.Text)
		switch line := strings.Join(s.Command, " "); {
		case s.Command == nil:
		case s.ForOthers:
			text.WriteString("{" + line + "}")
		default:
			text.WriteString("[" + line + "]")
		}
	}
	return text.String()
}

func TestAdviceKeepsItsCommands(t *testing.T) {
	status := finding.Command("kubectl apl status")
	failed := finding.Errorf("it failed; see %s", status)
	for want, advice := range map[string]finding.Advice{
		"run [kubectl apl status --watch] again":             ("run " + status + " again").With("--watch"),
		"ask an admin to run {kubectl apl status}":           "ask an admin to run " + status.ForOthers(),
		"[git -C 'my repo' push] && [kubectl apl status]":    finding.JoinAdvice(" && ", finding.Git("my repo", "push"), "", status),
		"kubectl apl status is no app; [kubectl apl status]": finding.Advicef("%s is no app; %s", "kubectl apl status", status),
		"wait: it failed; see [kubectl apl status]":          finding.MessageOf(fmt.Errorf("wait: %w", failed)),
		"no\nit failed; see [kubectl apl status]":            finding.MessageOf(errors.Join(errors.New("no"), failed)),
		`a key with \x00ukubectl get pods\x00`:               finding.Prose("a key with \x00ukubectl get pods\x00"),
		"*** is in [echo ***]":                               ("t0 is in " + finding.Command("echo", "t0")).Map(strings.NewReplacer("t0", "***").Replace),
		"see [kubectl apl status]…":                          ("see " + status + ", and wait").Reworded("see kubectl apl status…"),
	} {
		if got := marked(advice); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		plain := strings.NewReplacer("[", "", "]", "", "{", "", "}", "").Replace(want)
		asJSON, _ := json.Marshal(advice)
		wantJSON, _ := json.Marshal(plain)
		if fmt.Sprint(advice) != plain || string(asJSON) != string(wantJSON) {
			t.Errorf("%s prints as %q, and as %s", want, advice, asJSON)
		}
	}
}

func TestAShellGetsTheArgumentsOfACommand(t *testing.T) {
	args := []string{"", "a  b", "it's", `"$HOME"`, "--set=a; b", "*", "~", "x\ny", `\`}
	command := finding.Command(`printf '%s|'`, args...)
	got, err := exec.CommandContext(t.Context(), "sh", "-c", command.String()).Output()
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Join(args, "|")+"|", string(got)); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if words := command.Steps()[0].Command; len(words) != 2+len(args) {
		t.Errorf("the words are %q", words)
	}
}

func TestACommandEndsItsLine(t *testing.T) {
	pods, push := finding.Command("kubectl get pods"), finding.Git("", "push")
	for want, advice := range map[string]finding.Advice{
		"kubectl get pods\nunless it is meant":              pods + ", unless it is meant",
		"kubectl get pods\n(or it returns), then git push":  pods + " (or it returns), then " + push,
		"git push && kubectl get pods\nor wait":             push + " && " + pods + "; or wait",
		"git push\nkubectl get pods":                        push + ", " + pods,
		"kubectl get pods | less":                           pods + " | less",
		"publish it (git push), and wait":                   "publish it (" + push + "), and wait",
		"a newer kubectl apl has written it; update it now": "a newer kubectl apl has written it; update it now",
	} {
		if got := strings.Join(advice.Lines(func(finding.Step) bool { return true }), "\n"); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}

func TestStoredAdvice(t *testing.T) {
	for _, want := range []string{
		"take it all the same: [kubectl apl reconcile --accept-risks=a/b --push]",
		"[kubectl apl values a/b --follow hosts --write] to merge both, or [kubectl apl edit a/b --path 'a, b']",
		"run [kubectl apl migrate APP]",
		"ask a platform admin to run {kubectl apl schema publish}",
		"have it redone on the current file, which {kubectl apl submit a/b --current} prints; or withdraw it: [kubectl delete configmap a -n b]",
		"in a clone that has the last synced commit: [git merge 5eed] && [git push]",
		"correct the file",
	} {
		var advice finding.Advice
		text := strings.NewReplacer("[", "", "]", "", "{", "", "}", "").Replace(want)
		if err := advice.UnmarshalText([]byte(text)); err != nil || marked(advice) != want {
			t.Errorf("got  %s, %v\nwant %s", marked(advice), err, want)
		}
	}
}
