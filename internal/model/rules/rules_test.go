package rules

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// TestData reports what load ignores: syntax errors, and unknown or duplicate keys.
func TestData(t *testing.T) {
	files, err := data.ReadDir("data")
	if err != nil {
		t.Fatal(err)
	}
	want := 0
	for _, file := range files {
		text, err := data.ReadFile("data/" + file.Name())
		if err != nil {
			t.Fatal(err)
		}
		var page struct {
			Topic string
			Rules []Rule
		}
		if err := yaml.UnmarshalStrict(text, &page); err != nil {
			t.Errorf("%s: %v", file.Name(), err)
		}
		want += len(page.Rules)
	}
	if got := len(All()); got != want {
		t.Errorf("loaded %d rules, want %d", got, want)
	}
}

func TestFields(t *testing.T) {
	severity := regexp.MustCompile(`^(error, )?(warning, )?(info, )?$`)
	meaning := regexp.MustCompile("^[a-z][^`|\n]{0,53}[^.]$")
	code := regexp.MustCompile("`[^`]+`")
	markup := regexp.MustCompile("(?m)[`*<\\[|]|^[-#>]")
	seen := map[string]bool{}
	for _, r := range All() {
		for _, text := range []string{r.ID, r.Topic, r.Severity, r.Meaning, r.Cause, r.Fix, r.Example} {
			if text == "" || text != strings.TrimSpace(text) {
				t.Errorf("a field is empty, or has space around it: %+v", r)
			}
		}
		if seen[r.ID] {
			t.Errorf("%s: duplicate id", r.ID)
		}
		seen[r.ID] = true
		if !severity.MatchString(r.Severity + ", ") {
			t.Errorf("%s: want severities, worst first, got %q", r.ID, r.Severity)
		}
		if !meaning.MatchString(r.Meaning) {
			t.Errorf("%s: want a lower-case phrase of at most 55 characters, got %q", r.ID, r.Meaning)
		}
		if found := markup.FindString(code.ReplaceAllString(r.Cause+"\n"+r.Fix, "code")); found != "" {
			t.Errorf("%s: markup %q in cause or fix", r.ID, found)
		}
		if got, ok := Lookup(r.ID); !ok || got != r {
			t.Errorf("Lookup(%q) = %+v, %t", r.ID, got, ok)
		}
	}
}

func TestEachRuleHasAClass(t *testing.T) {
	for _, r := range All() {
		hasErrors, hasWarnings := strings.Contains(r.Severity, "error"), strings.Contains(r.Severity, "warning")
		hasTwoClasses := r.ErrorClass() != r.WarningClass()
		switch {
		case !slices.Contains(Classes(), r.ErrorClass()), !slices.Contains(Classes(), r.WarningClass()):
			t.Errorf("%s: want one or two of %v as its class, got %q", r.ID, Classes(), r.Class)
		case hasErrors && r.ErrorClass() == Notice:
			t.Errorf("%s: its errors have the class notice, but an error refuses a write; give it another class", r.ID)
		case hasTwoClasses && (!hasErrors || !hasWarnings):
			t.Errorf("%s: only a rule with errors and warnings has two classes", r.ID)
		case r.Severity == "info" && r.WarningClass() != Notice:
			t.Errorf("%s: a note stops no write, so it is a notice", r.ID)
		}
	}
}

func TestLookup(t *testing.T) {
	for id, want := range map[string]bool{"secret-gitleaks-github-pat": true, "chart-missing-x": false, "chart": false, "": false} {
		if got, ok := Lookup(id); ok != want || ok && got.ID != id {
			t.Errorf("Lookup(%q) = %q, %t", id, got.ID, ok)
		}
	}
}

func BenchmarkLoad(b *testing.B) {
	for b.Loop() {
		load()
	}
}
