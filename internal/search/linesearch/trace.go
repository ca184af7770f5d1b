package linesearch

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Origin says where a scalar of an object comes from.
type Origin struct {
	// Places holds the one that sets it, or none. An image can have two: that of its version, and that of its name.
	Places []Place
	// Hides holds the same field in the object's other manifests and patches.
	Hides []Hidden
	// IsComplete is false if the search has stopped at MaxRenders.
	IsComplete bool
}

// Hidden is a value that another place overrides.
type Hidden struct {
	Place
	// Document has the value at the path At. The fields around a value can show that it is a secret.
	Document map[string]any
	At       values.Path
}

// Trace finds the places that set a scalar of an object: those at which another value changes it.
func (a App) Trace(ctx context.Context, id manifest.ID, field treediff.Path) Origin {
	s := a.start(nil)
	o := s.object(id)
	origin := Origin{IsComplete: true}
	isListed := func(p Place) bool {
		return slices.ContainsFunc(origin.Places, func(other Place) bool { return other.File == p.File && other.Line == p.Line })
	}
	for _, p := range probesFor(field, treediff.At(o.Tree, field)) {
		switch found, isComplete := s.placeThatSets(ctx, o, p); {
		case found == nil:
			origin.IsComplete = origin.IsComplete && isComplete
		case !isListed(*found):
			origin.Places = append(origin.Places, *found)
		}
	}
	manifests := s.manifestsOf(id)
	for _, m := range slices.Backward(manifests) {
		p, hasItems := m.below(withNames(o.Tree, field))
		hasField := hasItems && m.isBeside(manifests[0]) && treediff.IsScalar(p.value())
		if hasField && !isListed(p.describe()) {
			origin.Hides = append(origin.Hides, Hidden{Place: p.describe(), Document: p.Values, At: p.at})
		}
	}
	return origin
}

// placeThatSets returns the place at which a probe changes its field of an object, or nil. It reports whether it has tried all.
func (s state) placeThatSets(ctx context.Context, o manifest.Object, p probe) (_ *Place, isComplete bool) {
	isReached := func(next state) bool {
		return strings.HasPrefix(fmt.Sprint(treediff.At(next.object(o.ID).Tree, p.Path)), p.sign)
	}
	candidates := group.Where(s.candidatesFor(o, p.Change, nil), func(option candidate) bool { return treediff.IsScalar(option.places[0].value()) })
	for _, option := range candidates[:min(len(candidates), MaxRenders)] {
		if next, err := s.try(ctx, option); err == nil && isReached(next) {
			return new(option.places[0].describe()), true
		}
	}
	edit, _ := s.inGenerator(ctx, p.Change, isReached)
	if edit == nil {
		return nil, len(candidates) <= MaxRenders
	}
	if !strings.Contains(fmt.Sprint(p.Before), fmt.Sprint(edit.Place.Value)) { // The rest of a longer text, such as a patch, can be a secret.
		edit.Place.Value = p.Before
	}
	return &edit.Place, true
}

// withNames returns a path that has the name of each item in place of its index, also if a list has that name twice. In a
// manifest, the same index can be that of another item.
func withNames(object map[string]any, field treediff.Path) treediff.Path {
	named := slices.Clone(field)
	for i, step := range field {
		if name := kubefields.NestedString(treediff.At(object, field[:i+1]), "name"); step.IsIndex && name != "" {
			named[i] = treediff.Step{Item: treediff.Selector{{Name: "name", Value: name}}}
		}
	}
	return named
}

// probe is a trial change of a field. The field begins with the sign if the change has reached it.
type probe struct {
	treediff.Change
	sign string
}

// probesFor returns a probe for a scalar, or one for each part of an image.
func probesFor(field treediff.Path, value any) (probes []probe) {
	c := treediff.Change{Path: field, Before: value, After: value}
	add := func(other any, sign string) {
		c.After = other
		probes = append(probes, probe{c, sign})
	}
	change, isImage := imageChangeOf(c)
	switch {
	case !treediff.IsScalar(value):
	case isImage:
		upgraded, renamed := change.before, change.before
		upgraded.Tag += "1"
		upgraded.Digest = ""
		if change.before.Version() != "" {
			add(upgraded.String(), upgraded.String())
		}
		renamed.Name += "1"
		add(renamed.String(), renamed.Name) // An entry of images no longer fits that name, so the tag can change too.
	default:
		add(OtherValue(value), fmt.Sprint(OtherValue(value)))
	}
	return probes
}

// OtherValue returns another scalar of the same type.
func OtherValue(scalar any) any {
	switch value := scalar.(type) {
	case string:
		return "1" + value
	case bool:
		return !value
	}
	return json.Number("1" + strings.TrimPrefix(fmt.Sprint(scalar), "-"))
}
