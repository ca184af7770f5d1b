package environments

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Plan describes changes to the chart settings of environments, and their effects.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ChartPlan`.
	Kind string `json:"kind"`
	// Subject is the first line of the commit message.
	Subject string `json:"subject"`
	// Edits lists the chart settings that change.
	Edits []Edit `json:"edits"`
	// Kept lists the chart settings that `chart sync` leaves in place. These settings are in an ApplicationEnvironment file, but not
	// in the app's `cicd.yaml`.
	Kept []Edit `json:"kept,omitempty"`
	// Compared compares each environment before and after an upgrade.
	Compared []Compared `json:"environments,omitempty"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`
	// Commits lists the commits that the command has made.
	Commits []Commit `json:"commits,omitempty"`
	// Changes are in the order in which they must be committed and pushed.
	Changes []Change `json:"-"`

	fleet *Fleet
	after *Fleet            // with the edits; nil if the inputs have errors
	texts map[string][]byte // by cleaned path
	err   error             // the first edit that could not be made
}

// Edit is a change to one chart setting.
type Edit struct {
	// Of says what the setting belongs to, such as the environment `shop/prod`.
	Of string `json:"of"`
	// File is the file that contains the setting.
	File string `json:"file"`
	// Before has the old values of the fields that differ.
	Before string `json:"before"`
	// After has the new values of the fields that differ.
	After string `json:"after"`
}

// Change holds the content of a file before and after the edits.
type Change struct {
	File          string
	Before, After []byte
}

// Commit is a commit that the command has made.
type Commit struct {
	// Repo is the repository that has the commit.
	Repo string `json:"repo"`
	// ID is the hash of the commit.
	ID string `json:"id"`
	// Branch is the branch that has the commit.
	Branch string `json:"branch,omitempty"`
}

// Refused reports whether the plan has errors, so that nothing may be written.
func (p *Plan) Refused() bool { return finding.HasError(p.Findings) }

// Brought returns the findings that the plan's edits bring, for package decision.
func (p *Plan) Brought() []finding.Finding {
	if len(p.Changes) == 0 {
		return nil
	}
	return p.Findings
}

// Message returns the commit message for some of the plan's files.
func (p *Plan) Message(files []string) string {
	lines := []string{phrase.Printable(p.Subject), ""}
	for _, e := range p.Edits {
		if slices.Contains(files, filepath.Clean(e.File)) {
			lines = append(lines, phrase.Printable(fmt.Sprintf("* %s: %s -> %s", e.Of, e.Before, e.After)))
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

// plan builds a Plan with the edit function, unless the input files have errors. It then reads the edited files, and
// adds their findings and those about the repos of the changed charts.
func (f *Fleet) plan(subject string, live Cluster, edit func(*Plan) error) (*Plan, error) {
	p := &Plan{APIVersion: migrate.APIVersion, Kind: "ChartPlan", Subject: subject, Edits: []Edit{}, fleet: f, texts: map[string][]byte{}}
	if p.Findings = append([]finding.Finding{}, f.Findings...); p.Refused() {
		return p, nil
	}
	if err := edit(p); err != nil || p.err != nil {
		return nil, cmp.Or(err, p.err)
	}
	after, err := read(f.Inputs, p.texts)
	if err != nil {
		return nil, err
	}
	for _, found := range after.Findings {
		found.Message = "after this change: " + found.Message
		p.Findings = append(p.Findings, found)
	}
	p.Findings = append(p.Findings, after.newProjectCheck(live).changedSince(f)...)
	p.after = after
	for i, c := range p.Changes {
		p.Changes[i].After = p.texts[c.File]
	}
	return p, nil
}

// setBlock replaces the fields of a chart block with the given ones. If none are given, it removes the block.
func (p *Plan) setBlock(of string, b *block, want Reference) {
	if maps.Equal(want, b.own) {
		return
	}
	p.Edits = append(p.Edits, Edit{Of: of, File: b.file.doc.Name, Before: b.own.minus(want).String(), After: want.minus(b.own).String()})
	if item := (node{b.file, b.path[:len(b.path)-1]}); len(item.path) == 3 && item.value() == nil { // add the implicit dev
		p.set(node{b.file, item.path[:2]}, []any{map[string]any{"name": "dev", "tier": ground}})
	}
	for _, field := range Fields() {
		if want[field] != "" {
			p.set(b.child(field), want[field])
		}
	}
	for _, field := range Fields() {
		if want[field] == "" {
			p.set(b.child(field), nil)
		}
	}
	if len(want) == 0 && p.err == nil {
		p.set(b.node, nil)
		p.err = nil // braces that hold a comment stay, and mean the same as no block
	}
}

// set changes one value, or removes its key if value is nil. The rest of the file is preserved.
func (p *Plan) set(n node, value any) {
	name := filepath.Clean(n.file.doc.Name)
	if _, begun := p.texts[name]; !begun {
		p.texts[name], p.Changes = n.file.text, append(p.Changes, Change{File: name, Before: n.file.text})
	}
	d := documentAt(p.texts[name], n.file.index)
	text, err := edited(name, d.padded(), n.path, value)
	if p.err = cmp.Or(p.err, err); p.err == nil {
		p.texts[name] = d.file(text)
	}
}

func edited(name string, text []byte, path values.Path, value any) ([]byte, error) {
	doc, err := values.Parse(name, text)
	if err != nil {
		return nil, err
	}
	if value != nil {
		want, _ := replaced(doc.Values, path, value).(map[string]any)
		return values.Revise(name, text, want)
	}
	if _, has := values.Lookup(doc.Values, path); !has {
		return text, nil
	}
	out, refusal := removeKey(doc, text, path)
	if refusal == nil {
		return out, nil
	}
	// The value may be folded or span lines. Replace it with a short one in quotes, and remove that.
	if text, err = edited(name, text, path, "0"); err == nil {
		doc, err = values.Parse(name, text)
	}
	if err != nil {
		return nil, refusal
	}
	return removeKey(doc, text, path)
}

// replaced returns a copy of the tree with the value set at the given path. A nil value removes the key.
func replaced(tree any, path values.Path, value any) any {
	if len(path) == 0 {
		return value
	}
	if list, ok := tree.([]any); ok && path[0].IsIndex {
		list = slices.Clone(list)
		list[path[0].Index] = replaced(list[path[0].Index], path[1:], value)
		return list
	}
	old, _ := tree.(map[string]any)
	out := map[string]any{}
	maps.Copy(out, old)
	if out[path[0].Key] = replaced(old[path[0].Key], path[1:], value); out[path[0].Key] == nil {
		delete(out, path[0].Key)
	}
	return out
}

// entry matches a key and its value, if that is quoted, {}, or plain and on the same line. It includes any comma that
// follows.
var entry = regexp.MustCompile(`^["']?\w+["']? *:(\s*("[^"]*"|'[^']*'|\{\s*\})|[ \t]*[^\s#,}]*( +[^\s#,}]+)*)(\s*,[ \t]*)?`)

// removeKey deletes a key and its value, but keeps any comment on that line. It parses the result to verify the edit.
func removeKey(doc *values.Document, text []byte, path values.Path) ([]byte, error) {
	line, column := doc.Position(path)
	refusal := fmt.Errorf("%s:%d:%d: cannot remove %s without affecting other content (an alias?); edit the file by hand", doc.Name, line, column, path)
	lines := strings.SplitAfter(string(text), "\n")
	if line < 1 || line > len(lines) || column > utf8.RuneCountInString(lines[line-1]) {
		return nil, refusal
	}
	runes := []rune(lines[line-1])
	if runes[0] == '\ufeff' {
		column++
	}
	below := entry.ReplaceAllString(string(runes[column-1:])+strings.Join(lines[line:], ""), "")
	lines = append(lines[:line-1], strings.SplitAfter(below, "\n")...)
	head, tail := string(runes[:column-1]), lines[line-1]
	switch rest := strings.TrimSpace(tail); {
	case strings.TrimSpace(head)+rest == "":
		head, tail = "", ""
	case strings.TrimSpace(head)+rest == "-" && line < len(lines): // only the dash is left: pull up the next line
		tail, lines[line] = strings.TrimLeft(lines[line], " "), ""
	case strings.HasPrefix(rest, "}"):
		head = strings.TrimSuffix(strings.TrimRight(head, " "), ",")
	default:
		tail = strings.TrimLeft(tail, " \t")
	}
	lines[line-1] = head + tail
	text = []byte(strings.Join(lines, ""))
	again, err := values.Parse(doc.Name, text)
	if err != nil {
		return nil, refusal
	}
	got, parent := any(again.Values), path[:len(path)-1]
	if left, has := values.Lookup(again.Values, parent); has && left == nil { // removing a map's last key leaves null
		got = replaced(got, parent, map[string]any{})
	}
	if !values.Equal(got, replaced(doc.Values, path, nil)) {
		return nil, refusal
	}
	return text, nil
}
