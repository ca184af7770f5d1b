package objects

import (
	"crypto/sha256"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// MaxManifestsSize limits the bytes of all files of kubectl apl apply.
const MaxManifestsSize = values.MaxSize

// Manifests holds the documents that a user has saved.
type Manifests struct {
	// Apps holds the names of the apps whose render the documents come from, as far as their comments say.
	Apps []string

	documents []savedDocument
	size      int
}

// savedDocument is the YAML of one object.
type savedDocument struct {
	file string
	// linesBefore counts the lines of the file before the text.
	linesBefore int
	text        string
	// app and digest are what kubectl apl render has printed in the comments before the object. Each can be "".
	app, digest string
	// isPiped is true if the document comes from a pipe, and so has not been lying around.
	isPiped bool
}

// Add adds the documents of a file or of a pipe. The items of a List count as documents.
func (m *Manifests) Add(file string, content []byte, isPiped bool) error {
	m.size += len(content)
	if m.size > MaxManifestsSize {
		return fmt.Errorf("%s: the files have more than %d MiB; apply fewer objects at once", file, MaxManifestsSize>>20)
	}
	for _, d := range splitDocuments(file, content) {
		d.app = commentOf(d.text, output.AppLine)
		d.digest = commentOf(d.text, output.DigestLine)
		d.isPiped = isPiped
		if d.app != "" && !slices.Contains(m.Apps, d.app) {
			m.Apps = append(m.Apps, d.app)
		}
		if err := m.add(d); err != nil {
			return err
		}
	}
	return nil
}

// IsEmpty reports whether no file has an object.
func (m *Manifests) IsEmpty() bool { return len(m.documents) == 0 }

// Digest identifies the objects.
func (m *Manifests) Digest() string {
	sum := sha256.New()
	for _, d := range m.documents {
		fmt.Fprintln(sum, bodyOf(d.text))
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// splitDocuments returns the documents of a file that have more than comments.
func splitDocuments(file string, content []byte) (documents []savedDocument) {
	lines := 0
	whole := strings.TrimPrefix(string(yamltext.LF(yamltext.AsUTF8(content))), yamltext.ByteOrderMark)
	for _, text := range yamltext.Split(whole) {
		if lineWithContent.MatchString(text) {
			documents = append(documents, savedDocument{file: file, linesBefore: lines, text: text}.splitJSON()...)
		}
		lines += strings.Count(text, "\n") + 1
	}
	return documents
}

// splitJSON returns a document for each value of a stream of JSON, as jq prints it. Any other document is returned as it is.
func (d savedDocument) splitJSON() (documents []savedDocument) {
	if !strings.HasPrefix(strings.TrimSpace(d.text), "{") {
		return []savedDocument{d}
	}
	decoder := jsontext.NewDecoder(strings.NewReader(d.text))
	next := d
	for start := 0; ; start = int(decoder.InputOffset()) {
		switch _, err := decoder.ReadValue(); {
		case errors.Is(err, io.EOF):
			return documents
		case err != nil: // It may be YAML, whose parser reports the error otherwise.
			return []savedDocument{d}
		}
		next.text = d.text[start:decoder.InputOffset()]
		documents = append(documents, next)
		next.linesBefore += strings.Count(next.text, "\n")
	}
}

// lineWithContent matches a line that is neither empty nor a comment.
var lineWithContent = regexp.MustCompile(`(?m)^[ \t]*[^\s#]`)

// bodyOf returns the YAML of a document, without the comments before it and the spaces after it.
func bodyOf(text string) string {
	start := lineWithContent.FindStringIndex(text)
	if start == nil {
		return ""
	}
	return strings.TrimRight(text[start[0]:], " \n")
}

// commentOf returns the rest of the last comment before an object that starts with a prefix, or "".
func commentOf(text, prefix string) (value string) {
	for line := range strings.Lines(text[:lineWithContent.FindStringIndex(text)[0]]) {
		if rest, hasPrefix := strings.CutPrefix(strings.TrimSpace(line), prefix); hasPrefix {
			value = rest
		}
	}
	return value
}

// listKind matches the kind of a List in YAML or JSON. It can match inside another object too.
var listKind = regexp.MustCompile(`kind"?: *["']?\w*List\b`)

// add adds a document, or the items of a List.
func (m *Manifests) add(d savedDocument) error {
	if !strings.Contains(d.text, "List") || !listKind.MatchString(d.text) { // The pattern alone is slow.
		m.documents = append(m.documents, d)
		return nil
	}
	parsed, err := d.parse()
	if err != nil {
		return err
	}
	items, hasItems := parsed.Values["items"].([]any)
	if !hasItems || !strings.HasSuffix(kubefields.NestedString(parsed.Values, "kind"), "List") {
		m.documents = append(m.documents, d)
		return nil
	}
	for i, item := range items {
		text, err := helmengine.ToYAML(item)
		if err != nil {
			return fmt.Errorf("%s: items[%d]: %w", d.file, i, err)
		}
		m.documents = append(m.documents, savedDocument{file: fmt.Sprintf("%s, items[%d]", d.file, i), text: text, app: d.app, isPiped: d.isPiped})
	}
	return nil
}

// withLinesOfFile calls a function with the text of the document. After an error, it calls the function again with as many empty
// lines before the text as its file has there, so that the error names the right line.
func withLinesOfFile[T any](d savedDocument, read func(*values.Document) (T, error)) (result T, err error) {
	for _, before := range []int{0, d.linesBefore} {
		var parsed *values.Document
		parsed, err = appedit.ParseSaved(values.Parse, d.file, []byte(strings.Repeat("\n", before)+d.text))
		if err == nil && parsed.MoreDocuments {
			err = fmt.Errorf("%s: a second object follows without a --- separator", d.place())
		}
		if err == nil {
			result, err = read(parsed)
		}
		if err == nil {
			break
		}
	}
	return result, err
}

func (d savedDocument) parse() (*values.Document, error) {
	return withLinesOfFile(d, func(parsed *values.Document) (*values.Document, error) { return parsed, nil })
}

// place returns the file and the line at which the document starts.
func (d savedDocument) place() string {
	start := lineWithContent.FindStringIndex(d.text)
	return fmt.Sprintf("%s:%d", d.file, d.linesBefore+strings.Count(d.text[:start[0]], "\n")+1)
}

// savedObject is a parsed document.
type savedObject struct {
	savedDocument
	manifest.Object
}

func parseObjects(documents []savedDocument) (objects []savedObject, _ error) {
	for _, d := range documents {
		parsed, err := d.parse()
		if err != nil {
			return nil, err
		}
		tree := parsed.Values
		id := manifest.ID{Kind: kubefields.NestedString(tree, "kind"), Namespace: kubefields.NestedString(tree, "metadata", "namespace")}
		id.Name = kubefields.NestedString(tree, "metadata", "name")
		if prefix := kubefields.NestedString(tree, "metadata", "generateName"); id.Name == "" && prefix != "" {
			id.Name = prefix + "*"
		}
		version := kubefields.NestedString(tree, "apiVersion")
		if id.Kind == "" || id.Name == "" || version == "" {
			return nil, fmt.Errorf("%s: this is not a Kubernetes object; give it apiVersion, kind and metadata.name", d.place())
		}
		id.Group = schema.FromAPIVersionAndKind(version, id.Kind).Group
		objects = append(objects, savedObject{savedDocument: d, Object: manifest.Object{ID: id, Tree: tree}})
	}
	return objects, nil
}
