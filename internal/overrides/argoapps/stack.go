package argoapps

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Stack is a loaded chart with the layers of its values. Nothing modifies a Stack: an edit returns another one.
type Stack struct {
	App         *App
	Application *argocd.Application
	Release     *render.Release
	// Layers starts with the chart's values.yaml if this repo has the chart. It has the lowest precedence first.
	Layers []Layer
	// Edited holds the text of each file that differs from the work tree.
	Edited map[string][]byte

	node  *graph.Node
	input *graph.Input
}

// Layer is one source of a chart's values, with the place that has it.
type Layer struct {
	rendered.Layer
	Place Place
}

// IsDefaults reports whether the layer is the chart's own values.yaml, and no user-supplied values.
func (l Layer) IsDefaults() bool { return l.Place.kind == chartDefaults }

// Load loads the chart of an app that has one, and parses its values.
func (a *App) Load() (*Stack, error) { return a.stackOf(a.Pair.After.WithLines(), a.Input, nil) }

// WithFiles returns the stack as Argo CD would load it if some files had other texts.
func (s *Stack) WithFiles(ctx context.Context, files map[string][]byte) (*Stack, error) {
	if len(files) == 0 {
		return s, nil
	}
	n := s.App.Pair.After.WithFiles(ctx, files)
	if n.Broken != nil {
		return nil, s.App.withoutSecrets(n.Broken)
	}
	source := slices.Index(s.App.Pair.After.Inputs, s.App.Input)
	return s.App.stackOf(n, n.Inputs[source], files)
}

func (a *App) stackOf(n *graph.Node, in *graph.Input, edited map[string][]byte) (*Stack, error) {
	if _, err := in.Release(); err != nil {
		return nil, a.withoutSecrets(err)
	}
	release := rendered.NewRelease(n, in)
	s := &Stack{App: a, Application: n.App, Release: release.Release, Edited: edited, node: n, input: in}
	places := a.places(n, in)
	layers := release.Layers
	if a.isInThisRepo() {
		noDefaults := rendered.Layer{File: places[0].File, Line: noLine}
		layers = slices.Insert(slices.Clone(layers), 0, append(release.Defaults, noDefaults)[0])
	}
	for i, layer := range layers {
		place := Place{File: layer.File, Apps: []string{a.Name}, Obstacle: "it is a file parameter", kind: parameters}
		switch {
		case i < len(places):
			place = places[i]
		case layer.Field == render.FieldParameters:
			place = a.placeOfField(layer.Field, parameters)
		}
		if place.kind == parameters {
			layer.Values = withWholeLists(layer.Values, release.Values)
		}
		s.Layers = append(s.Layers, Layer{Layer: layer, Place: place})
	}
	return s, nil
}

func noLine(values.Path) int { return 0 }

// withWholeLists returns what parameters set, with each list as it is in the merged values. A parameter changes one item of
// a list that a lower layer has, but a layer can only replace the list.
func withWholeLists(set, merged map[string]any) map[string]any {
	for _, leaf := range values.Leaves(set, nil) {
		if _, isList := leaf.Value.([]any); isList {
			whole, _ := values.Lookup(merged, leaf.Path)
			set = tree.With(set, leaf.Path, whole)
		}
	}
	return set
}

// KustomizedCharts returns a stack for each chart that the app's kustomization renders with helmCharts. None takes an edit.
func (a *App) KustomizedCharts() (stacks []*Stack) {
	for _, release := range a.Input.KustomizedCharts() {
		file := release.Layers[0].Name
		place := Place{File: file, Apps: []string{a.Name}, Obstacle: "the values of helmCharts are not edited"}
		layer := Layer{Layer: rendered.Layer{Values: release.Values, File: file, Line: noLine}, Place: place}
		stacks = append(stacks, &Stack{App: a, Application: a.Pair.After.App, Release: release, Layers: []Layer{layer}})
	}
	return stacks
}

// sets reports whether a layer decides a key: it has the key, or a value above the key that is no map.
func (l Layer) sets(key values.Path) bool {
	for depth := 1; depth <= len(key); depth++ {
		value, isSet := values.Lookup(l.Values, key[:depth])
		_, isMap := value.(map[string]any)
		if !isSet || !isMap {
			return isSet
		}
	}
	return true
}

// highestThatSets returns the index of the last layer that decides a key, or -1.
func (s *Stack) highestThatSets(key values.Path) int {
	for i, layer := range slices.Backward(s.Layers) {
		if layer.sets(key) {
			return i
		}
	}
	return -1
}

// Locate returns the file and the line of the layer that decides a key. The file is "" if no layer does.
func (s *Stack) Locate(key values.Path) (file string, line int) {
	i := s.highestThatSets(key)
	if i < 0 {
		return "", 0
	}
	return s.Layers[i].File, s.Layers[i].Line(key)
}

// Text returns a file with the edits of the stack. It returns nil for the named file that does not exist yet.
func (s *Stack) Text(file string) ([]byte, error) {
	if text, isEdited := s.Edited[file]; isEdited {
		return text, nil
	}
	if file == s.App.index.newFile {
		return nil, nil
	}
	text, err := s.App.index.read(file)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	return text, nil
}
