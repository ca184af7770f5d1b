package marker

import (
	"context"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Fields holds paths in rendered objects. The empty path means a whole object.
type Fields map[manifest.ID][]values.Path

// of returns the fields of an object, including the fields that were recorded for it without a namespace.
func (f Fields) of(id manifest.ID) []values.Path {
	bare := id
	bare.Namespace = "" // templates can omit the namespace
	return slices.Concat(f[id], f[bare])
}

// Add adds the fields of another search.
func (f Fields) Add(other Fields) {
	for id, paths := range other {
		f[id] = append(f[id], paths...)
	}
}

// Conceal masks the fields of f inside a value. The value is the part of the object id at the given path.
// If the path is at or below one of the fields, the whole value is masked.
func (f Fields) Conceal(id manifest.ID, path values.Path, value any) any {
	if value == nil {
		return nil
	}
	var masks []marked
	for _, field := range f.of(id) {
		switch {
		case path.HasPrefix(field):
			return urlmask.Mask
		case field.HasPrefix(path):
			if _, exists := values.LookupInAny(value, field[len(path):]); exists {
				masks = append(masks, marked{Path: field, marker: urlmask.Mask})
			}
		}
	}
	if len(masks) == 0 {
		return value
	}
	return put(value, value, len(path), masks)
}

// Has looks up a path of object id in f. The result isField is true if path is exactly one of the fields, and isInField is
// true if path is at or below one of the fields.
func (f Fields) Has(id manifest.ID, path values.Path) (isField, isInField bool) {
	for _, field := range f.of(id) {
		if path.HasPrefix(field) {
			isInField = true
			isField = isField || len(path) == len(field)
		}
	}
	return isField, isInField
}

// Renamed reports whether f holds the object's name, its namespace or the whole object. The object's identity then depends
// on one of the traced values.
func (f Fields) Renamed(id manifest.ID) bool {
	return slices.ContainsFunc(f.of(id), func(field values.Path) bool {
		return len(field) == 0 || field.String() == "metadata.name" || field.String() == "metadata.namespace"
	})
}

// HasKey reports whether the path of one of the object's fields ends in key. It also returns true if f holds the whole
// object.
func (f Fields) HasKey(id manifest.ID, key string) bool {
	return slices.ContainsFunc(f.of(id), func(field values.Path) bool { return len(field) == 0 || field[len(field)-1].Key == key })
}

// Fields returns the fields that the chart writes the secrets to, in whatever form. It replaces each secret with a test
// value (a marker), and looks at which fields change. One render is enough if the chart accepts all markers. Fields
// skips secrets that are map keys, and secrets for which the chart accepts no marker.
func (r Release) Fields(ctx context.Context, secrets []Value) Fields {
	m := Masker{Fields: Fields{}, lines: secretLines{}}
	m.Follow(ctx, r, secrets)
	return m.Fields
}

// follow adds to found the fields that a group of values is written to. If the chart fails to render with the group's
// markers, follow tries each half of the group. For a single value, it tries one marker after another until a render
// succeeds.
func (s *search) follow(ctx context.Context, group []Value, found Masker) {
	switch {
	case len(group) == 1:
		for _, pair := range group[0].markers() {
			firstOfPair := marked{group[0], pair[0]}
			if err := s.addFields(ctx, found, firstOfPair); err == nil {
				return
			}
		}
	case len(group) > 1:
		if err := s.addFields(ctx, found, bestMarkers(group)...); err == nil {
			return
		}
		s.follow(ctx, group[:len(group)/2], found)
		s.follow(ctx, group[len(group)/2:], found)
	}
}

// addFields renders the chart with the markers, and adds to found each field that differs from the original render. If an
// object disappears, the whole object is added.
func (s *search) addFields(ctx context.Context, found Masker, markers ...marked) error {
	documents, err := s.renderWith(ctx, markers)
	if err != nil {
		return err
	}
	originals, err := manifest.Objects(Without(s.Rendered, documents))
	if err != nil {
		return err
	}
	changed, err := manifest.Objects(Without(documents, s.Rendered))
	if err != nil {
		return err
	}
	for position, original := range originals {
		i := slices.IndexFunc(changed, func(o manifest.Object) bool { return o.ID == original.ID })
		// A marker can rename an object. It is then recognized by its position and kind.
		hasCounterpart := len(changed) == len(originals) && changed[position].ID.Kind == original.ID.Kind
		if i < 0 && hasCounterpart {
			i = position // a marker has renamed it
		}
		if i < 0 {
			found.Fields[original.ID] = append(found.Fields[original.ID], nil) // The empty path stands for the whole object.
			continue
		}
		for _, path := range values.Differences(original.Tree, changed[i].Tree, math.MaxInt) {
			before, _ := values.Lookup(original.Tree, path)
			after, _ := values.Lookup(changed[i].Tree, path)
			found.Fields[original.ID] = append(found.Fields[original.ID], changedItems(path, before, after)...)
			found.lines.add(before, after, markers)
		}
	}
	return nil
}

// changedItems returns the paths of the items that differ between two lists of the same length, such as a container's
// args. If before and after are not such lists, it returns path itself.
func changedItems(path values.Path, before, after any) []values.Path {
	was, _ := before.([]any)
	is, _ := after.([]any)
	if len(was) == 0 || len(was) != len(is) {
		return []values.Path{path}
	}
	var out []values.Path
	for i := range was {
		if !values.Equal(was[i], is[i]) {
			out = append(out, path.Index(i))
		}
	}
	return out
}

// Without returns the documents that the others lack.
func Without(documents, others []manifest.Text) []manifest.Text {
	shared := map[string]bool{}
	for _, other := range others {
		shared[other.Content] = true
	}
	return slices.DeleteFunc(slices.Clone(documents), func(document manifest.Text) bool { return shared[document.Content] })
}
