package keysearch

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// output holds the objects of a render that differ from those of the supplied values, on both sides. Most documents of a
// render are unchanged, and are never parsed.
type output struct {
	search        *search
	before, after map[manifest.ID]map[string]any
}

func (s *search) render(ctx context.Context, supplied map[string]any) (*output, error) {
	return s.renderTrial(ctx, Trial{Supplied: supplied, Render: s.Render})
}

func (s *search) renderTrial(ctx context.Context, trial Trial) (*output, error) {
	if s.isOver() {
		return nil, errStopped
	}
	s.renders++
	documents, err := trial.Render(ctx, trial.Supplied)
	if err != nil {
		return nil, err
	}
	return &output{search: s, before: s.index(marker.Without(s.Rendered, documents)), after: s.index(marker.Without(documents, s.Rendered))}, nil
}

// index leaves out CRDs, which are slow to parse, unless a goal is in one.
func (s *search) index(documents []manifest.Text) map[manifest.ID]map[string]any {
	needsCRDs := slices.ContainsFunc(s.goals, func(g *goal) bool { return g.object.Kind == dryrun.DefinitionKind })
	objects := map[manifest.ID]map[string]any{}
	for _, document := range documents {
		if !needsCRDs && syncrisk.OnlyCRDs(document.Content) {
			continue
		}
		for _, o := range s.parse(document) {
			objects[o.ID] = o.Tree
		}
	}
	return objects
}

func (s *search) parse(document manifest.Text) []manifest.Object {
	objects, isKnown := s.parsed[document.Content]
	if !isKnown {
		objects, _ = manifest.Objects([]manifest.Text{document}) // An invalid document has no field that is wanted.
		for i := range objects {
			objects[i].Tree = asObject(objects[i].Tree)
		}
		s.parsed[document.Content] = objects
	}
	return objects
}

// objectIn returns nil if the documents lack the object. As in Argo CD, the last copy wins.
func (s *search) objectIn(documents []manifest.Text, id manifest.ID) map[string]any {
	for _, document := range slices.Backward(documents) {
		mayHaveIt := strings.Contains(document.Content, strings.TrimSuffix(id.Name, "*")) // The star stands for a generated suffix.
		isOtherCRD := id.Kind != dryrun.DefinitionKind && syncrisk.OnlyCRDs(document.Content)
		if !mayHaveIt || isOtherCRD {
			continue
		}
		objects := s.parse(document)
		if i := slices.IndexFunc(objects, func(o manifest.Object) bool { return o.ID == id }); i >= 0 {
			return objects[i].Tree
		}
	}
	return nil
}

// object returns a goal's object as the render has it, or nil.
func (o *output) object(id manifest.ID) map[string]any {
	if o.before[id] != nil || o.after[id] != nil {
		return o.after[id]
	}
	i := slices.IndexFunc(o.search.goals, func(g *goal) bool { return g.object == id })
	return o.search.goals[i].objectBefore
}

// countMarkers returns the number of places in the objects that have each marker. It notes which are a whole value.
func (o *output) countMarkers(marks map[*mark]bool) map[*mark]int {
	byNumber := map[string]*mark{}
	for m := range marks {
		byNumber[m.Number] = m
	}
	places := map[*mark]int{}
	var visit func(before, after any)
	visit = func(before, after any) {
		switch v := after.(type) {
		case map[string]any:
			for key, value := range v {
				visit(treediff.At(before, treediff.Path{{Key: key}}), value)
			}
		case []any:
			old, _ := before.([]any)
			for i, item := range v {
				if isInPlace := i < len(old) && values.Equal(old[i], item); !isInPlace && count(old, item) == 0 {
					visit(treediff.At(before, treediff.Path{{Index: i, IsIndex: true}}), item)
				}
			}
		default:
			text, known := fmt.Sprint(after), marker.NumbersIn(fmt.Sprint(before))
			for _, number := range marker.NumbersIn(text) {
				if m := byNumber[number]; m != nil && !slices.Contains(known, number) {
					places[m]++
					m.wasRenderedAsValue = m.wasRenderedAsValue || text == m.Text()
				}
			}
		}
	}
	for id, tree := range o.after {
		if marker.NumbersIn(id.Name) != nil && o.before[id] == nil {
			// One marker has made this object, as a new item in a list of services does. It says nothing about the other markers.
			visit(nil, id.Name)
			continue
		}
		visit(o.before[id], tree)
	}
	return places
}

// check returns the first error that a function has for a changed object.
func (o *output) check(checkObject func(before, after map[string]any) error) error {
	for _, id := range slices.SortedFunc(maps.Keys(o.after), syncrisk.CompareIDs) {
		if err := checkObject(o.before[id], o.after[id]); err != nil {
			return err
		}
	}
	return nil
}

// others returns the objects that a plan changes, apart from those that it is meant for.
func (s *search) others(p plan) (ids []manifest.ID) {
	if p.output == nil {
		return nil
	}
	all := maps.Clone(p.output.before)
	maps.Copy(all, p.output.after)
	for id := range all {
		isMeant := slices.ContainsFunc(p.goals, func(g *goal) bool { return g.object == id })
		changes := treediff.Changes(p.output.before[id], p.output.after[id])
		if !isMeant && slices.ContainsFunc(changes, isNews) {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, syncrisk.CompareIDs)
	return ids
}

// isNews reports false for the annotation with which a chart restarts pods after a change of their configuration.
func isNews(c treediff.Change) bool {
	last := len(c.Path) - 1
	isAnnotation := last > 0 && c.Path[last-1].Key == "annotations"
	return !isAnnotation || !strings.Contains(strings.ToLower(c.Path[last].Key), "checksum")
}
