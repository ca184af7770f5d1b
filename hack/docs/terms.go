package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
)

// writeTerms writes the words that explain knows into their tables in the manual.
func writeTerms(dir string) error {
	var terms, states strings.Builder
	for _, term := range rules.Terms() {
		fmt.Fprintf(&terms, "| %s | %s |\n", term.Name, term.Meaning)
	}
	for _, state := range rules.States() {
		fmt.Fprintf(&states, "| `%s` | %s | %s |\n", state.Name, state.Meaning, state.Answer)
	}
	return errors.Join(replaceRows(filepath.Join(dir, "README.md"), "| Term | Meaning |\n|---|---|\n", terms.String()),
		replaceRows(filepath.Join(dir, "reference", "values.md"), "| State | Meaning | Answer |\n|---|---|---|\n", states.String()))
}

// replaceRows replaces the rows of the table that starts with a header.
func replaceRows(file, header, rows string) error {
	page, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	before, after, found := strings.Cut(string(page), header)
	if !found {
		return fmt.Errorf("%s has no table that starts with %q", file, header)
	}
	for strings.HasPrefix(after, "|") {
		_, after, _ = strings.Cut(after, "\n")
	}
	return os.WriteFile(file, []byte(before+header+rows+after), 0o644)
}
