package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// TestDocumentedOutput holds the examples of docs/reference/validate.md to what is printed.
func TestDocumentedOutput(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "reference", "validate.md"))
	if err != nil {
		t.Fatal(err)
	}
	found := finding.Finding{
		Rule: "values-schema", Severity: finding.Error, App: "gitea/gitea", File: customFile, Line: 3, Column: 1, Path: "replicas",
		Message: "expected integer, but got string", Next: "correct the value, or remove it",
	}
	one := []finding.Finding{found}
	whole := finding.NewReport(checked(43, 221), one)
	whole.Summary.Rendered = 42
	whole.Summary.Objects = &finding.Objects{Checked: 512, Unchecked: map[string]int{"no CRD": 3}}
	cases := map[string]struct {
		format cli.Format
		report *finding.Report
	}{
		"json":     {cli.JSON, whole},
		"junit":    {cli.JUnit, finding.NewReport(finding.Run{Checked: []finding.Unit{{App: "gitea/gitea", File: customFile}}}, one)},
		"github":   {cli.GitHub, whole},
		"markdown": {cli.Markdown, whole},
	}
	for heading, tc := range cases {
		t.Run(heading, func(t *testing.T) {
			_, section, _ := strings.Cut(string(page), "\n### "+heading+"\n")
			_, block, _ := strings.Cut(section, "```")
			_, block, _ = strings.Cut(block, "\n") // the language
			block, _, ok := strings.Cut(block, "\n```\n")
			if !ok {
				t.Fatal("the page has no example")
			}
			if diff := gocmp.Diff(block+"\n", validated(t, tc.format, tc.report, always("replicas: three"))); diff != "" {
				t.Errorf("the page shows what is printed (-page +printed):\n%s", diff)
			}
		})
	}
}
