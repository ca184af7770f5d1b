package main

import (
	"bytes"
	_ "embed"
	"os"
	"path/filepath"
	"strings"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
)

//go:embed rules.tmpl
var ruleTemplates string

func writeRules(dir string) error {
	type page struct {
		template string
		data     any
	}
	pages := map[string]page{"README.md": {"index", rules.All()}}
	topics := map[string][]rules.Rule{}
	for _, r := range rules.All() {
		if file, _, shared := strings.Cut(r.Page(), "#"); shared {
			topics[file] = append(topics[file], r)
			pages[file] = page{"topic", topics[file]}
		} else {
			pages[file] = page{"rule", r}
		}
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	templates := template.Must(template.New("").Parse(ruleTemplates))
	for file, p := range pages {
		var b bytes.Buffer
		if err := templates.ExecuteTemplate(&b, p.template, p.data); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, file), b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	return nil
}
