package graph

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file runs the generators of a set again, on edited files.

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

// GeneratedFrom returns the GeneratorFiles of the set that has generated an Application, or nil.
func (n *Node) GeneratedFrom() []string { return n.finder.GeneratorFiles() }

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

// Regenerated returns a loaded set as it would be if some files had other texts. Its Children need not be loaded. It returns an error
// if the texts change more of the set than its generators, as an anchor can.
func (n *Node) Regenerated(ctx context.Context, files map[string][]byte) (*Node, error) {
	if !n.generatesFrom(files) {
		return n, nil
	}
	side := &Side{Side: n.Side.With(files), Graph: n.Side.Graph, Loader: n.Side.Loader}
	set := &Node{Declaration: n.Declaration, Side: side, namespace: n.namespace, depth: n.depth}
	if number := n.numberWithGenerators(); number >= 0 {
		written := n.Side.ParseFile(n.File).Declared[number].Tree
		declared := side.ParseFile(n.File).Declared
		if number >= len(declared) || !differOnlyInGenerators(written, declared[number].Tree) {
			return nil, errors.New("more than the generators of the ApplicationSet would change")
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

// generatesFrom reports whether one of some edited files is among the GeneratorFiles of a node, which may be nil.
func (n *Node) generatesFrom(files map[string][]byte) bool {
	return slices.ContainsFunc(n.GeneratorFiles(), func(file string) bool { return files[file] != nil })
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

// withRegeneratedOptions returns the declaration of an Application with the options for Helm and Kustomize that its set generates
// from some edited files. The declaration stays as it is if no set reads those files, or if the set no longer generates the name.
func (n *Node) withRegeneratedOptions(ctx context.Context, files map[string][]byte) *Declaration {
	if !n.finder.generatesFrom(files) {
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
			if source[tool] != nil && options != nil {
				source[tool] = options
			}
		}
	}
	return n.Side.Graph.Generate(tree, n.finder.Declaration)
}
