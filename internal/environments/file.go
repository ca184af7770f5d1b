package environments

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/text/suggest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleInvalid = "environment-invalid"

// readFile reads a regular file below dir. It refuses symbolic links that leave dir, which a pull request could add.
func readFile(dir, name string) ([]byte, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close() //nolint:errcheck // only read
	switch info, err := root.Stat(name); {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, errors.New("not a regular file")
	case info.Size() > values.MaxSize:
		return nil, fmt.Errorf("the file has %d bytes; the limit is %d", info.Size(), values.MaxSize)
	}
	return root.ReadFile(name)
}

// misnamed looks in dir for the named file, ignoring case and accepting ".yml". Argo CD needs the exact name.
func misnamed(dir, name string) string {
	folder, want := filepath.Split(filepath.Join(dir, name))
	entries, _ := os.ReadDir(cmp.Or(folder, ".")) // the folder is optional
	for _, e := range entries {
		if strings.EqualFold(e.Name(), want) || strings.EqualFold(e.Name(), strings.TrimSuffix(want, "yaml")+"yml") {
			return folder + e.Name()
		}
	}
	return ""
}

// file is a parsed file of a Fleet. doc.Name is the path as the user gave it.
type file struct {
	fleet  *Fleet
	text   []byte
	doc    *values.Document
	broken bool
}

// open returns the root node of a file. ok is false if the file is missing or invalid. An invalid file adds a finding.
func (f *Fleet) open(dir, name string) (root node, ok bool) {
	shown := filepath.Join(dir, name)
	text, err := readFile(dir, name)
	if edited, has := f.edited[shown]; has {
		text = edited
	}
	root.file = &file{fleet: f, text: text, doc: &values.Document{Name: shown}}
	if errors.Is(err, fs.ErrNotExist) {
		if root.file.doc.Name = misnamed(dir, name); root.file.doc.Name != "" {
			root.fail("Argo CD does not find the file by this name", "rename it to "+filepath.Base(name))
		}
		return root, false
	}
	f.Files = append(f.Files, shown)
	f.texts.Store(shown, text)
	var doc *values.Document
	if err == nil {
		doc, err = valuesinput.Parse(shown, text)
	}
	if err != nil {
		at, _ := errors.AsType[*values.Error](err)
		at = cmp.Or(at, &values.Error{Message: err.Error()})
		root.file.failAt(at.Line, at.Column, "", at.Message, "correct the file")
		return root, false
	}
	root.file.doc = doc
	for _, w := range doc.Warnings {
		w.Message, _, _ = strings.Cut(w.Message, "; Helm") // drop the part about Helm, which reads only some of these files
		root.file.failAt(w.Line, w.Column, "", w.Message, "write one YAML document, with each key once")
	}
	return root, len(doc.Warnings) == 0
}

func (f *file) failAt(line, column int, path, message, next string) {
	f.broken = true
	f.fleet.Findings = append(f.fleet.Findings, finding.Finding{
		Rule: ruleInvalid, Severity: finding.Error, File: f.doc.Name, Line: max(line, 1), Column: column, Path: path,
		Message: message, Next: next,
	})
}

// node is a path in a file. Reading a value of the wrong type adds a finding. A missing or null value reads as zero.
type node struct {
	file *file
	path values.Path
}

func (n node) value() any {
	v, _ := values.Lookup(n.file.doc.Values, n.path)
	return v
}

// has reports whether the key exists, even with a null value.
func (n node) has(key string) bool {
	_, has := values.Lookup(n.file.doc.Values, n.path.Key(key))
	return has
}

// chart returns the node of the chart block. It reports chart fields placed outside the block, which have no effect.
func (n node) chart() node {
	for _, field := range []string{RepoURL, Path, Revision} {
		if n.has(field) && (n.has("chart") || field == Revision) {
			n.child(field).fail("this key is outside the chart block, and is not read", "indent it under chart:")
		}
	}
	return n.key("chart")
}

func (n node) child(key string) node { return node{n.file, n.path.Key(key)} }

// key is like the child method, but also reports sibling keys that look like misspellings of the requested key.
func (n node) key(key string) node {
	optional := slices.Contains([]string{"deploy", "target", "chart", "environments"}, key) // typos would go unnoticed
	for other := range n.mapping("write it as a map, with the key " + key) {
		typo := optional && n.child(key).value() == nil && isTypo(other, key)
		if other != key && strings.EqualFold(strings.TrimSpace(other), key) || typo {
			n.child(other).fail("Helm ignores this key: its spelling, case or indentation is wrong", "write "+key+", indented by spaces")
		}
	}
	return n.child(key)
}

func (n node) mapping(form string) map[string]any {
	m, ok := n.value().(map[string]any)
	if !ok && n.value() != nil {
		n.fail("expected a map", form)
	}
	return m
}

func (n node) text() string {
	text, ok := n.value().(string)
	switch {
	case !ok && n.value() != nil:
		n.fail("expected a string", `put it in quotes, such as "1.10"`)
		return "?" // not empty, so that it is not also reported as missing
	case strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) || strings.ContainsRune("“”‘’", r) }):
		n.fail("the value has a control character or typographic quotes", "type it again")
	}
	return text
}

// name reads the name of an app or environment, which becomes part of a namespace and of file paths.
func (n node) name() string {
	name := n.text()
	if name != "?" && len(validation.IsDNS1123Label(name)) > 0 || n.value() == "?" {
		n.fail("missing or invalid name", "use lower-case letters, digits and -")
	}
	return name
}

func (n node) fail(message, next string) {
	f := n.finding(finding.Finding{})
	n.file.failAt(f.Line, f.Column, f.Path, message, next)
}

// finding returns a copy of f with its file, path and position set to those of the node.
func (n node) finding(f finding.Finding) finding.Finding {
	f.File, f.Path = n.file.doc.Name, strings.TrimPrefix(n.path.String(), ".")
	f.Line, f.Column = n.file.doc.Position(n.path)
	return f
}

// isTypo reports whether the typed word is a slight misspelling of the right one. A longer word that merely contains
// the right one does not count.
func isTypo(typed, right string) bool {
	return max(len(typed)-len(right), len(right)-len(typed)) <= 1 && suggest.Word(typed, []string{right}) != ""
}
