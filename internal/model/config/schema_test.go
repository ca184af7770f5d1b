package config

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func schemaText(t *testing.T) []byte {
	t.Helper()
	text, err := os.ReadFile("../../../docs/schema/apl.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// violations validates each document of a file as YAML 1.2, which is what editors read.
func violations(t *testing.T, text string) (all []schema.Violation) {
	t.Helper()
	compiled, err := schema.Compile("apl.schema.json", schemaText(t))
	if err != nil {
		t.Fatal(err)
	}
	for decoder := yaml.NewDecoder(strings.NewReader(text)); ; {
		var tree map[string]any
		if err := decoder.Decode(&tree); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		asJSON, err := json.Marshal(tree)
		if err != nil {
			t.Fatal(err)
		}
		doc, err := values.Parse(fileName, asJSON)
		if err != nil {
			t.Fatal(err)
		}
		report, err := compiled.Validate(t.Context(), doc.Values)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, report.Violations...)
	}
}

func TestSchemaDescribesEveryKey(t *testing.T) {
	type node struct {
		Description string
		Properties  map[string]*node
		Items       *node
	}
	var root node
	if err := json.Unmarshal(schemaText(t), &root); err != nil {
		t.Fatal(err)
	}
	preview := root.Properties["preview"]
	for n, keys := range map[*node]string{
		&root: keysOfFile, root.Properties["inputs"]: keysOfInputs, root.Properties["exclude"].Items: keysOfExclude,
		root.Properties["secrets"].Items: keysOfException, root.Properties["rules"].Items: keysOfRule, preview: keysOfPreview,
		preview.Properties["hide"].Items: keysOfHidden, preview.Properties["dataLoss"].Items: keysOfLoss,
		preview.Properties["accept"].Items: keysOfAccepted,
	} {
		if diff := cmp.Diff(slices.Sorted(strings.SplitSeq(keys, ", ")), slices.Sorted(maps.Keys(n.Properties))); diff != "" {
			t.Errorf("-parser, +schema:\n%s", diff)
		}
		for key, property := range n.Properties {
			if property.Description == "" {
				t.Errorf("%s has no description", key)
			}
		}
	}
}

// TestSchemaAgreesWithParser replaces, removes and adds to each part of a complete file.
func TestSchemaAgreesWithParser(t *testing.T) {
	part.LeaveToGate(t)
	const complete = `
exclude: [{app: a/b, reason: x}]
secrets: [{app: a/b, path: p, rule: r, reason: x}, {file: env/settings/apps.yaml, path: p, rule: r, reason: x}]
rules: [{rule: stray-file, severity: error, reason: x}]
inputs: {releases: a, managed: a, charts: a, helmfile: a, repoURL: a, revision: a, apps: a, tenants: [a], defaults: a}
preview: {ignore: [a], hide: [{kind: a, name: a}, {field: a}]}
argocd: 3.5.13
helm: 3`
	others := []any{nil, true, 4, 5, 3.5, "v3.6", "4", "", " ", "auto", "off", "info", "warning", "a/b.c", "A/b", "a/b-", "a.b/c", "env/settings/x",
		strings.Repeat("a", 63) + "/" + strings.Repeat("b", 53), strings.Repeat("a", 64) + "/b", "a/" + strings.Repeat("b", 54),
		[]any{}, []any{"a"}, map[string]any{}}
	var tree map[string]any
	if err := yaml.Unmarshal([]byte(complete), &tree); err != nil {
		t.Fatal(err)
	}
	verdicts := map[bool]int{}
	compare := func() {
		text, err := json.Marshal(tree)
		if err != nil {
			t.Fatal(err)
		}
		config, err := Parse(fileName, text)
		// Package check refuses an unknown rule.
		valid := err == nil && !slices.ContainsFunc(config.Rules, func(r Rule) bool { return r.Rule != "stray-file" })
		if verdicts[valid]++; valid != (len(violations(t, string(text))) == 0) {
			t.Errorf("%s\nparser: %v\nschema: %v", text, err, violations(t, string(text)))
		}
	}
	var vary func(value any, set func(any))
	vary = func(value any, set func(any)) {
		for _, other := range others {
			set(other)
			compare()
		}
		set(value)
		switch v := value.(type) {
		case []any:
			for i := range v {
				vary(v[i], func(other any) { v[i] = other })
			}
		case map[string]any:
			for key, item := range maps.Clone(v) {
				delete(v, key)
				compare()
				vary(item, func(other any) { v[key] = other })
			}
			for key, item := range map[string]any{"typo": "x", "app": "a/b", "file": "env/settings/x"} {
				if v[key] == nil {
					v[key] = item
					compare()
					delete(v, key)
				}
			}
		}
	}
	for key, value := range maps.Clone(tree) {
		vary(value, func(other any) { tree[key] = other })
	}
	tree["typo"] = nil
	if compare(); verdicts[true] < 100 || verdicts[false] < 100 {
		t.Errorf("too few files of one kind: %v", verdicts)
	}
}

func TestSchemaAcceptsTheManual(t *testing.T) {
	pages, err := filepath.Glob("../../../docs/reference/*.md")
	if err != nil {
		t.Fatal(err)
	}
	examples := 0
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllSubmatch(text, -1) {
			if _, err := Parse(fileName, block[1]); err != nil {
				continue // it shows another file
			}
			if examples++; len(violations(t, string(block[1]))) > 0 {
				t.Errorf("%s: %v", page, violations(t, string(block[1])))
			}
		}
	}
	if examples < 2 {
		t.Errorf("found %d examples, want those of inputs and of exceptions", examples)
	}
}
