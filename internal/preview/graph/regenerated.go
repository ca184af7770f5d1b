package graph

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file runs the generators of a set again, on edited files. parent.go does the same for a parent chart.

func generatorsField() values.Path { return values.PathOf("spec", "generators") }

// GeneratorFiles returns the files of this repo from which the generators of a loaded set take their parameters: those that a git
// generator has read, and the set's own file if that has the generators as they are applied. It returns nil for an Application.
func (n *Node) GeneratorFiles() []string {
	if n == nil || n.reads == nil {
		return nil
	}
	if n.numberWithGenerators() < 0 {
		return slices.Clip(n.reads.Paths)
	}
	return append([]string{n.File}, n.reads.Paths...)
}

// GeneratorPaths returns the GeneratorFiles of a set, or the files and folders of this repo from which a parent chart is rendered.
// It returns nil for any other node.
func (n *Node) GeneratorPaths() []string {
	chart := n.ParentChart()
	if chart == nil {
		return n.GeneratorFiles()
	}
	if written, _ := n.Written(); written != nil {
		return append([]string{n.File}, chart.Reads.Paths...)
	}
	return slices.Clip(chart.Reads.Paths)
}

// GeneratedFrom returns the GeneratorPaths of the set or the parent chart that has generated an Application, or nil.
func (n *Node) GeneratedFrom() changeset.Paths { return pathsOf(n.finder.GeneratorPaths()) }

func pathsOf(names []string) changeset.Paths {
	paths := changeset.Paths{}
	paths.Add(names...)
	return paths
}

// numberWithGenerators returns the number that Written gives a set, or -1 if a chart or a Kustomize patch makes its generators.
func (n *Node) numberWithGenerators() int {
	written, number := n.Written()
	if written == nil || !values.Equal(values.At(written.Tree, generatorsField()), values.At(n.Tree, generatorsField())) {
		return -1
	}
	return number
}

// UpdatesApps reports whether the applicationsSync policy of a set lets it change the Applications that it has created.
func (n *Node) UpdatesApps() bool { return setMay(n, "update") }

// Regenerated returns a loaded set or parent chart as it would be if some files had other texts. Its Children need not be loaded. It
// returns an error if the texts change more of a set than its generators, as an anchor can, or if the chart does not render.
func (n *Node) Regenerated(ctx context.Context, files map[string][]byte) (*Node, error) {
	inputs := n.inputsAmong(files)
	if len(inputs) == 0 {
		return n, nil
	}
	if !n.isSet() {
		return n.renderedWith(ctx, inputs)
	}
	side := &Side{Side: n.Side.With(files), Graph: n.Side.Graph, Loader: n.Side.Loader}
	set := &Node{Declaration: n.Declaration, Side: side, namespace: n.namespace, depth: n.depth}
	if number := n.numberWithGenerators(); number >= 0 {
		written := n.Side.ParseFile(n.File).Declared[number].Tree
		declared := side.ParseFile(n.File).Declared
		if number >= len(declared) || !differOnlyInGenerators(written, declared[number].Tree) {
			return nil, errors.New("the edit would change the ApplicationSet outside its generators")
		}
		generators := values.At(declared[number].Tree, generatorsField())
		set.Declaration = Declare(values.With(n.Tree, generatorsField(), generators), n.File, n.Line)
	}
	if n.Clusters != nil {
		set.Clusters = maps.Clone(n.Clusters)
		set.Clusters[side] = n.Clusters[n.Side]
	}
	set.LeaveEmpty()
	set.loadSet(ctx)
	return set, nil
}

// inputsAmong returns those of some edited files that the GeneratorPaths of a node cover. The node may be nil.
func (n *Node) inputsAmong(files map[string][]byte) map[string][]byte {
	paths := pathsOf(n.GeneratorPaths())
	inputs := maps.Clone(files)
	maps.DeleteFunc(inputs, func(file string, text []byte) bool { return text == nil || !paths.Covers(file) })
	return inputs
}

func differOnlyInGenerators(a, b object) bool {
	return values.Equal(values.Without(a, generatorsField()), values.Without(b, generatorsField()))
}

// Child returns the Application or set of a name that the node owns, or nil.
func (n *Node) Child(name string) *Node {
	for _, child := range n.Children {
		if child.Name == name {
			return child
		}
	}
	return nil
}

// withRegeneratedOptions returns the declaration of an Application with the options for Helm and Kustomize that its set or
// parent chart generates from some edited files. The declaration stays as it is if that reads none of them, or no longer generates the name.
func (n *Node) withRegeneratedOptions(ctx context.Context, files map[string][]byte) *Declaration {
	if len(n.finder.inputsAmong(files)) == 0 {
		return n.Declaration
	}
	set, err := n.finder.Regenerated(ctx, files)
	if err != nil {
		return n.Declaration
	}
	generated := set.Child(n.Name)
	if generated == nil {
		return n.Declaration
	}
	tree := values.Copy(n.Tree)
	for _, in := range n.Inputs {
		at := PathOf(in.Source.Source)
		source := kubefields.NestedMap(values.At(tree, at))
		for _, tool := range []string{render.ToolHelm, render.ToolKustomize} {
			options := kubefields.NestedMap(values.At(generated.Tree, at), tool)
			isFromChart := source != nil && !n.finder.isSet() // A chart can leave out options that would be empty.
			switch {
			case options != nil && (isFromChart || source[tool] != nil):
				source[tool] = options
			case isFromChart:
				delete(source, tool)
			}
		}
	}
	return n.Side.Graph.Generate(tree, n.finder.Declaration)
}
