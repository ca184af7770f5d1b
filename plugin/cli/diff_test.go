package cli_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// TestDiffTexts holds that people see where in a long object something stands, and that diff -u would write the same hunks.
func TestDiffTexts(t *testing.T) {
	live := "spec:\n  template:\n    spec:\n      containers:\n      - name: web\n        args:\n        - a\n        - b\n        - c\n        image: web:1\n      priority: 1\n"
	text := compare.Text{Name: "Deployment.apps web/\x1b[31mweb", Live: live, Repo: strings.Replace(live, "web:1", "web:2", 1)}
	var out strings.Builder
	if err := printDiffs(&out, cli.Style{}, []compare.Text{text, {Name: "new", Repo: "a: 1\n"}, {Name: "gone", Live: "a: 1\n"}}); err != nil {
		t.Fatal(err)
	}
	want := `--- live Deployment.apps web/\x1b[31mweb
+++ repo Deployment.apps web/\x1b[31mweb
@@ -7,5 +7,5 @@ spec.template.spec.containers.args
         - a
         - b
         - c
-        image: web:1
+        image: web:2
       priority: 1
--- live new
+++ repo new
@@ -0,0 +1 @@
+a: 1
--- live gone
+++ repo gone
@@ -1 +0,0 @@
-a: 1
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	out.Reset()
	if err := printDiffs(&out, cli.Style{Color: true}, []compare.Text{text}); err != nil || !strings.Contains(out.String(), "\x1b[31m-        image: web:1\x1b[0m\n") {
		t.Errorf("colours: %v %q", err, out.String())
	}
}

// TestDiffTextsLarge bounds the time that texts without anything in common take.
func TestDiffTextsLarge(t *testing.T) {
	const lines = 100_000
	var live, repo strings.Builder
	for i := range lines {
		fmt.Fprintf(&live, "- a%d\n", i)
		fmt.Fprintf(&repo, "- b%d\n", i)
	}
	alloc.AtMost(t, 300)
	var out strings.Builder
	if err := printDiffs(&out, cli.Style{}, []compare.Text{{Name: "large", Live: live.String(), Repo: repo.String()}}); err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(out.String(), "\n"); n != 2*lines+3 {
		t.Errorf("%d lines", n)
	}
}

// printDiffs prints unified diffs, as diff does.
func printDiffs(out io.Writer, style cli.Style, texts []compare.Text) error {
	diffs, err := view.Unified(texts)
	if err != nil {
		return err
	}
	_, err = io.WriteString(out, (&report.Text{Color: style.Color}).Render(&report.Report{Groups: []report.Group{diffs}}))
	return err
}
