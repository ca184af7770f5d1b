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
	for _, r := range loaded() {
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

// load ignores errors: the files are embedded, and the tests check each of them.
func load() (all []Rule) {
	files, _ := data.ReadDir("data")
	for _, file := range files {
		text, _ := data.ReadFile("data/" + file.Name())
		page, _ := values.DecodeObject(file.Name(), text)
		entries, _ := page["rules"].([]any)
		for _, e := range entries {
			all = append(all, Rule{
				ID: kubefields.NestedString(e, "id"), Topic: kubefields.NestedString(page, "topic"), Severity: kubefields.NestedString(e, "severity"),
				Class:   kubefields.NestedString(e, "class"),
				Meaning: kubefields.NestedString(e, "meaning"), Cause: kubefields.NestedString(e, "cause"), Fix: kubefields.NestedString(e, "fix"), Example: kubefields.NestedString(e, "example"),
			})
		}
	}
	return all
}
