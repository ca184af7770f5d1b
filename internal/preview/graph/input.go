package graph

import (
	"context"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
)

// Input is a source of an Application, with what it has read.
type Input struct {
	*render.Source
	Reads *source.Reader
	// Key is equal for sources that render the same objects.
	Key       string
	namespace string // the default of its objects
	// Hidden is why the source can have more Applications and sets than were found.
	Hidden error

	first *firstRender
	// isCacheOnly is true if the FetchScope has kept the source from the network.
	isCacheOnly bool
}

// firstRender is the output of a source, which is computed when it is first asked for.
type firstRender struct {
	once   sync.Once
	isDone atomic.Bool
	output random.Side
	failed error
	asked  helmengine.Asked
}

// Objects returns the documents that Argo CD applies, with their random parts pinned. It renders once.
func (in *Input) Objects(ctx context.Context) ([]manifest.Text, error) {
	return in.ObjectsReusing(ctx, nil, nil)
}

// ObjectsReusing is like Objects, and saves work with the documents and the parsed templates of the other side.
func (in *Input) ObjectsReusing(ctx context.Context, known []manifest.Text, parsed *helmengine.Parsed) ([]manifest.Text, error) {
	first := in.first
	first.once.Do(func() {
		first.output, first.failed = random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
			options := render.Options{Engine: helmengine.Options{Functions: functions, Parsed: parsed, Asked: &first.asked}}
			options.Known = helmtemplate.AsKnown(slices.Concat(known, first.output.Texts))
			return in.renderApplied(ctx, options)
		})
		first.isDone.Store(true)
	})
	return first.output.Texts, first.failed
}

// ObjectsWithoutCRDs builds a kustomization without its CRDs, which are often most of its text. It reports false for another
// source, for one that has been rendered whole, and if the build fails.
func (in *Input) ObjectsWithoutCRDs(ctx context.Context) ([]manifest.Text, bool) {
	if in.Tool != render.ToolKustomize || in.first.isDone.Load() {
		return nil, false
	}
	side, err := random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
		return in.renderApplied(ctx, render.Options{Engine: helmengine.Options{Functions: functions}, OmitsCRDs: true})
	})
	return side.Texts, err == nil
}

// renderApplied renders the source, and returns the documents that Argo CD applies.
func (in *Input) renderApplied(ctx context.Context, options render.Options) ([]manifest.Text, error) {
	documents, err := in.Render(ctx, options)
	texts, _ := helmtemplate.Applied(documents, in.namespace)
	return texts, err
}

// VersionAdvice is the next step for the results of Node.VersionWarnings.
const VersionAdvice = "add your Argo CD version to .apl.yaml, in a line like argocd: 3.6.3"

// VersionWarnings says why only some versions of Argo CD render the node's sources. The node may be nil.
func (n *Node) VersionWarnings() (messages []string) {
	for _, in := range n.AllInputs() {
		messages = append(messages, in.VersionWarnings()...)
	}
	slices.Sort(messages)
	return slices.Compact(messages)
}

// AsksFor reports whether the chart of the source asked the cluster for one of the APIs, when Objects rendered it.
func (in *Input) AsksFor(apis []string) bool { return in.first.asked.Any(apis) }

// Reseeded returns the objects with the second seed. It renders again only if they have random parts.
func (in *Input) Reseeded(ctx context.Context) ([]manifest.Text, error) {
	return random.Reseeded(ctx, in.first.output.Render, in.first.output.Output)
}

// RenderChart renders the chart of the source again, with other values or options.
func (in *Input) RenderChart(ctx context.Context, release *render.Release, user object) ([]manifest.Text, error) {
	texts, err := release.Render(ctx, user)
	for i := range texts {
		texts[i].Namespace = in.namespace // helm.namespace only changes what the templates see.
	}
	return texts, err
}

// SetAPIVersions gives the chart of the source other APIs, and forgets its objects. Nothing may render meanwhile.
func (in *Input) SetAPIVersions(versions []string) {
	if loaded, _ := in.Release(); loaded != nil { // Rendering the source reports the error.
		loaded.APIVersions = versions
		loaded.AssumesAPIs = true
		in.first = &firstRender{}
	}
}

// SwitchHelm gives the charts of the source a version of Helm, and forgets its objects. It returns a function that takes both back.
// Nothing may render meanwhile.
func (in *Input) SwitchHelm(major helmversion.Major) (undo func()) {
	first := in.first
	in.UseHelm(major)
	in.first = &firstRender{}
	return func() {
		in.UseHelm(helmversion.Auto)
		in.first = first
	}
}

// WorkTreeDocuments yields the documents of the wanted sources of the work tree. It renders each on demand.
func WorkTreeDocuments(ctx context.Context, pairs []*Pair, wanted func(*Pair, *Input) bool) iter.Seq[manifest.Text] {
	return func(yield func(manifest.Text) bool) {
		for _, p := range pairs {
			if p.After == nil {
				continue
			}
			for _, in := range p.After.Inputs {
				if !wanted(p, in) {
					continue
				}
				texts, _ := in.Objects(ctx) // A source that fails has no documents.
				for _, text := range texts {
					if !yield(text) {
						return
					}
				}
			}
		}
	}
}
