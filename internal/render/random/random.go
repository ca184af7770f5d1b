package random

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Render renders something with the given template functions in place of the usual ones. It can run repeatedly.
type Render func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error)

// Output is the result of a render.
type Output struct {
	Texts []manifest.Text

	varies  bool // a random function was called
	real    bool // the functions were not pinned
	options options
}

// options says how the functions of a render are pinned.
type options struct {
	seed int
	// numbered holds the calls whose result also depends on how often they were made before.
	numbered map[string]bool
	// realKeys leaves keys and certificates unpinned, so that they have as many lines as those of a real render.
	realKeys bool
}

// Pinned renders with the random functions pinned.
func Pinned(ctx context.Context, render Render) (Side, error) {
	out, err := withoutCollisions(ctx, render, options{})
	return Side{Render: render, Output: out}, err
}

// withoutCollisions renders so that objects with random names have different ones, although equal calls have equal
// results. Numbering every call would do that, but a new call would then change all later results. So only the calls
// that cause a collision are numbered.
func withoutCollisions(ctx context.Context, render Render, o options) (Output, error) {
	out, repeated, err := pinned(ctx, render, o)
	if err != nil || len(repeated) == 0 {
		return out, err
	}
	collisions := duplicates(out.Texts)
	for _, call := range repeated[:min(len(repeated), maxTries)] {
		if collisions == 0 {
			break
		}
		o.numbered = map[string]bool{call: true}
		maps.Copy(o.numbered, out.options.numbered)
		other, _, err := pinned(ctx, render, o)
		if err != nil {
			return Output{}, err
		}
		if n := duplicates(other.Texts); n < collisions {
			out = other
			collisions = n
		}
	}
	return out, nil
}

// maxTries limits the renders that look for the cause of a collision.
const maxTries = 16

// pinned also returns the calls that were made more than once.
func pinned(ctx context.Context, render Render, o options) (Output, []string, error) {
	p := &pins{options: o, calls: map[string]int{}}
	texts, err := render(ctx, p.functions())
	if err != nil {
		return Output{}, nil, err
	}
	return Output{Texts: texts, varies: p.used.Load() || o.realKeys, options: o}, p.repeated(), nil
}

// duplicates counts the objects that have the ID of an earlier one. CRDs are slow to parse, and have no random names.
func duplicates(texts []manifest.Text) (n int) {
	seen := map[manifest.ID]bool{}
	for _, text := range texts {
		if strings.Contains(text.Content, "\nkind: CustomResourceDefinition\n") {
			continue
		}
		added, _ := manifest.Compare(nil, []manifest.Text{text}) // The comparison reports an invalid text.
		for _, d := range added {
			if seen[d.Object] {
				n++
			}
			seen[d.Object] = true
		}
	}
	return n
}

// Real returns the output of a render as Helm gives it, for Fields. Unlike pinned output, it may be sent to a cluster.
func Real(ctx context.Context, render Render) (Output, error) {
	p := &pins{}
	texts, err := render(ctx, p.observers())
	if err != nil {
		return Output{}, err
	}
	return Output{Texts: texts, varies: p.used.Load(), real: true}, nil
}

// Fields returns the fields and names of an output that differ from render to render, as manifest.Noise does. It does
// not render again if the output's render called no random function.
func Fields(ctx context.Context, render Render, out Output) ([]manifest.Difference, error) {
	if !out.varies {
		return nil, nil
	}
	renderings := [][]manifest.Text{out.Texts}
	if out.real {
		var err error
		out, err = withoutCollisions(ctx, render, options{realKeys: true})
		if err != nil {
			return nil, fmt.Errorf("second render: %w", err)
		}
		renderings = append(renderings, out.Texts)
	}
	second, err := Reseeded(ctx, render, out)
	if err != nil {
		return nil, err
	}
	return manifest.Noise(append(renderings, second)...)
}

// Reseeded returns what a pinned output is with the second seed.
func Reseeded(ctx context.Context, render Render, out Output) ([]manifest.Text, error) {
	if !out.varies {
		return out.Texts, nil
	}
	out.options.seed = secondSeed
	second, _, err := pinned(ctx, render, out.options)
	if err != nil {
		return nil, fmt.Errorf("second render: %w", err)
	}
	return second.Texts, nil
}
