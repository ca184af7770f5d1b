package plugin_test

import (
	"fmt"
	"io"
	"os/exec"
	"strings"
	"testing"

	"github.com/creack/pty"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

func TestEveryReaderOfChartsTakesFetchAndOffline(t *testing.T) {
	t.Parallel()
	commands := plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Commands()
	for ; len(commands) > 0; commands = commands[1:] {
		cmd := commands[0]
		commands = append(commands, cmd.Commands()...)
		readsCharts := cmd.Flag("charts") != nil || cmd.Flag("charts-cache") != nil
		if readsCharts && (cmd.Flag("fetch") == nil || cmd.Flag("offline") == nil) {
			t.Errorf("%s lacks --fetch or --offline", cmd.CommandPath())
		}
	}
	if _, _, errOut := runMain(t, "validate", "--fetch", "--offline"); !strings.Contains(errOut, "--fetch cannot be used with --offline") {
		t.Errorf("both flags together gave: %s", errOut)
	}
}

func TestOfferToFetch(t *testing.T) {
	t.Parallel()
	server := gitserver.Start(t, gitserver.Options{})
	server.Git(t, "tag", "v1.0.0", server.Commit(t, "Chart", map[string]string{
		"web/Chart.yaml":            "{apiVersion: v2, name: web, version: 1.0.0}\n",
		"web/values.yaml":           "colour: red\n",
		"web/templates/config.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {colour: {{ .Values.colour }} } }\n",
	}))
	repo := gittest.New(t)
	for _, name := range []string{"one", "two"} {
		repo.Commit(t, appFiles(app.ID{Namespace: "shop", Release: name}, server.URL, "{}\n", "# none\n"))
	}
	for _, step := range []struct {
		args, answer, want string
		questions          int
		fetches            bool
	}{
		{args: "values one --offline", answer: "y", want: "--fetch"},
		{args: "values --search colour", answer: "n", questions: 1, want: "chart-missing"},
		{args: "values one --set colour=blue", answer: "y", questions: 1, fetches: true, want: "changes 1 object in"},
		{args: "values --search colour", answer: "n", want: "Found 2 keys"},
	} {
		cmd := exec.CommandContext(t.Context(), "kubectl-apl", strings.Fields(step.args)...)
		cmd.Dir = repo.Dir
		cmd.Env = repo.Environ()
		out := answerOnTerminal(t, cmd, step.answer)
		fetched := len(server.Requests()) > 0
		if strings.Count(out, "[y/N]") != step.questions || fetched != step.fetches || !strings.Contains(out, step.want) {
			t.Errorf("want %+v; fetched: %v\n%s", step, fetched, out)
		}
	}
}

// answerOnTerminal runs a command on a terminal, gives the answer to its first two questions, and returns the screen.
func answerOnTerminal(t *testing.T, cmd *exec.Cmd, answer string) string {
	t.Helper()
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: 80, Rows: 1000})
	if err != nil {
		t.Fatal(err)
	}
	defer tty.Close() //nolint:errcheck // The command has ended.
	fmt.Fprint(tty, strings.Repeat(answer+"\n", 2))
	out, _ := io.ReadAll(tty) // Linux ends it with EIO.
	_ = cmd.Wait()            // The screen shows an error.
	return string(out)
}

// appFiles returns the three files of a moved app, whose chart is the folder web of a git repository at v1.0.0.
func appFiles(id app.ID, chartsURL, managed, custom string) map[string]string {
	const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: %s}
  syncPolicy: {automated: {prune: true}}
  sources:
    - {repoURL: %q, path: web, targetRevision: v1.0.0, helm: {releaseName: %s, valueFiles: [%s]}}
    - {repoURL: "https://git.example.test/values.git", targetRevision: main, ref: values}
`
	return map[string]string{
		layout.ApplicationFile(id): fmt.Sprintf(application, id.Name(), id.Namespace, chartsURL, id.Release, strings.Join(layout.ValueFiles(id), ", ")),
		layout.ManagedFile(id):     managed,
		layout.CustomFile(id):      custom,
	}
}
