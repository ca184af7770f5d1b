package argoapps

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Stack is a loaded chart with the layers of its values. Nothing modifies a Stack: an edit returns another one.
type Stack struct {
	App *App
	// Release is nil if the chart was not loaded.
	Release *render.Release
	// Layers starts with the chart's values.yaml if this repo has the chart. It has the lowest precedence first.
	Layers []Layer
	// Edited holds the text of each file that differs from the work tree.
	Edited map[string][]byte

	chart rendered.Chart
	// origins holds the lines of the parent chart's files that are known to set keys. Of two for one key, the later counts.
	origins []keyOrigin
}

// Layer is one source of a chart's values, with the place that has it.
type Layer struct {
	rendered.Layer
	Place Place
}

// IsDefaults reports whether the layer is the chart's own values.yaml, and no user-supplied values.
func (l Layer) IsDefaults() bool { return l.Place.kind == chartDefaults }

// Load loads the chart of an app that has one, and parses its values.
func (a *App) Load() (*Stack, error) { return a.load(a.inWorkTree(), nil) }

// Parser returns the parser that has read the app's value files. It returns nil for a nil app.
func (a *App) Parser() *values.Parser {
	if a == nil {
		return nil
	}
	return a.Pair.After.Side.Loader.Values
}

// WithFiles returns the stack as Argo CD would load it if some files had other texts.
func (s *Stack) WithFiles(ctx context.Context, files map[string][]byte) (*Stack, error) {
	if len(files) == 0 {
		return s, nil
	}
	n := s.App.Pair.After.WithFiles(ctx, files)
	if n.Broken != nil {
		return nil, s.App.withoutSecrets(n.Broken)
	}
	in := n.Inputs[slices.Index(s.App.Pair.After.Inputs, s.App.Input)]
	if in.Err != nil {
		return nil, s.App.withoutSecrets(in.Err)
	}
	same := in.Charts[slices.Index(s.App.Input.Charts, s.App.chart)]
	return s.App.load(rendered.Chart{ChartInput: same, Of: n, In: in}, files)
}

func (a *App) load(c rendered.Chart, edited map[string][]byte) (*Stack, error) {
	release, err := c.Release()
	if err != nil {
		return nil, a.withoutSecrets(err)
	}
	return &Stack{App: a, Release: release, Layers: a.layersOf(c, release.Layers, release.Values), Edited: edited, chart: c}, nil
}

// layersOf returns a layer for each place of a chart, and then those of its parameters.
func (a *App) layersOf(c rendered.Chart, parsed []render.Layer, merged map[string]any) (layers []Layer) {
	located := c.Locate(parsed)
	for _, place := range a.places(c) {
		layer := rendered.FileLayer(&values.Document{Name: place.File}, nil)
		switch {
		case place.kind == chartDefaults:
			layer = append(c.Defaults(), layer)[0]
		case !place.isNew:
			layer, located = located[0], located[1:]
		}
		layers = append(layers, Layer{Layer: layer, Place: place})
	}
	for _, layer := range located {
		place := a.placeWith(layer.File, parameters, newReaderList(a))
		place.Obstacle = "it is a file parameter"
		if layer.Field == render.FieldParameters {
			place = a.placeOfField(layer.Field, parameters)
		}
		layer.Values = withWholeLists(layer.Values, merged)
		layers = append(layers, Layer{Layer: layer, Place: place})
	}
	return a.withTemplateOfParent(layers)
}

// ID returns the name and the namespace of a chart's release.
func (a *App) ID() app.ID {
	return app.ID{Namespace: cmp.Or(a.chart.Namespace, "default"), Release: a.chart.ReleaseName}
}

// Application returns the app's Application with this chart as its only source. That source has the flags with which Helm
// renders the chart, and no values, so that a check can render it with any.
func (s *Stack) Application() (*argocd.Application, error) {
	flags, in := s.Release.Rendering, s.chart.In
	var apis []any
	for _, api := range flags.APIVersions {
		apis = append(apis, api)
	}
	source := map[string]any{"repoURL": in.RepoURL, "targetRevision": in.TargetRevision, "helm": map[string]any{
		"releaseName": flags.Release, "namespace": flags.Namespace, "kubeVersion": flags.KubeVersion, "apiVersions": apis,
		"skipCrds": flags.SkipCRDs, "skipSchemaValidation": in.HelmOptions().SkipSchemaValidation,
	}}
	if s.chart.Folder != "" {
		source["path"] = s.chart.Folder
	} else {
		source["chart"] = s.Release.Chart.Title()
	}
	object := s.chart.Of.Tree
	for _, field := range []string{"source", "sources", "sourceHydrator"} {
		object = values.Without(object, values.PathOf("spec", field))
	}
	return argocd.New(values.With(object, values.PathOf("spec", "source"), source))
}

// HasOwnTemplates reports whether a chart of this repo has templates besides those of its dependencies.
func (s *Stack) HasOwnTemplates() bool {
	return changeset.Has(s.chart.Of.Side.Tree, path.Join(s.chart.Folder, "templates"))
}

// isForDependency reports whether the chart's values.yaml sets a key for one of its dependencies, as a wrapper chart does.
func (s *Stack) isForDependency(key values.Path) bool {
	_, top, _ := s.Release.Chart.Defaults() // The checks of the edit report this error.
	isBelow := func(dependency chart.Part) bool { return dependency.Name == key[0].Key }
	return slices.ContainsFunc(top.Parts, isBelow) || !s.HasOwnTemplates()
}

// withWholeLists returns what parameters set, with each list as it is in the merged values. A parameter changes one item of
// a list that a lower layer has, but a layer can only replace the list.
func withWholeLists(set, merged map[string]any) map[string]any {
	for _, leaf := range values.Leaves(set, nil) {
		_, isList := leaf.Value.([]any)
		if whole, isMerged := values.Lookup(merged, leaf.Path); isList && isMerged {
			set = values.With(set, leaf.Path, whole)
		}
	}
	return set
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

// WhyOtherValue returns the likely reason why the templates get another value for a key than an edit has written.
func (s *Stack) WhyOtherValue(key values.Path) string {
	i := s.highestThatSets(key)
	switch {
	case i >= 0 && s.Layers[i].Place.isTemplate:
		return "the " + s.App.kindOfOwner() + " derives this key and another one from the same value"
	case i >= 0 && s.Layers[i].Place.kind == parameters:
		return "Argo CD treats a $ in a parameter as a variable, and Helm parses the rest"
	case s.chart.Kustomization != "":
		return "Kustomize merges valuesInline by its own rules, and drops a null"
	}
	return "Helm merges it with the defaults of the chart"
}

// Text returns a file with the edits of the stack. It returns nil for a file that does not exist yet.
func (s *Stack) Text(file string) ([]byte, error) {
	if text, isEdited := s.Edited[file]; isEdited {
		return text, nil
	}
	return s.App.Text(file)
}

// Text returns a file as an edit finds it, or nil if it does not exist yet.
func (a *App) Text(file string) ([]byte, error) {
	if text, isReplaced := a.index.replaced[file]; isReplaced {
		return text, nil
	}
	if slices.Contains(a.Input.Reads.Missing, file) || a.isLeftOverPatch(file) {
		return nil, nil
	}
	text, err := a.index.read(file)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	return text, nil
}
