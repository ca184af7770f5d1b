// Command schema generates the JSON schemas in docs/schema from the code that reads or writes those formats.
// Usage: go run ./hack/schema DIR
package main

//go:generate go run . ../../docs/schema

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: schema DIR")
		os.Exit(2)
	}
	for _, s := range schemas() {
		if err := s.write(os.Args[1]); err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			os.Exit(2)
		}
	}
}

type schema struct {
	file string
	text func() ([]byte, error)
}

func schemas() []schema {
	return []schema{
		{"apl.schema.json", func() ([]byte, error) { return ideschema.ConfigSchema(), nil }},
		{"apps.schema.json", settings.Schema},
		{"overrides.schema.json", func() ([]byte, error) { return overridestate.Schema(), nil }},
		{"validation-report.schema.json", finding.ReportSchema},
	}
}

func (s schema) write(dir string) error {
	text, err := s.text()
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, s.file), text, 0o644); err != nil {
		return fmt.Errorf("write the schema: %w", err)
	}
	return nil
}
