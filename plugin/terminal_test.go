package plugin_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/creack/pty"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// onTerminal runs a command with a terminal as its standard output, and returns what it prints there.
func onTerminal(cmd *exec.Cmd, columns, rows int) (string, error) {
	cmd.Stderr = io.Discard
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: uint16(columns), Rows: uint16(rows)})
	if err != nil {
		return "", err
	}
	out, _ := io.ReadAll(tty) // Linux ends it with EIO
	if err := cmd.Wait(); err != nil && cmd.ProcessState.ExitCode() != plugin.ExitFinding {
		return "", err
	}
	return strings.ReplaceAll(string(out), "\r\n", "\n"), tty.Close()
}

func TestErrorsFitTheTerminal(t *testing.T) {
	t.Parallel()
	const folder = "no/such/folder/with-a-name/that-is-long-enough/to-need-its-own-line"
	cmd := exec.CommandContext(t.Context(), "kubectl-apl", "values", "shop/web", "--repo", folder)
	cmd.Dir = t.TempDir()
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: 80, Rows: 24})
	if err != nil {
		t.Fatal(err)
	}
	defer tty.Close()         //nolint:errcheck // the test is over
	out, _ := io.ReadAll(tty) // Linux ends it with EIO
	if err := cmd.Wait(); err == nil || !strings.HasPrefix(string(out), "error:") || !strings.Contains(string(out), folder) {
		t.Fatalf("%v: %s", err, out)
	}
	checkScreen(t, "the error", strings.ReplaceAll(string(out), "\r", ""), 80)
}

// terminal runs kubectl-apl on a terminal of the given size.
func terminal(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) > 1, "terminal COLUMNSxROWS ARG...")
	var columns, rows int
	_, err := fmt.Sscanf(args[0], "%dx%d", &columns, &rows)
	ts.Check(err)
	fmt.Fprint(ts.Stdout(), scriptOnTerminal(ts, columns, rows, args[1:]))
}

func scriptOnTerminal(ts *testscript.TestScript, columns, rows int, args []string) string {
	cmd := exec.CommandContext(context.Background(), "kubectl-apl", args...)
	cmd.Dir = ts.MkAbs(".")
	cmd.Env, _ = takeInputs(ts)
	out, err := onTerminal(cmd, columns, rows)
	ts.Check(err)
	return out
}

// tableRow matches a line with a gap between two cells. The gap after a label such as Next, or before a rule, is not one.
var tableRow = regexp.MustCompile(`^.{4,}\S  +[^\s\[]`)

// fits runs kubectl-apl at three widths. Only a table's row may be longer, and each word must be one of the uncut output, one half
// of a name that is grouped by its prefix, or the start of a JSON value with "…".
func fits(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) > 0, "fits ARG...")
	whole := map[string]bool{`\`: true, "…": true, "LINE": true}
	// A file's whole path can stand above its rows, and a rule's title can replace a long message.
	for _, run := range [][]string{args, append(slices.Clone(args), "-o", "wide"), {"explain"}} {
		_ = ts.Exec("kubectl-apl", run...) // onTerminal checks the exit code
		for word := range strings.FieldsSeq(ts.ReadFile("stdout")) {
			whole[strings.Trim(word, "():")] = true
			quoted := `"` + strings.Trim(word, "():,") + `"` // A short note quotes the apps that -o wide has in a heading.
			whole[quoted], whole[quoted+","] = true, true
			for i, r := range word {
				if strings.ContainsRune("./-", r) {
					whole[word[:i+1]], whole[word[i+1:]] = true, true
				}
				if r == ':' { // A file and its line can stand apart.
					whole[word[:i]], whole[strings.TrimSuffix(word[i+1:], ",")] = true, true
				}
				if strings.ContainsAny(word[:1], `"[{`) {
					whole[word[:i+1]+"…"] = true
				}
			}
		}
	}
	for _, columns := range []int{80, 100, 200} {
		for line := range strings.SplitSeq(scriptOnTerminal(ts, columns, 1000, args), "\n") {
			if utf8.RuneCountInString(line) > columns && !tableRow.MatchString(line) {
				ts.Fatalf("wider than %d columns: %s", columns, line)
			}
			for word := range strings.FieldsSeq(line) {
				if !whole[strings.Trim(word, "():")] {
					ts.Fatalf("broken word %s at %d columns: %s", strconv.Quote(word), columns, line)
				}
			}
		}
	}
}

func TestHelpFitsAScreen(t *testing.T) {
	t.Parallel()
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		_, out, _ := runMain(t, append(strings.Fields(cmd.CommandPath())[2:], "--help")...)
		checkScreen(t, cmd.CommandPath(), out, 80)
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
	}
	visit(plugin.NewCmdRoot(cli.Streams{}, cli.Env{}))
}

func TestRecordedPlanFitsAScreen(t *testing.T) {
	t.Parallel()
	dir, repo := shared.Corpus(t), t.TempDir()
	if err := os.CopyFS(repo, os.DirFS(filepath.Join(dir, "values-repo"))); err != nil {
		t.Fatal(err)
	}
	commitAll(t, repo)
	for _, columns := range []int{80, 100, 200} {
		cmd := exec.CommandContext(t.Context(), "kubectl-apl", "migrate", "-f", filepath.Join(dir, "live"),
			"--releases", filepath.Join(dir, "releases.json"), "--managed", filepath.Join(dir, "managed"), "--charts", dir, "--dry-run", "--no-pager")
		cmd.Dir, cmd.Env = repo, []string{"NO_COLOR=1", "HOME=" + t.TempDir()}
		out, err := onTerminal(cmd, columns, 24)
		if err != nil || !strings.HasPrefix(out, "41 of 44 apps can move") {
			t.Fatalf("%v: %s", err, out)
		}
		// The entries for .apl.yaml grow with the blocked apps, so they come last, and the pager takes them.
		plan, entries, _ := strings.Cut(out, "\nTO PASTE INTO")
		checkScreen(t, "the plan", plan, columns)
		checkScreen(t, "the entries", entries, columns)
	}
}

func checkScreen(t *testing.T, name, text string, columns int) {
	t.Helper()
	if lines := strings.Count(text, "\n"); lines == 0 || lines > 45 {
		t.Errorf("%s has %d lines at %d columns", name, lines, columns)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if utf8.RuneCountInString(line) > columns {
			t.Errorf("%s is wider than %d columns: %s", name, columns, line)
		}
	}
}
