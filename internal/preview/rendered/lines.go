package rendered

import (
	"context"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// FilesOf returns the files of this repo that can set a field of a source's objects without Helm: its manifests or all that its
// kustomization reads, and the Application if that has options for Kustomize.
func FilesOf(n *graph.Node, in *graph.Input) (files []string) {
	if in.Tool == render.ToolHelm {
		return nil
	}
	ofCharts := changeset.Paths{}
	for _, c := range in.Charts {
		for _, slot := range c.Slots {
			ofCharts[slot.Name] = true
		}
	}
	for _, file := range in.Reads.Paths {
		if info, err := n.Side.Tree.Lstat(file); err == nil && info.Mode().IsRegular() && !ofCharts[file] {
			files = append(files, file)
		}
	}
	if written, _ := n.Written(); written != nil && HasKustomizeOptions(n, in) {
		files = append(files, n.File)
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// HasKustomizeOptions reports whether an Application has the field kustomize in a source.
func HasKustomizeOptions(n *graph.Node, in *graph.Input) bool {
	source, _ := values.Lookup(n.Tree, graph.PathOf(in.Source.Source))
	return kubefields.NestedMap(source, render.ToolKustomize) != nil
}

// Lines returns the input of a search for the lines of a source. The function reads a file. The edited files replace those of the
// node's side, and can be nil.
func Lines(ctx context.Context, n *graph.Node, in *graph.Input, read func(string) ([]byte, error), edited linesearch.Texts) (linesearch.App, error) {
	a := linesearch.App{Files: linesearch.Texts{}, HasRemoteBase: in.HasRemoteBase}
	a.Exists = func(file string) bool {
		_, err := n.Side.Tree.Lstat(file)
		return err == nil
	}
	earlier := linesearch.Texts{}
	textOf := func(file string) ([]byte, error) {
		if edited[file] == nil {
			return read(file)
		}
		earlier[file] = edited[file]
		return edited[file], nil
	}
	for _, file := range FilesOf(n, in) {
		text, err := textOf(file)
		if err != nil {
			return a, err
		}
		a.Files[file] = text
		if render.IsKustomization(path.Base(file)) && path.Dir(file) == n.Side.Tree.RealPath(path.Clean(in.Path)) {
			a.Kustomization = file
		}
	}
	generatedFrom := n.GeneratedFrom()
	for file, text := range edited {
		if text != nil && generatedFrom.Covers(file) {
			earlier[file] = text
		}
	}
	for file := range edited {
		if len(earlier) > 0 && !a.Exists(file) { // An edited kustomization can list a new patch.
			a.Files[file], _ = textOf(file) // It reads nothing.
		}
	}
	if written, _ := n.Written(); written != nil && a.Kustomization != "" {
		text, err := textOf(n.File)
		if err != nil {
			return a, err
		}
		a.Application = linesearch.Application{File: n.File, Name: written.Name, Text: text, Source: graph.PathOf(in.Source.Source)}
	}
	a.Render = func(ctx context.Context, more linesearch.Texts) ([]manifest.Text, error) {
		all := maps.Clone(earlier)
		maps.Copy(all, more)
		other := n.WithFiles(ctx, all)
		if other.Broken != nil {
			return nil, other.Broken
		}
		return other.Inputs[slices.Index(n.Inputs, in)].Objects(ctx)
	}
	var err error
	a.Objects, err = in.Objects(ctx)
	if err != nil || len(earlier) == 0 {
		return a, err
	}
	objects, err := a.Render(ctx, nil)
	a.Objects = linesearch.WithNamesOf(a.Objects, objects)
	return a, err
}
