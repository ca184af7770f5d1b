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

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const kindSet = "ApplicationSet"

// declared is an Application or an ApplicationSet in a file, or the error that hides some.
type declared struct {
	name, file string
	line       int
	app        *argocd.Application // nil for a set or an error
	set        object              // also set for the Applications that it generates
	err        error
	parent     *declared // the Application whose chart renders this one
	// locate returns the line of a field of the Application. It is nil if the Application is generated.
	locate func(values.Path) int
}

func (d *declared) setName() string { return kube.NestedString(d.set, "metadata", "name") }

// descendsFrom reports whether d, or an Application that renders it, has a name.
func (d *declared) descendsFrom(name string) bool {
	return d != nil && (d.name == name || d.parent.descendsFrom(name))
}

// root returns the name of the set or Application in the file that leads to d. It is empty if d is in the file itself.
func (d *declared) root() string {
	if d.parent == nil {
		return d.setName()
	}
	return cmp.Or(d.parent.root(), d.parent.name)
}

// spec returns a field of the Application's spec as JSON.
func (d *declared) spec(field ...string) string {
	if d.app == nil {
		return ""
	}
	return phrase.JSON(kube.NestedMap(d.app.Object()["spec"], field...))
}

// names returns the names by which a user can select the app. d may be nil.
func (d *declared) names() []string {
	switch {
	case d == nil:
		return nil
	case d.app == nil:
		return []string{d.name}
	}
	release := d.app.Release()
	return []string{d.name, d.setName(), d.app.Namespace() + "/" + d.name, release, d.app.DestinationNamespace() + "/" + release}
}

// lineOf returns the line of a field of the Application, or else the line on which its declaration starts.
func (d *declared) lineOf(path values.Path) int {
	if d.locate == nil {
		return d.line
	}
	return d.locate(path)
}

const kindField = `["']?kind["']?\s*:\s*["']?Application(Set)?\b`

// In a valid template, an indented kind refers to another object. In a broken file, the indentation may be the mistake.
var topKind, anyKind = regexp.MustCompile(`(?m)^(?:\x{feff}|- )?` + kindField), regexp.MustCompile(kindField)

// declares reports whether text that may be invalid YAML seems to declare an Application or an ApplicationSet.
func declares(text []byte, kind *regexp.Regexp) bool {
	return bytes.Contains(text, []byte("argoproj.io/")) && kind.Match(text)
}

// parse returns the declarations in a file. It passes over everything else, even if that is invalid.
func parse(file string, text []byte) (out []declared) {
	text = asUTF8(text)
	if !bytes.Contains(text, []byte("argoproj.io/")) || !bytes.Contains(text, []byte("Application")) {
		return nil
	}
	documents := stream.New(file, bytes.NewReader(text), 2*len(text)+1)
	for {
		doc, err := documents.Next()
		switch {
		case errors.Is(err, io.EOF):
			return out
		case err != nil && declares(text, anyKind):
			return append(out, declared{name: file, file: file, err: err})
		case err != nil:
			return out
		}
		tree, err := doc.Decode()
		if err != nil && declares(doc.Text, anyKind) {
			if bytes.Contains(doc.Text, []byte("{{")) || bytes.Contains(doc.Text, []byte("{%")) {
				err = unsupportedError("the file is a template of another program")
			}
			out = append(out, declared{name: file, file: file, line: doc.First(), err: err})
		}
		if tree != nil {
			out = append(out, inDocument(file, doc, tree)...)
		}
	}
}

func inDocument(file string, doc stream.Document, tree object) (out []declared) {
	doc.Text = bytes.Clone(doc.Text)
	positions := sync.OnceValue(func() *values.Document {
		_, parsed, _ := doc.Parse() // Decode has succeeded
		return cmp.Or(parsed, &values.Document{})
	})
	visit := func(item stream.Item) error {
		if d, ok := declare(item.Object, file, item.Line); ok {
			d.locate = func(path values.Path) int {
				line, _ := positions().Position(slices.Concat(item.At, path))
				return max(doc.Line+line-1, item.Line)
			}
			out = append(out, d)
		}
		return nil
	}
	_ = doc.Objects(tree, visit, func(*values.Error) error { return nil }) // neither callback fails
	return out
}

// declare returns the declaration of an object, and reports whether it is an Application or an ApplicationSet.
func declare(tree object, file string, line int) (declared, bool) {
	d := declared{name: cmp.Or(kube.NestedString(tree, "metadata", "name"), file), file: file, line: line}
	switch kind := tree["kind"]; {
	case !strings.HasPrefix(kube.NestedString(tree, "apiVersion"), "argoproj.io/"):
		return d, false
	case kind == kindSet:
		d.set = tree
	case kind != argocd.Kind:
		return d, false
	case kube.NestedMap(tree, "spec", "destination") == nil:
		d.err = unsupportedError("the Application has no destination, so it may be a Kustomize patch")
	default:
		d.app, d.err = argocd.New(tree)
	}
	return d, true
}

// pair is one app on both sides. A side that lacks the app is nil.
type pair struct{ before, after *declared }

// pairUp matches the declarations of both sides: by file and name, then by name alone, which follows a moved file.
// Clusters often share a name, so an equal destination or spec is preferred.
func pairUp(before, after []*declared) (pairs []pair) {
	hidden := [2]map[string]*declared{hiding(before), hiding(after)}
	for _, key := range []func(*declared) string{
		func(d *declared) string { return d.file + "\n" + d.root() + "\n" + d.name + d.spec("destination") },
		func(d *declared) string { return d.name + d.spec() },
		func(d *declared) string { return d.file + "\n" + d.name },
		func(d *declared) string { return d.name },
	} {
		open := map[string][]*declared{}
		for _, d := range before {
			open[key(d)] = append(open[key(d)], d)
		}
		taken := map[*declared]bool{}
		after = slices.DeleteFunc(after, func(d *declared) bool {
			same := open[key(d)]
			if len(same) > 0 {
				pairs, taken[same[0]], open[key(d)] = append(pairs, pair{same[0], d}), true, same[1:]
			}
			return len(same) > 0
		})
		before = slices.DeleteFunc(before, func(d *declared) bool { return taken[d] })
	}
	// An app is not added or removed if the other side's file, set or parent cannot be read: it is paired with that error.
	used := map[*declared]bool{}
	partner := func(d *declared, among map[string]*declared) *declared {
		other := cmp.Or(among[d.file+"\n"+d.root()], among[d.file+"\n"])
		used[other] = true
		return other
	}
	for _, d := range before {
		if d.err == nil {
			pairs = append(pairs, pair{d, partner(d, hidden[1])})
		}
	}
	for _, d := range after {
		if d.err == nil {
			pairs = append(pairs, pair{partner(d, hidden[0]), d})
		}
	}
	for _, d := range before {
		if d.err != nil && !used[d] {
			pairs = append(pairs, pair{before: d})
		}
	}
	for _, d := range after {
		if d.err != nil && !used[d] {
			pairs = append(pairs, pair{after: d})
		}
	}
	return pairs
}

// hiding returns the errors that hide Applications, by file and root.
func hiding(list []*declared) map[string]*declared {
	out := map[string]*declared{}
	for _, d := range list {
		if d.err != nil && (d.root() != "" || d.name == d.file) {
			out[d.file+"\n"+d.root()] = d
		}
	}
	return out
}
