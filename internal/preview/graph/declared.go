package graph

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// ArgoGroup is the API group of Argo CD and of its sister projects.
	ArgoGroup = "argoproj.io"
	// KindSet is the kind of an ApplicationSet.
	KindSet = "ApplicationSet"
)

// Declaration is the manifest of an Application or an ApplicationSet, or the error of a file that seems to hold some.
// It is never modified, because both sides can have it.
type Declaration struct {
	Name, File string
	Line       int
	Tree       object              // nil if the file is broken
	App        *argocd.Application // nil for a set or an error
	Set        string              // the name of the set that this is, or that generates it
	Err        error
	// Guessed marks an Application that is only assumed to exist. Its file is the folder that it applies, or that of its set.
	Guessed bool
	// IsOnDemand marks a guess that is loaded only when a question leads to it. The apps that any other one owns count as known.
	IsOnDemand bool
	// syntax is the parser's error if err only says that the file looks like a template.
	syntax error
	// Locate returns the line of a field of the Application. It is nil if the Application is generated.
	Locate func(values.Path) int

	// specs caches the results of spec.
	specs concurrent.Cache[string, string]
	// These two belong to the method details.
	findingDetails sync.Once
	foundDetails   *appDetails
}

// isSet reports whether the declaration is an ApplicationSet.
func (d *Declaration) isSet() bool { return d.Tree["kind"] == KindSet }

// spec returns a field of the spec as JSON.
func (d *Declaration) spec(field ...string) string {
	return d.specs.Get(strings.Join(field, "."), func() string { return phrase.JSON(kubefields.NestedMap(d.Tree["spec"], field...)) })
}

// LineOf returns the line of a field of the Application, or else the line on which its declaration starts.
func (d *Declaration) LineOf(path values.Path) int {
	if d.Locate == nil {
		return d.Line
	}
	return d.Locate(path)
}

// parsedFile is what a file has of declarations.
type parsedFile struct {
	Declared []*Declaration
	// others identifies the other objects of the file, if it has declarations.
	others string
}

// parse returns the declarations in a file, once for each name and text.
func (g *Graph) parse(file render.File) *parsedFile {
	if !bytes.Contains(file.Text, []byte(ArgoGroup)) || !bytes.Contains(file.Text, []byte(argocd.Kind)) {
		return &parsedFile{}
	}
	return g.Parsed.files.Get(file.Name+"\n"+string(file.Text), func() *parsedFile { return parse(file) })
}

// bareAction matches an action of a template where YAML cannot have one. A set's actions are inside strings.
var bareAction = regexp.MustCompile(`(?m)(^|^\s*-|^[^"'#\n]*:)[ \t]*\{[{%]`)

// Declares reports whether text that may be invalid YAML seems to declare an Application or an ApplicationSet.
func Declares(text []byte) bool {
	return bytes.Contains(text, []byte(ArgoGroup+"/")) && render.HasKindField(text)
}

// parse passes over everything but declarations, even if that is invalid.
func parse(file render.File) *parsedFile {
	parsed := &parsedFile{}
	documents := stream.New(file.Name, bytes.NewReader(file.Text), 2*len(file.Text)+1)
	for {
		doc, err := documents.Next()
		if err != nil {
			if !errors.Is(err, io.EOF) && Declares(file.Text) {
				parsed.Declared = append(parsed.Declared, &Declaration{Name: file.Name, File: file.Name, Err: err})
			}
			return parsed
		}
		switch tree, err := doc.Decode(); {
		case err == nil:
			parsed.add(file.Name, doc, tree)
		case !Declares(doc.Text):
			parsed.others += string(doc.Text)
		case bareAction.Match(doc.Text):
			parsed.Declared = append(parsed.Declared, templateIn(file.Name, doc.First(), err))
		default:
			parsed.Declared = append(parsed.Declared, &Declaration{Name: file.Name, File: file.Name, Line: doc.First(), Err: err})
		}
	}
}

// templateIn returns the declaration for a template of another program. The cause is why it would fail as a manifest.
func templateIn(file string, line int, cause error) *Declaration {
	return &Declaration{Name: file, File: file, Line: line, Err: render.Unsupported("the file is a template for another tool"), syntax: cause}
}

// UnparsedCause and UnparsedAdvice describe a declaration that HasBareAction.
const (
	UnparsedCause  = "the file looks like an Application or an ApplicationSet, but a template expression outside a string makes it invalid YAML"
	UnparsedAdvice = "move the template logic into templatePatch; if another tool renders the file, add the file to preview.ignore in .apl.yaml"
)

// HasBareAction reports whether the declaration stands for a document that is not YAML because of a template action. Argo CD fills in
// only the strings of an ApplicationSet, so such a file is either a mistake or the template of another program.
func (d *Declaration) HasBareAction() bool {
	return d.syntax != nil && !errors.Is(d.syntax, errVariable)
}

var errVariable = errors.New("the Application has a variable such as ${name}, which Argo CD does not replace")

// hasVariables reports whether the name, the namespace, a repo or a path of a declaration has a variable of Terraform or envsubst.
func hasVariables(tree object) bool {
	fields := []string{kubefields.NestedString(tree, "metadata", "name"), kubefields.NestedString(tree, "metadata", "namespace")}
	for _, source := range argocd.SourcesIn(tree) {
		fields = append(fields, kubefields.NestedString(source, "repoURL"), kubefields.NestedString(source, "path"))
	}
	return slices.ContainsFunc(fields, variable.MatchString)
}

// variable matches ${name}. The text ${{name}} has a parameter of an ApplicationSet.
var variable = regexp.MustCompile(`\$\{[A-Za-z_]`)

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
	var locating sync.Mutex // The apps of a set share its document, which caches what it looks up.
	visit := func(item stream.Item) error {
		d := Declare(item.Object, file, item.Line)
		if d == nil {
			f.others += phrase.JSON(item.Object)
			return nil
		}
		if hasVariables(item.Object) {
			f.Declared = append(f.Declared, templateIn(file, item.Line, errVariable))
			return nil
		}
		d.Locate = func(path values.Path) int {
			locating.Lock()
			defer locating.Unlock()
			line, _ := positions().Position(slices.Concat(item.At, path))
			return max(doc.Line+line-1, item.Line)
		}
		f.Declared = append(f.Declared, d)
		return nil
	}
	_ = doc.Objects(tree, visit, func(*values.Error) error { // Neither callback fails.
		f.others += string(doc.Text)
		return nil
	})
}

// Declare returns the declaration of an object, or nil if it is neither an Application nor an ApplicationSet.
func Declare(tree object, file string, line int) *Declaration {
	d := &Declaration{Name: cmp.Or(kubefields.NestedString(tree, "metadata", "name"), file), File: file, Line: line, Tree: tree}
	switch kind := tree["kind"]; {
	case !strings.HasPrefix(kubefields.NestedString(tree, "apiVersion"), ArgoGroup+"/"):
		return nil
	case kind == KindSet:
		d.Set = d.Name
	case kind != argocd.Kind:
		return nil
	case kubefields.NestedMap(tree, "spec", "destination") == nil:
		d.Err = render.Unsupported("the Application is skipped, because it has no destination (it is probably just a Kustomize patch)")
	default:
		d.App, d.Err = argocd.New(tree)
	}
	return d
}

// Generate is like declare for an object that a set or a chart yields, which has the place of its owner.
func (g *Graph) Generate(tree object, owner *Declaration) *Declaration {
	d := Declare(tree, owner.File, owner.Line)
	if d == nil {
		return nil
	}
	if owner.isSet() {
		d.Set = owner.Name
	}
	return g.generated.Get(phrase.JSON([]any{d.File, d.Line, owner.Name, tree}), func() *Declaration { return d })
}

// IsSecretID reports whether an object is a Secret.
func IsSecretID(id manifest.ID) bool { return id.Group == "" && id.Kind == "Secret" }
