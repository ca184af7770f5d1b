package preview

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// argoGroup is the API group of Argo CD and of its sister projects.
	argoGroup = "argoproj.io"
	kindSet   = "ApplicationSet"
)

// declared is the manifest of an Application or an ApplicationSet, or the error of a file that seems to hold some. It
// is never modified, because both sides can have it.
type declared struct {
	name, file string
	line       int
	tree       object              // nil if the file is broken
	app        *argocd.Application // nil for a set or an error
	set        string              // the name of the set that this is, or that generates it
	err        error
	// guessed marks an Application that is only assumed to exist. Its file is the folder that it applies.
	guessed bool
	// syntax is the parser's error if err only says that the file looks like a template.
	syntax error
	// locate returns the line of a field of the Application. It is nil if the Application is generated.
	locate func(values.Path) int
}

// isSet reports whether the declaration is an ApplicationSet.
func (d *declared) isSet() bool { return d.tree["kind"] == kindSet }

// spec returns a field of the spec as JSON.
func (d *declared) spec(field ...string) string {
	return phrase.JSON(kube.NestedMap(d.tree["spec"], field...))
}

// lineOf returns the line of a field of the Application, or else the line on which its declaration starts.
func (d *declared) lineOf(path values.Path) int {
	if d.locate == nil {
		return d.line
	}
	return d.locate(path)
}

// parsedFile is what a file has of declarations.
type parsedFile struct {
	declared []*declared
	// others identifies the other objects of the file, if it has declarations.
	others string
}

// parse returns the declarations in a file, once for each name and text.
func (g *graph) parse(file render.File) *parsedFile {
	if !bytes.Contains(file.Text, []byte(argoGroup)) || !bytes.Contains(file.Text, []byte(argocd.Kind)) {
		return &parsedFile{}
	}
	return g.parsed.Get(file.Name+"\n"+string(file.Text), func() *parsedFile { return parse(file) })
}

// bareAction matches an action of a template where YAML cannot have one. Those of a set stand in strings.
var bareAction = regexp.MustCompile(`(?m)(^|^\s*-|^[^"'#\n]*:)[ \t]*\{[{%]`)

// declares reports whether text that may be invalid YAML seems to declare an Application or an ApplicationSet.
func declares(text []byte) bool {
	return bytes.Contains(text, []byte(argoGroup+"/")) && render.HasKindField(text)
}

// parse passes over everything but declarations, even if that is invalid.
func parse(file render.File) *parsedFile {
	parsed := &parsedFile{}
	documents := stream.New(file.Name, bytes.NewReader(file.Text), 2*len(file.Text)+1)
	for {
		doc, err := documents.Next()
		if err != nil {
			if !errors.Is(err, io.EOF) && declares(file.Text) {
				parsed.declared = append(parsed.declared, &declared{name: file.Name, file: file.Name, err: err})
			}
			return parsed
		}
		switch tree, err := doc.Decode(); {
		case err == nil:
			parsed.add(file.Name, doc, tree)
		case !declares(doc.Text):
			parsed.others += string(doc.Text)
		case bareAction.Match(doc.Text):
			template := render.Unsupported("the file is a template of another program")
			parsed.declared = append(parsed.declared, &declared{name: file.Name, file: file.Name, line: doc.First(), err: template, syntax: err})
		default:
			parsed.declared = append(parsed.declared, &declared{name: file.Name, file: file.Name, line: doc.First(), err: err})
		}
	}
}

// add adds the objects of a document.
func (f *parsedFile) add(file string, doc stream.Document, tree object) {
	if tree == nil {
		return
	}
	doc.Text = bytes.Clone(doc.Text)
	positions := sync.OnceValue(func() *values.Document {
		_, parsed, _ := doc.Parse() // Decode has succeeded.
		return cmp.Or(parsed, &values.Document{})
	})
	visit := func(item stream.Item) error {
		d := declare(item.Object, file, item.Line)
		if d == nil {
			f.others += phrase.JSON(item.Object)
			return nil
		}
		d.locate = func(path values.Path) int {
			line, _ := positions().Position(slices.Concat(item.At, path))
			return max(doc.Line+line-1, item.Line)
		}
		f.declared = append(f.declared, d)
		return nil
	}
	_ = doc.Objects(tree, visit, func(*values.Error) error { // Neither callback fails.
		f.others += string(doc.Text)
		return nil
	})
}

// declare returns the declaration of an object, or nil if it is neither an Application nor an ApplicationSet.
func declare(tree object, file string, line int) *declared {
	d := &declared{name: cmp.Or(kube.NestedString(tree, "metadata", "name"), file), file: file, line: line, tree: tree}
	switch kind := tree["kind"]; {
	case !strings.HasPrefix(kube.NestedString(tree, "apiVersion"), argoGroup+"/"):
		return nil
	case kind == kindSet:
		d.set = d.name
	case kind != argocd.Kind:
		return nil
	case kube.NestedMap(tree, "spec", "destination") == nil:
		d.err = render.Unsupported("the Application has no destination, so it may be a Kustomize patch")
	default:
		d.app, d.err = argocd.New(tree)
	}
	return d
}

// generate is like declare for an object that a set or a chart yields, which has the place of its owner.
func (g *graph) generate(tree object, owner *declared) *declared {
	d := declare(tree, owner.file, owner.line)
	if d == nil {
		return nil
	}
	if owner.isSet() {
		d.set = owner.name
	}
	return g.generated.Get(phrase.JSON([]any{d.file, d.line, owner.name, tree}), func() *declared { return d })
}
