package linesearch

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Index is for questions about many objects of one app. It parses the documents of each kind once.
type Index struct {
	App

	written  concurrent.Cache[string, []place]
	rendered concurrent.Cache[string, []manifest.Object]
	// traced counts the fields for which Locate has rendered the app.
	traced atomic.Int32
}

// maxTraced limits the fields of an app whose lines Locate proves by a render. The others stand at a manifest of their object.
const maxTraced = 10

// Location is the line to which a finding about a field points.
type Location struct {
	Place
	// SetsField is false if the line only belongs to a manifest of the object.
	SetsField bool
}

// Locate returns the line that sets a field of a rendered object, as kubectl apl why does. For a missing field, it takes the
// manifest of the object. It reports false if the files have neither.
func (x *Index) Locate(ctx context.Context, object map[string]any, at values.Path) (Location, bool) {
	id, hasObject := x.idOf(object)
	if !hasObject {
		return Location{}, false
	}
	field := itempath.ByIdentity(object, itempath.Of(at)) // A patch lists only the items that it changes.
	value, isSet := values.Lookup(object, at)
	manifests := x.manifests(id, field)
	written := group.Where(manifests, func(p Place) bool { return isSet && values.Equal(p.Value, value) })
	slices.Reverse(written)
	if x.Kustomization != "" && len(field) > 0 && x.traced.Add(1) <= maxTraced {
		written = append(x.Trace(ctx, id, field).Places, written...)
	}
	places := slices.Concat(written, manifests)
	if len(places) == 0 {
		return Location{}, false
	}
	return Location{Place: places[0], SetsField: len(written) > 0}, true
}

// manifests returns the place of a field in each manifest and patch of an object, the declaring one first. Where the field is
// missing, that is the place of the nearest map or list. It renders nothing.
func (x *Index) manifests(id manifest.ID, field treediff.Path) (places []Place) {
	ofKind := x.written.Get(id.Kind, func() []place { return x.start(nil).manifestsWith(id.Kind) })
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

// idOf returns the ID of a rendered object, and reports whether the app has it.
func (x *Index) idOf(object map[string]any) (manifest.ID, bool) {
	metadata := func(o map[string]any, name string) string { return kubefields.NestedString(o, "metadata", name) }
	kind, name := kubefields.NestedString(object, "kind"), metadata(object, "name")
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
