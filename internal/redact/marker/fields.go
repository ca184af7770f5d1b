package marker

import (
	"context"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Fields holds paths in rendered objects. The empty path means a whole object.
type Fields map[manifest.ID][]values.Path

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

// Conceal returns the value at a path of an object, with a mask in place of each of the fields.
func (f Fields) Conceal(id manifest.ID, path values.Path, value any) any {
	if value == nil {
		return nil
	}
	var masks []marked
	for _, field := range f.of(id) {
		switch {
		case path.HasPrefix(field):
			return redact.Mask
		case field.HasPrefix(path):
			if _, exists := tree.Lookup(value, field[len(path):]); exists {
				masks = append(masks, marked{Value: Value{Path: field}, marker: redact.Mask})
			}
		}
	}
	if len(masks) == 0 {
		return value
	}
	return put(value, value, len(path), masks)
}

// Has reports whether the value at a path of an object is one of the fields, and whether it is at or below one.
func (f Fields) Has(id manifest.ID, path values.Path) (isField, isInField bool) {
	for _, field := range f.of(id) {
		if path.HasPrefix(field) {
			isInField = true
			isField = isField || len(path) == len(field)
		}
	}
	return isField, isInField
}

// Renamed reports whether the name of an object depends on one of the values.
func (f Fields) Renamed(id manifest.ID) bool {
	return slices.ContainsFunc(f.of(id), func(field values.Path) bool {
		return len(field) == 0 || field.String() == "metadata.name" || field.String() == "metadata.namespace"
	})
}

// HasKey reports whether one of the fields of an object has the given key.
func (f Fields) HasKey(id manifest.ID, key string) bool {
	return slices.ContainsFunc(f.of(id), func(field values.Path) bool { return len(field) == 0 || field[len(field)-1].Key == key })
}

// Fields returns the fields that the given values are written to, in whatever form. It takes one render if the chart
// accepts their markers. It cannot follow a key, nor a value for which the chart accepts no marker.
func (r Release) Fields(ctx context.Context, secrets []Value) Fields {
	s := &search{Release: r}
	found := Fields{}
	s.follow(ctx, slices.DeleteFunc(slices.Clone(secrets), func(v Value) bool { return v.IsKey }), found)
	return found
}

// follow adds the fields that a group of values is written to. If the chart refuses their markers, it halves the group.
func (s *search) follow(ctx context.Context, group []Value, found Fields) {
	switch {
	case len(group) == 1:
		for _, pair := range group[0].markers() {
			if s.addFields(ctx, found, marked{group[0], pair[0]}) == nil {
				return
			}
		}
	case len(group) > 1:
		if s.addFields(ctx, found, bestMarkers(group)...) == nil {
			return
		}
		s.follow(ctx, group[:len(group)/2], found)
		s.follow(ctx, group[len(group)/2:], found)
	}
}

// addFields adds the fields that the markers change.
func (s *search) addFields(ctx context.Context, found Fields, markers ...marked) error {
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
		hasCounterpart := len(changed) == len(originals) && changed[position].ID.Kind == original.ID.Kind
		if i < 0 && hasCounterpart {
			i = position // a marker has renamed it
		}
		if i < 0 {
			found[original.ID] = append(found[original.ID], nil)
			continue
		}
		for _, path := range values.Differences(original.Tree, changed[i].Tree, math.MaxInt) {
			before, _ := values.Lookup(original.Tree, path)
			after, _ := values.Lookup(changed[i].Tree, path)
			found[original.ID] = append(found[original.ID], changedItems(path, before, after)...)
		}
	}
	return nil
}

// changedItems narrows a difference between two lists of scalars, such as a container's args, to its items.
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
