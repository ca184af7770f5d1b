package plugin_test

import (
	"context"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

var (
	// nextLines matches the lines under the label Next.
	nextLines = regexp.MustCompile(`(?m)^Next   .*(?:\n {7}.*)*`)
	// nextCommand matches a command of the plugin up to the end of its line, or the flags to add to the last command.
	nextCommand = regexp.MustCompile(`(?m)kubectl apl (.*?)(?: \| .*| && .*)?$|^Next   add (--[a-z-]+) to `)
	// placeholder matches a word that the user has to replace.
	placeholder = regexp.MustCompile(`\b(?:APP|BACKUP|DIR|FIELD|IMAGE|KEY|KIND|OLD|RULE|TEXT|URL)\b`)
	// lacksInput matches the errors for what a script can lack: a cluster or parts of one, a permission, a chart, a checkout of
	// apl-core, a values repo or its history.
	lacksInput = regexp.MustCompile(`no cluster|kubeconfig|connection refused|argocd-cm .*: not found|no Application found in|forbidden: |` +
		`download the charts once|apl-core: no such file|no values repo here|not a git repository`)
)

// runNextCommands runs each command of the plugin that the last report has under Next, as a dry run, and fails if one is refused.
// It runs a command once in a script, and leaves the script's stdout and stderr alone.
func runNextCommands(ts *testscript.TestScript) {
	process, shares := ts.Value(sharedProcessKey{}).(*sharedProcess)
	if !shares || process.cmd == nil {
		return
	}
	last := lastRunOf(ts)
	for _, found := range nextCommand.FindAllStringSubmatch(strings.Join(nextLines.FindAllString(last.report, -1), "\n"), -1) {
		args := append(slices.Clone(last.command[1:]), found[2])
		if found[2] == "" {
			args = shellWords(ts, found[1])
		}
		args = asDryRun(args)
		line := strings.Join(args, " ")
		if args == nil || placeholder.MatchString(found[1]) || last.tried[line] {
			continue
		}
		last.tried[line] = true
		got, err := process.run(process.cmd.Env, sharedCommand{Dir: ts.MkAbs("."), Args: args})
		ts.Check(err)
		hasFailed := got.code == plugin.ExitFailed && !lacksInput.MatchString(got.errOut)
		if hasFailed || strings.HasPrefix(got.out, "Refused") {
			ts.Fatalf("the advised command %s fails:\n%s%s", line, got.errOut, got.out)
		}
	}
}

// shellWords returns the arguments that a shell makes of a line.
func shellWords(ts *testscript.TestScript, line string) []string {
	out, err := exec.CommandContext(context.Background(), "/bin/sh", "-c", `printf '%s\0' `+line).Output()
	if err != nil {
		ts.Fatalf("a shell cannot read %s: %v", line, err)
	}
	return strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00")
}

// asDryRun returns the arguments of a command that writes nothing and ends by itself. It returns nil for a command that
// has no such form.
func asDryRun(args []string) []string {
	cmd, _, err := plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Find(args)
	switch {
	case err != nil:
		return args
	case slices.Contains([]string{"edit", "record", "resume", "suspend"}, cmd.Name()):
		return nil
	}
	writes := []string{"--write", "--no-commit", "--push", "--wait", "--watch", "--yes"}
	args = slices.DeleteFunc(args, func(word string) bool { return slices.Contains(writes, word) })
	if cmd.Flags().Lookup("dry-run") != nil {
		args = append(args, "--dry-run")
	}
	return args
}
