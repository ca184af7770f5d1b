package linesearch

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// Index is for questions about many objects of one app. It parses the documents of each kind once.
type Index struct {
	App

	written  concurrent.Cache[string, []place]
	rendered concurrent.Cache[string, []manifest.Object]
}

// Manifests returns the place of a field in each manifest and patch of an object, the declaring one first. Where the field is
// missing, that is the place of the nearest map or list. It renders nothing.
func (x *Index) Manifests(id manifest.ID, field merge.Path) (places []Place) {
	ofKind := x.written.Get(id.Kind, func() []place { return state{App: &x.App}.manifestsWith(id.Kind) })
	manifests := manifestsAmong(ofKind, id)
	for _, m := range group.Where(manifests, func(m place) bool { return m.isBeside(manifests[0]) }) {
		p, hasItems := m.below(field)
		if !hasItems {
			p = m
		}
		places = append(places, p.describe())
	}
	return places
}

// IDOf returns the ID of a rendered object, and reports whether the app has it.
func (x *Index) IDOf(object map[string]any) (manifest.ID, bool) {
	metadata := func(o map[string]any, name string) string { return kube.NestedString(o, "metadata", name) }
	kind, name := kube.NestedString(object, "kind"), metadata(object, "name")
	candidates := x.rendered.Get(kind, func() []manifest.Object {
		hasKind := func(text manifest.Text) bool { return strings.Contains(text.Content, kind) }
		objects, _ := manifest.Objects(group.Where(x.Objects, hasKind)) // The preview reports a document that is no object.
		return objects
	})
	for _, o := range group.Where(candidates, func(o manifest.Object) bool { return o.ID.Kind == kind && o.ID.Name == name }) {
		if own := metadata(o.Tree, "namespace"); own == "" || own == metadata(object, "namespace") {
			return o.ID, true
		}
	}
	return manifest.ID{}, false
}
