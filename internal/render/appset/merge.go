package appset

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/Masterminds/sprig/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type mergeGenerator struct {
	Generators []any    `json:"generators"`
	MergeKeys  []string `json:"mergeKeys"`
	Template   object   `json:"template"`
}

// merge returns the parameters of the first generator, each overridden by those of the others with the same merge keys.
func (g *generation) merge(gen *mergeGenerator, depth int) ([]object, error) {
	if len(gen.Generators) < 2 {
		return nil, errors.New("a merge needs at least two generators")
	}
	if len(gen.MergeKeys) == 0 {
		return nil, errors.New("a merge needs mergeKeys")
	}
	merged, positions, err := g.keyed(gen, 0, depth)
	if err != nil {
		return nil, err
	}
	var possible []object
	for i := 1; i < len(gen.Generators); i++ {
		overrides, others, err := g.keyed(gen, i, depth)
		if err != nil {
			return nil, err
		}
		if g.assumesUnknown {
			possible = append(possible, g.possibleMerges(merged, overrides, gen.MergeKeys)...)
		}
		for key, other := range others {
			at, found := positions[key]
			mayDiffer := g.assumesUnknown && UnknownPart.MatchString(key)
			if !found || mayDiffer {
				continue
			}
			merged[at], err = g.override(merged[at], overrides[other])
			if err != nil {
				return nil, err
			}
		}
	}
	return append(merged, possible...), nil
}

// possibleMerges returns each result whose merge keys are unknown with each override, since any of those may be meant for it. The
// keys stay unknown. It stops at the limit of the set's size.
func (g *generation) possibleMerges(results, overrides []object, keys []string) (possible []object) {
	for _, params := range results {
		kept := object{mayBeMerged: UnknownValue}
		for _, name := range keys {
			kept[name] = params[name]
		}
		isUnknown := func(name string) bool { return UnknownPart.MatchString(fmt.Sprint(params[name])) }
		if !slices.ContainsFunc(keys, isUnknown) {
			continue
		}
		for _, override := range overrides {
			merged, err := g.override(values.Copy(params), override, kept) // A merge writes to nested maps.
			if err != nil {
				continue
			}
			if g.spend(size(merged)) != nil {
				return possible
			}
			possible = append(possible, merged)
		}
	}
	return possible
}

// keyed runs one generator of a merge. It also returns the position of each result, by the values of its merge keys.
func (g *generation) keyed(gen *mergeGenerator, i, depth int) (list []object, positions map[string]int, err error) {
	list, err = g.parameters(gen.Generators[i], nil, depth+1)
	if err != nil {
		return nil, nil, fmt.Errorf("merge.generators[%d]: %w", i, err)
	}
	positions = map[string]int{}
	for at, params := range list {
		keys := object{}
		for _, name := range gen.MergeKeys {
			keys[name] = params[name]
		}
		if err := g.spend(size(keys)); err != nil {
			return nil, nil, err
		}
		key := phrase.JSON(keys)
		if _, twice := positions[key]; twice {
			cause := fmt.Errorf("merge.generators[%d] has two results with the same mergeKeys", i)
			return nil, nil, finding.WithNext(cause, "choose mergeKeys that identify each result. If goTemplate is true, mergeKeys cannot be nested")
		}
		positions[key] = at
	}
	return list, positions, nil
}

// override merges parameters, of which the later ones win. With goTemplate, it also merges nested maps.
func (g *generation) override(layers ...object) (merged object, err error) {
	if !g.goTemplate {
		merged = object{}
		for _, params := range layers {
			maps.Copy(merged, params)
		}
		return merged, nil
	}
	defer func() {
		if recover() != nil {
			err = fmt.Errorf("a map that overrides the values, labels or annotations of a git or cluster generator is %w: "+
				"the controller crashes on it", ErrUnsupported)
		}
	}()
	result, err := mergeOverwrite()(object{}, layers...)
	return kubefields.NestedMap(result), err
}

// mergeOverwrite returns the function with which the controller merges parameters.
var mergeOverwrite = sync.OnceValue(func() func(object, ...object) (any, error) { //nolint:gochecknoglobals // It never changes.
	return sprig.TxtFuncMap()["mustMergeOverwrite"].(func(object, ...object) (any, error))
})
