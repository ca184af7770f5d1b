package plugin_test

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/term"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

const (
	// checksAdvice is the variable with which a script has the advice of each run of the plugin checked.
	checksAdvice = "SCRIPT_CHECKS_ADVICE"
	// exitGlued is the exit code of a run that has printed prose after a command.
	exitGlued = 70
)

var (
	adviceLabel = regexp.MustCompile(`^ *(?:Next|Undo|fix:|next:) +`)
	// literal matches what a shell takes as it is: quoted text and escapes. It also matches $(...), and a name such as "(git rm)".
	literal      = regexp.MustCompile(`\B'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\([^)]*\)|\(git \w+\)`)
	shellCommand = regexp.MustCompile(`\b(?:kubectl (?:annotate|apl|apply -f|auth|config|create|delete|describe|edit|explain|get|label|logs|patch|rollout|scale|wait) |` +
		`git (?:-C|add|fetch|log|merge|mv|pull|push|rebase|reset|revert|rm|status|switch)\b).*`)
	punctuation = regexp.MustCompile(`[;()]|[,:](?: |$)`)
	englishWord = regexp.MustCompile(` (?:a|after|again|and|first|for|if|in|is|it|of|or|the|then|to|unless|with)(?: |$)`)
	// printsYAML matches a command line whose output can have a field "next:".
	printsYAML = regexp.MustCompile(`(?:-o|--output)[ =]?yaml\b`)
	bareWord   = regexp.MustCompile(`^[a-z]+$`)
)

// runCheckingAdvice runs the plugin, and fails if a fix, Next or Undo line has prose after a command. It does not read a
// terminal, where lines wrap.
func runCheckingAdvice(streams cli.Streams, run func(cli.Streams) int) int {
	var out, errOut strings.Builder
	if !term.IsTerminal(int(os.Stdout.Fd())) {
		streams.Out = io.MultiWriter(streams.Out, &out)
	}
	if !term.IsTerminal(int(os.Stderr.Fd())) {
		streams.ErrOut = io.MultiWriter(streams.ErrOut, &errOut)
	}
	code := run(streams)
	for _, line := range gluedLines(out.String() + errOut.String()) {
		fmt.Fprintln(os.Stderr, "prose is glued to a command:", line)
		code = exitGlued
	}
	return code
}

// gluedLines returns the lines of advice in a report that have prose after a command.
func gluedLines(report string) (glued []string) {
	indent := "" // of the further lines under a label
	for line := range strings.SplitSeq(report, "\n") {
		if label := adviceLabel.FindString(line); label != "" {
			indent = strings.Repeat(" ", len(label))
		} else if !strings.HasPrefix(line, indent) {
			indent = ""
		}
		if indent != "" && isGlued(line[len(indent):]) {
			glued = append(glued, line)
		}
	}
	return glued
}

// isGlued reports whether a shell would get prose if someone copied a line from its first command to its end.
func isGlued(line string) bool {
	copied := shellCommand.FindString(literal.ReplaceAllString(line, "X"))
	if punctuation.MatchString(copied) || englishWord.MatchString(copied) {
		return true
	}
	first, _, _ := strings.Cut(copied, " | ")
	arguments, isOurs := strings.CutPrefix(first, "kubectl apl ")
	if !isOurs {
		return false
	}
	cmd, rest, err := plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Find(strings.Fields(arguments))
	if err != nil {
		return true
	}
	cmd.InitDefaultHelpFlag()
	if err := cmd.ParseFlags(rest); err != nil && !strings.Contains(err.Error(), "needs an argument") {
		return true
	}
	// Only the first argument can be a bare name, such as "wiki".
	positional := cmd.Flags().Args()
	return len(positional) > 1 && slices.ContainsFunc(positional[1:], bareWord.MatchString)
}

func TestGluedProseIsFound(t *testing.T) {
	for report, want := range map[string]int{
		"    fix: kubectl apl values a/b --unset c --write, unless it is meant for later":   1,
		"  fix: kubectl apl values a/b --follow c --write to merge both":                    1,
		"    next: kubectl apl get --overrides a/b lists those":                             1,
		"Next   kubectl apl status --no-such-flag":                                          1,
		"Next   git push\n       run kubectl apl collect again":                             1,
		"  Undo   git -C values revert 5eed (not pushed)\n         kubectl get pods; or no": 2,
		"Next   unless it is meant for later: kubectl apl values a/b --unset c --write":     0,
		"Next   kubectl apl values a/b --set 'c=d, or e' --write\n       or leave it":       0,
		"Next   kubectl apl controller manifests --image IMAGE | kubectl apply -f -":        0,
		"Undo   git revert 5eed && git push\n\nkubectl apl history lists them":              0,
	} {
		if got := gluedLines(report); len(got) != want {
			t.Errorf("%q has %d glued lines, want %d", report, len(got), want)
		}
	}
}
