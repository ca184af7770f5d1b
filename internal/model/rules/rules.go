// Package rules holds the explanation of every rule id, which `kubectl apl explain` prints. docs/rules is generated
// from the same files: run `make generate` after editing a file in the data folder.
package rules

import (
	"embed"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Rule explains the findings that have one rule id.
type Rule struct {
	ID       string
	Topic    string
	Severity string // every severity that a finding can have, worst first: "error, warning"
	Class    string // the class of its errors and warnings, or of each where they differ: "leak, notice"
	Meaning  string // a phrase of at most 55 characters, the title of a group of findings
	Cause    string // unwrapped paragraphs separated by blank lines; backticks are the only markup
	Fix      string // formatted like Cause
	Example  string // verbatim lines, without a final newline
}

// Repository is the address of the project, below which reports link to the pages. The build sets it from release.env.
var Repository = "https://github.com/kubectl-apl/kubectl-apl" //nolint:gochecknoglobals // Only the linker changes it.

// Page returns the file of docs/rules that explains the rule, with the anchor of its section if the file has several
// rules. Each rule of validate has its own page, for SARIF reports.
func (r Rule) Page() string {
	if r.Topic == "Validate" {
		return r.ID + ".md"
	}
	return strings.NewReplacer(" ", "-", "<", "", ">", "").Replace(strings.ToLower(r.Topic) + ".md#" + r.ID)
}

// PageOf returns the Page of the rule with the given id, and reports whether there is such a rule.
func PageOf(id string) (string, bool) {
	r, found := find(id)
	return r.Page(), found
}

// All returns every rule once, by topic, in page order.
func All() []Rule { return slices.Clone(loaded()) }

// Lookup returns the rule with the given id. All gitleaks rules share the text of secret-gitleaks-<id>.
func Lookup(id string) (Rule, bool) {
	r, found := find(id)
	if found {
		r.ID = id
	}
	return r, found
}

func find(id string) (Rule, bool) {
	candidates := pageOfRule()[id]
	if candidates == nil {
		candidates = loaded
	}
	for _, r := range candidates() {
		prefix, isFamily := strings.CutSuffix(r.ID, "<id>")
		if r.ID == id || (isFamily && strings.HasPrefix(id, prefix)) {
			return r, true
		}
	}
	return Rule{}, false
}

//go:embed data/*.yaml
var data embed.FS

var loaded = sync.OnceValue(load) //nolint:gochecknoglobals // read-only, and parsed on first use

// pageOfRule maps each id to the rules of its file. Most commands look up a few rules, so they parse only those files.
var pageOfRule = sync.OnceValue(indexPages) //nolint:gochecknoglobals // read-only, and built on first use

func indexPages() map[string]func() []Rule {
	pages := map[string]func() []Rule{}
	files, _ := data.ReadDir("data")
	for _, file := range files {
		page := sync.OnceValue(func() []Rule { return loadPage(file.Name()) })
		text, _ := data.ReadFile("data/" + file.Name())
		for line := range strings.Lines(string(text)) {
			if id, isID := strings.CutPrefix(line, "- id: "); isID {
				pages[strings.TrimSpace(id)] = page
			}
		}
	}
	return pages
}

func load() (all []Rule) {
	files, _ := data.ReadDir("data")
	for _, file := range files {
		all = append(all, loadPage(file.Name())...)
	}
	return all
}

// loadPage ignores errors: the files are embedded, and the tests check each of them.
func loadPage(name string) (rules []Rule) {
	text, _ := data.ReadFile("data/" + name)
	page, _ := values.DecodeObject(name, text)
	for _, e := range kubefields.Nested[[]any](page, "rules") {
		field := func(key string) string { return kubefields.NestedString(e, key) }
		rules = append(rules, Rule{
			ID: field("id"), Topic: kubefields.NestedString(page, "topic"), Severity: field("severity"), Class: field("class"),
			Meaning: field("meaning"), Cause: field("cause"), Fix: field("fix"), Example: field("example"),
		})
	}
	return rules
}
