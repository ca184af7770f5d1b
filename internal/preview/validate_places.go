package preview

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/yamlblock"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Subject is the field of a rendered object that a finding is about. Nothing in it is masked.
type Subject struct {
	// Object is nil for a finding about a whole app, and Field for one about a whole object.
	Object map[string]any
	Field  values.Path
	// IsWritten is true if a manifest has the field with this value, so that no Helm value is its cause.
	IsWritten bool
}

// Is reports whether the subject can be the object of a manifest. Kustomize can add a prefix or a suffix to its name.
func (s Subject) Is(written map[string]any) bool {
	name := kube.NestedString(written, "metadata", "name")
	isSameKind := kube.NestedString(written, "kind") == kube.NestedString(s.Object, "kind")
	return isSameKind && name != "" && strings.Contains(kube.NestedString(s.Object, "metadata", "name"), name)
}

// writtenObject is an object or a patch in a file of this repo.
type writtenObject struct {
	file string
	item stream.Item
	doc  stream.Document
}

// manifestFinder finds the manifests of an app's objects. It parses the app's files when it is first asked.
type manifestFinder struct {
	node   *graph.Node
	byKind func() map[string][]writtenObject
}

func newManifestFinder(c *description) manifestFinder {
	return manifestFinder{node: c.After.Node, byKind: sync.OnceValue(func() map[string][]writtenObject {
		byKind := map[string][]writtenObject{}
		for _, in := range c.After.AllInputs() {
			if !c.After.Side.Own(in.RepoURL, in.TargetRevision) {
				continue
			}
			for _, file := range slices.Concat(in.Manifests, in.Parts) {
				addObjects(byKind, file)
			}
		}
		return byKind
	})}
}

// addObjects passes over each document that is no object, such as a JSON patch.
func addObjects(byKind map[string][]writtenObject, file render.File) {
	for doc, decoded := range changeset.DocumentsIn(file.Name, file.Text) {
		doc.Text = bytes.Clone(doc.Text)
		add := func(item stream.Item) error {
			kind := kube.NestedString(item.Object, "kind")
			item.At = slices.Clone(item.At)
			byKind[kind] = append(byKind[kind], writtenObject{file: file.Name, item: item, doc: doc})
			return nil
		}
		_ = doc.Objects(decoded, add, func(*values.Error) error { return nil }) // Neither callback fails.
	}
}

// place points a warning or an error at the manifest or the patch that has its field with the same value. For a missing field, it takes
// the first manifest of the object.
func (m manifestFinder) place(f Finding) Finding {
	if f.Object == nil || f.File != "" || f.Severity == finding.Info {
		return f
	}
	if values.Equal(f.Object, m.node.Tree) {
		f.IsWritten = true
		f.File, f.Line = m.node.File, m.node.Line
		if len(f.Field) > 0 {
			f.Line = cmp.Or(m.node.WrittenLine(f.Field), f.Line)
		}
		return f
	}
	candidates := m.manifestsOf(f.Subject)
	if len(candidates) == 0 {
		return f
	}
	best, at := candidates[0], f.Field
	field := itempath.ByIdentity(f.Object, itempath.Of(f.Field)) // A patch lists only the items that it changes.
	value, isSet := values.Lookup(f.Object, f.Field)
	for _, written := range candidates {
		own, err := itempath.Resolve(written.item.Object, field)
		hasValue := isSet && err == nil && values.Equal(tree.At(written.item.Object, own), value)
		if hasValue {
			best, at = written, own
			f.IsWritten = true
		}
	}
	if file, line := m.inKustomization(f.Field, value); isSet && !f.IsWritten && file != "" {
		f.File, f.Line = file, line
		return f
	}
	f.File, f.Line = best.file, best.item.Line
	if _, parsed, _ := best.doc.Parse(); parsed != nil && len(at) > 0 {
		line, column := parsed.Position(slices.Concat(best.item.At, at))
		f.Line, f.Column = max(best.doc.Line+line-1, f.Line), column
	}
	return f
}

// inKustomization returns the place of a scalar that no manifest has: the line of an inline patch or of a JSON patch, or else the
// app's kustomization. The file is "" for another value, and for an app without Kustomize.
func (m manifestFinder) inKustomization(field values.Path, value any) (file string, line int) {
	switch value.(type) {
	case nil, object, []any:
		return "", 0
	}
	for _, in := range group.Where(m.node.Inputs, func(in *graph.Input) bool { return in.Tool == render.ToolKustomize }) {
		for _, name := range group.Where(in.Reads.Paths, changeset.IsData) {
			text, _ := m.node.Side.Tree.ReadFile(name) // The app has been built from it.
			isKustomization := render.IsKustomization(path.Base(name))
			if !isKustomization && changeset.IsManifest(text) {
				continue
			}
			for _, key := range []string{"value", field[len(field)-1].Key} {
				if lines := yamlblock.LinesWith(string(text), key, fmt.Sprint(value)); len(lines) == 1 {
					return name, lines[0]
				}
			}
			if isKustomization {
				file = cmp.Or(file, name)
			}
		}
	}
	return file, 0
}

// manifestsOf returns the manifests and patches whose name fits an object best, and of those the ones in its namespace if it has any.
func (m manifestFinder) manifestsOf(s Subject) []writtenObject {
	metadata := func(o object, name string) string { return kube.NestedString(o, "metadata", name) }
	found := group.Where(m.byKind()[kube.NestedString(s.Object, "kind")], func(w writtenObject) bool { return s.Is(w.item.Object) })
	longest := 0
	for _, w := range found {
		longest = max(longest, len(metadata(w.item.Object, "name")))
	}
	found = group.Where(found, func(w writtenObject) bool { return len(metadata(w.item.Object, "name")) == longest })
	mayBeInNamespace := func(w writtenObject) bool {
		return slices.Contains([]string{"", metadata(s.Object, "namespace")}, metadata(w.item.Object, "namespace"))
	}
	if slices.ContainsFunc(found, mayBeInNamespace) {
		return group.Where(found, mayBeInNamespace)
	}
	return found
}
