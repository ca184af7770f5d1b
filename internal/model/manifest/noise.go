package manifest

import (
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Noise finds the random output in several renderings of the same input. It returns random fields as Changed and
// objects with random names as Renamed. Pass the result to Compare to exclude them. Noise compares every pair of
// renderings, because a field with few possible values can be equal in two of them by chance.
//
// The error wraps ErrObject if a document is not a Kubernetes object.
func Noise(renderings ...[]Text) ([]Difference, error) {
	var noise []Difference
	for i, first := range renderings {
		for _, second := range renderings[i+1:] {
			found, err := noiseOf(first, second)
			if err != nil {
				return nil, err
			}
			noise = append(noise, found...)
		}
	}
	return sortedUnique(noise), nil
}

func noiseOf(first, second []Text) ([]Difference, error) {
	all, err := Compare(first, second)
	if err != nil {
		return nil, err
	}
	var fields, renamed []Difference
	for _, d := range all {
		if d.Change == Changed {
			fields = append(fields, d.split()...)
			continue
		}
		n := Difference{Object: d.Object, Source: d.Source, Change: Renamed, Path: values.Path{}.Key("metadata").Key("name"), name: d.Object.Name}
		n.Object.Name = "*"
		renamed = append(renamed, n)
	}
	if len(renamed) == 0 {
		return fields, nil
	}
	// Compare again, now pairing the objects with random names by position.
	if all, err = Compare(first, second, renamed...); err != nil {
		return nil, err
	}
	fields = nil
	for _, d := range all {
		if d.Change == Changed {
			fields = append(fields, d.split()...)
		}
	}
	return append(fields, renamed...), nil
}

// samePlace reports whether two differences have the same object, path and lines.
func (d Difference) samePlace(other Difference) bool {
	return d.Object == other.Object && d.Path.Compare(other.Path) == 0 && slices.Equal(d.lines, other.lines)
}

// pairRenamed pairs the remaining objects that have random names, by template, kind and order.
func pairRenamed(a, b []object, noise []Difference) (pairs []objectPair, restA, restB []object) {
	type place struct {
		source string
		id     ID
	}
	random := map[place]bool{}
	for _, n := range noise {
		if n.Change == Renamed {
			random[place{n.Source, ID{n.Object.Group, n.Object.Kind, n.Object.Namespace, n.name}}] = true
		}
	}
	unnamed := func(o object) place { return place{o.source, ID{o.id.Group, o.id.Kind, o.id.Namespace, ""}} }
	open := map[place][]int{}
	for i, o := range b {
		if random[place{o.source, o.id}] {
			open[unnamed(o)] = append(open[unnamed(o)], i)
		}
	}
	used := make([]bool, len(b))
	seen := map[place]int{}
	for _, old := range a {
		candidates := open[unnamed(old)]
		if len(candidates) == 0 || !random[place{old.source, old.id}] {
			restA = append(restA, old)
			continue
		}
		open[unnamed(old)] = candidates[1:]
		used[candidates[0]] = true
		// Number the objects of each template and kind. Unlike the name, the number is the same in every comparison.
		kind := place{old.source, ID{Group: old.id.Group, Kind: old.id.Kind}}
		seen[kind]++
		id := old.id
		id.Name = "*"
		if n := seen[kind]; n > 1 {
			id.Name += strconv.Itoa(n)
		}
		pairs = append(pairs, objectPair{id: id, before: old, after: b[candidates[0]], renamed: true})
	}
	for i, o := range b {
		if !used[i] {
			restB = append(restB, o)
		}
	}
	return pairs, restA, restB
}
