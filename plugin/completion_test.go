package plugin_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// everyCommand calls visit for each command that does something itself.
func everyCommand(t *testing.T, visit func(t *testing.T, cmd *cobra.Command)) {
	t.Helper()
	var walk func(cmd *cobra.Command)
	walk = func(cmd *cobra.Command) {
		if !cmd.HasSubCommands() {
			t.Run(cmd.CommandPath(), func(t *testing.T) { visit(t, cmd) })
		}
		for _, below := range cmd.Commands() {
			walk(below)
		}
	}
	walk(plugin.NewCmdRoot(cli.Streams{}, cli.Env{}))
}

// Shells offer the files of the working directory for an argument of which nobody says what it is.
func TestArgumentsComplete(t *testing.T) {
	everyCommand(t, func(t *testing.T, cmd *cobra.Command) {
		if cmd.ValidArgsFunction == nil {
			t.Fatal("it has no ValidArgsFunction; without arguments that is cobra.NoFileCompletions")
		}
		takes := func(args ...string) bool { return cmd.Args == nil || cmd.Args(cmd, args) == nil }
		if (takes("a") || takes("a", "b")) && isNoFile(cmd.ValidArgsFunction) {
			t.Errorf("%s takes arguments and completes none of them; see completeApps for names of apps", cmd.Use)
		}
	})
}

func isNoFile(complete cobra.CompletionFunc) bool {
	return reflect.ValueOf(complete).Pointer() == reflect.ValueOf(cobra.NoFileCompletions).Pointer()
}

// listed finds the values that the help of a flag lists, at its end.
var listed = regexp.MustCompile(`: ([\w-]+(?:, [\w-]+)+)$`)

// What a flag's help lists is what shells offer for it.
func TestFlagsComplete(t *testing.T) {
	values := 0
	everyCommand(t, func(t *testing.T, cmd *cobra.Command) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			complete, known := cmd.GetFlagCompletionFunc(f.Name)
			isFile := regexp.MustCompile(`^(with --\w+, )?(backup|checkout|clone|files?|folder|values repo)\b`).MatchString(f.Usage)
			switch list := listed.FindStringSubmatch(f.Usage); {
			case f.Value.Type() == "bool":
			case isFile && known:
				t.Errorf("--%s is a file or a folder, and shells offer none; see fileFlags, or MarkFlagDirname", f.Name)
			case f.NoOptDefVal != "" && (!known || isNoFile(complete)):
				t.Errorf("--%s can stand alone, as --%s=%s, and offers no other value", f.Name, f.Name, f.NoOptDefVal)
			case list != nil && !known:
				t.Errorf("--%s offers none of %s", f.Name, list[1])
			case list != nil:
				values++
				want := strings.Split(list[1], ", ")
				got, _ := complete(cmd, nil, "")
				slices.Sort(want)
				slices.Sort(got)
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("--%s offers other values than its help lists (-help +offered):\n%s", f.Name, diff)
				}
			}
		})
	})
	if values == 0 {
		t.Error("no flag lists its values: has the form of the help changed?")
	}
}

// A shell is blocked while it waits for what can come next. The server never answers, so only completion's own deadline ends the test.
func TestCompletionDoesNotWait(t *testing.T) {
	done := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { <-done }))
	defer server.Close()
	defer close(done)
	var out, errOut bytes.Buffer
	code := runInProcess(t.Context(), []string{"__complete", "migrate", "--server", server.URL, "--token", "t", "--request-timeout", "24h", ""},
		cli.Streams{In: strings.NewReader(""), Out: &out, ErrOut: &errOut},
		cli.Env{Lookup: func(string) (string, bool) { return "", false }, Now: time.Now, CompletionTime: 200 * time.Millisecond})
	if code != plugin.ExitDone || out.String() != ":4\n" {
		t.Errorf("exit code %d, printed %q; wanted nothing to be offered", code, out.String())
	}
}

// kubectl starts the link by its full path; on Windows it is a copy, whose case the file system does not keep apart.
func TestArguments(t *testing.T) {
	for name, want := range map[string][]string{
		"kubectl-apl":                         {"migrate", ""},
		"/home/ada/.krew/bin/kubectl-apl":     {"migrate", ""},
		"/opt/kubectl_complete-apl/kubectl":   {"migrate", ""},
		"/usr/local/bin/kubectl_complete-apl": {"__complete", "migrate", ""},
		"bin/Kubectl_Complete-APL.EXE":        {"__complete", "migrate", ""},
	} {
		if diff := cmp.Diff(want, cli.Arguments([]string{name, "migrate", ""})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
