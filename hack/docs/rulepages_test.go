package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// TestValidateRules checks that each rule of validate has its severity.
func TestValidateRules(t *testing.T) {
	for _, want := range check.Rules() {
		got, _ := rules.Lookup(want.ID)
		// A check has one default. The webhook, or a command that writes, can give the rule another of its severities.
		if !slices.Contains(strings.Split(got.Severity, ", "), string(want.Severity)) {
			t.Errorf("%s: severities %q lack %s", want.ID, got.Severity, want.Severity)
		}
	}
}

// TestReportsLinkToPages follows the link that a report gives for each rule.
func TestReportsLinkToPages(t *testing.T) {
	pages := readPages(t, "../../docs/rules")
	for _, r := range rules.All() {
		link := report.RuleURL(strings.Replace(r.ID, "<id>", "github-pat", 1))
		file, anchor, isSection := strings.Cut(strings.TrimPrefix(link, rules.Repository+"/blob/main/docs/rules/"), "#")
		hasHeading := strings.Contains(pages[file], "# `"+r.ID+"`\n")
		hasAnchor := anchor == strings.NewReplacer("<", "", ">", "").Replace(r.ID)
		if !hasHeading || isSection != hasAnchor {
			t.Errorf("%s links to %s, which does not explain it", r.ID, link)
		}
	}
}

func TestRulePagesAreCurrent(t *testing.T) {
	dir := t.TempDir()
	if err := writeRules(dir); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(readPages(t, dir), readPages(t, "../../docs/rules")); diff != "" {
		t.Errorf("run make generate, and delete leftover pages in docs/rules (-want +got):\n%s", diff)
	}
}

func readPages(t *testing.T, dir string) map[string]string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]string{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		pages[filepath.Base(file)] = string(text)
	}
	return pages
}
