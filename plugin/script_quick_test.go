package plugin_test

import (
	"cmp"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// quickScripts returns the scripts that make test runs: for each command that no script before has run, the shortest
// one that runs it. Some commands need a cluster, and are in no script here.
func quickScripts(t *testing.T, files []string) (quick []string) {
	t.Helper()
	texts := map[string]string{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		texts[file] = string(text)
	}
	byLength := slices.Clone(files)
	slices.SortStableFunc(byLength, func(a, b string) int { return cmp.Compare(len(texts[a]), len(texts[b])) })
	root := plugin.NewCmdRoot(cli.Streams{In: strings.NewReader(""), Out: io.Discard, ErrOut: io.Discard},
		cli.Env{Lookup: func(string) (string, bool) { return "", false }, Now: time.Now})
	for _, command := range append(commandLines(root, "kubectl-apl"), "kubectl-apl diff --base") {
		succeeds := regexp.MustCompile(`(?m)^(exits [01]|exec) ` + command + `( |$)`)
		runsIt := func(file string) bool { return succeeds.MatchString(texts[file]) }
		if i := slices.IndexFunc(byLength, runsIt); i >= 0 && !slices.ContainsFunc(quick, runsIt) {
			quick = append(quick, byLength[i])
		}
	}
	return quick
}

// commandLines returns the words that call a command, and those for each of its subcommands.
func commandLines(command *cobra.Command, words string) []string {
	lines := []string{words}
	for _, sub := range command.Commands() {
		lines = append(lines, commandLines(sub, words+" "+sub.Name())...)
	}
	return lines
}
