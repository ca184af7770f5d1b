package environments

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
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
	text   []byte // of the whole file
	index  int    // which of its YAML documents doc is, or wholeFile
	doc    *values.Document
	broken bool
}

// open returns the root node of a file. ok is false if the file is missing or invalid. An invalid file adds a finding.
func (f *Fleet) open(dir, name string) (root node, ok bool) {
	return f.openDocument(dir, name, wholeFile)
}

// openDocument is like open, for one YAML document of the file.
func (f *Fleet) openDocument(dir, name string, index int) (root node, ok bool) {
	shown := filepath.Join(dir, name)
	text, err := readFile(dir, name)
	if edited, has := f.edited[shown]; has {
		text = edited
	}
	root.file = &file{fleet: f, text: text, index: index, doc: &values.Document{Name: shown}}
	if errors.Is(err, fs.ErrNotExist) {
		if root.file.doc.Name = misnamed(dir, name); root.file.doc.Name != "" {
			root.fail("Argo CD does not find the file by this name", finding.Prose("rename it to "+filepath.Base(name)))
		}
		return root, false
	}
	if _, again := f.texts.LoadOrStore(shown, text); !again {
		f.Files = append(f.Files, shown)
	}
	var doc *values.Document
	if err == nil {
		doc, err = valuesinput.Parse(shown, documentAt(text, index).padded())
	}
	if err != nil {
		at, _ := errors.AsType[*values.Error](err)
		at = cmp.Or(at, &values.Error{Message: err.Error()})
		root.file.failAt(at.Line, at.Column, "", at.Message, "correct the file")
		return root, false
	}
	root.file.doc = doc
	for _, w := range doc.Warnings {
		// The message would also say what Helm does, which reads only some of these files.
		root.file.failAt(w.Line, w.Column, "", w.Cause, "write one YAML document, with each key once")
	}
	return root, len(doc.Warnings) == 0
}

func (f *file) failAt(line, column int, path, message string, next finding.Advice) {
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

// isNull reports whether the key exists with a null value.
func (n node) isNull() bool {
	v, has := values.Lookup(n.file.doc.Values, n.path)
	return has && v == nil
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

// refuse reports each of the keys that n has.
func (n node) refuse(message string, next finding.Advice, keys ...string) {
	for _, key := range keys {
		if n.has(key) {
			n.child(key).fail(message, next)
		}
	}
}

func (n node) child(key string) node { return node{n.file, n.path.Key(key)} }

// key is like the child method, but also reports sibling keys that look like misspellings of the requested key.
func (n node) key(key string) node {
	optional := slices.Contains([]string{"deploy", "target", "chart", "environments"}, key) // typos would go unnoticed
	for other := range n.mapping("write it as a map, with the key " + key) {
		typo := optional && n.child(key).value() == nil && isTypo(other, key)
		if other != key && strings.EqualFold(strings.TrimSpace(other), key) || typo {
			n.child(other).fail("Helm ignores this key: its spelling, case or indentation is wrong", finding.Prose("write "+key+", indented by spaces"))
		}
	}
	return n.child(key)
}

func (n node) mapping(form string) map[string]any {
	m, ok := n.value().(map[string]any)
	if !ok && n.value() != nil {
		n.fail("expected a map", finding.Prose(form))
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

// boolean reads true or false. To a template, the string "false" is true.
func (n node) boolean() bool {
	value, ok := n.value().(bool)
	if !ok && n.value() != nil {
		n.fail("expected a boolean", "write true or false, without quotes")
	}
	return value
}

// userName matches the start of a clone URL of Azure DevOps or Bitbucket. A token in that place is longer.
var userName = regexp.MustCompile(`^(https?://)[\w.-]{1,24}@`)

// checkURLs reports credentials in each value of the map whose key ends in URL.
func (n node) checkURLs() {
	m, _ := n.value().(map[string]any)
	for key, value := range m {
		url, _ := value.(string)
		url = userName.ReplaceAllString(url, "$1")
		if strings.HasSuffix(strings.ToLower(key), "url") && url != urlmask.URL(url) {
			n.child(key).failCredentials()
		}
	}
}

// failCredentials also masks the file's URLs for excerpts, which would show a token of no known shape.
func (n node) failCredentials() {
	n.fail("the URL holds credentials", "move the credentials to an Argo CD repository Secret")
	n.file.fleet.texts.Store(n.file.doc.Name, []byte(urlmask.Text(string(n.file.text))))
}

// name reads the name of an app or environment, which becomes part of a namespace and of file paths.
func (n node) name() string {
	name := n.text()
	if name != "?" && !isName(name) || n.value() == "?" {
		n.fail("missing or invalid name", "use "+nameForm)
	}
	return name
}

const nameForm = "lower-case letters, digits and -"

func isName(name string) bool { return len(validation.IsDNS1123Label(name)) == 0 }

// warn adds a warning that only Validate reports.
func (n node) warn(message string, next finding.Advice) {
	f := n.finding(finding.Finding{Rule: ruleInvalid, Severity: finding.Warning, Message: message, Next: next})
	f.Line = max(f.Line, 1)
	n.file.fleet.warnings = append(n.file.fleet.warnings, f)
}

func (n node) fail(message string, next finding.Advice) {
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
	return max(len(typed)-len(right), len(right)-len(typed)) <= 1 && phrase.Suggest(typed, []string{right}) != ""
}
