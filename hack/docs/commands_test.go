package main

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// TestDocumentedCommandsRun checks that a script runs each kubectl apl line in the manual's code blocks.
func TestDocumentedCommandsRun(t *testing.T) {
	for _, command := range untestedCommands(t, os.DirFS("../..")) {
		t.Errorf("%s: no script runs it; add an exits line to testdata/*/docs_*.txtar", command)
	}
}

func TestUntestedCommands(t *testing.T) {
	files := fstest.MapFS{
		"README.md": {Data: []byte("kubectl apl prose\n```sh\nkubectl apl a \\\n  -b > file # note\n" +
			"$ kubectl apl a\nA=b kubectl apl fails | cat\n### kubectl apl heading\n```\n")},
		"docs/guide/a.md": {Data: []byte("- item\n  ```\n  kubectl apl live && kubectl apl comment\n" +
			"  kubectl apl data\n  kubectl apl waits\n  ```\n")},
		"docs/reference/a.md": {},
		"testdata/script/a.txtar": {Data: []byte("exits 1 kubectl-apl a -b\nexits 2 kubectl-apl fails\n" +
			"# exits 0 kubectl-apl comment\n-- file --\nexits 0 kubectl-apl data\n")},
		"internal/test/e2e/a_test.go": {Data: []byte(`inClone("git pull -q; kubectl-apl waits")`)},
		"testdata/cluster/a.txtar":    {Data: []byte("exits 0 kubectl-apl live --kubeconfig $READER\n")},
	}
	want := []string{"README.md: a", "README.md: fails", "docs/guide/a.md: comment", "docs/guide/a.md: data"}
	if diff := cmp.Diff(want, untestedCommands(t, files)); diff != "" {
		t.Errorf("untested commands (-want +got):\n%s", diff)
	}
}

var (
	codeBlock    = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	consoleBlock = regexp.MustCompile("(?ms)^```console$.*?^```$")
	notACommand  = regexp.MustCompile(`(?m)(^| )#.*|^Undo +a real run:.*`) // comments, and a report's prose
	pageCommand  = regexp.MustCompile(`kubectl apl ([^|<>;&\n]*)`)
	// Exit code 2 does not count: a misspelled flag gives it too.
	scriptCommand = regexp.MustCompile(`(?m)^exits [01] kubectl-apl (.*)`)
	// e2eCommand matches what the test of the runbook runs: --wait needs a real Argo CD.
	e2eCommand = regexp.MustCompile(`inClone\("(?:git pull -q; )?kubectl-apl ([^"]*)"(?: \+ \w\.againstStall\(\))?\)`)
	// testClusterFlag selects a user or namespace of the test cluster.
	testClusterFlag = regexp.MustCompile(` --kubeconfig \S+| (-n|--webhook-namespace) apl-charts`)
)

// untestedCommands returns "page: arguments" for each documented command that no script runs with those arguments.
func untestedCommands(t *testing.T, files fs.FS) (untested []string) {
	t.Helper()
	tested := map[string]bool{}
	eachFile(t, files, []string{"testdata/script/*.txtar", "testdata/cluster/*.txtar"}, func(_, archive string) {
		script, _, _ := strings.Cut(archive, "\n-- ")
		for _, match := range scriptCommand.FindAllStringSubmatch(script, -1) {
			tested[testClusterFlag.ReplaceAllString(match[1], "")] = true
		}
	})
	eachFile(t, files, []string{"internal/test/e2e/*_test.go"}, func(_, source string) {
		for _, match := range e2eCommand.FindAllStringSubmatch(source, -1) {
			tested[match[1]] = true
		}
	})
	eachFile(t, files, []string{"README.md", "docs/guide/*.md", "docs/reference/*.md"}, func(name, page string) {
		if name == "docs/guide/recipes.md" { // TestRecipes reads the page, and runs it.
			return
		}
		// make check-readme and docs_own.txtar hold these blocks to what their commands print.
		if name == "README.md" || name == "docs/guide/own-repository.md" {
			page = consoleBlock.ReplaceAllString(page, "")
		}
		page, _, _ = strings.Cut(page, "\n## Restore one database\n") // So does TestRestore.
		code := strings.Join(codeBlock.FindAllString(page, -1), "\n")
		code = strings.ReplaceAll(notACommand.ReplaceAllString(code, ""), "\\\n", "")
		for _, match := range pageCommand.FindAllStringSubmatch(code, -1) {
			if args := strings.Join(strings.Fields(match[1]), " "); !tested[args] {
				untested = append(untested, name+": "+args)
			}
		}
	})
	return untested
}

func eachFile(t *testing.T, files fs.FS, patterns []string, visit func(name, content string)) {
	t.Helper()
	for _, pattern := range patterns {
		names, err := fs.Glob(files, pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("no files match %s: %v", pattern, err)
		}
		for _, name := range names {
			content, err := fs.ReadFile(files, name)
			if err != nil {
				t.Fatal(err)
			}
			visit(name, string(content))
		}
	}
}
