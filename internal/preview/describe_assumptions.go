package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
)

// stateAssumptions gives the entry the assumptions of both sides, and those of its owners, on which its spec rests.
func (c *description) stateAssumptions() {
	for p := c.Pair; p != nil; p = p.Owner {
		for _, n := range []*graph.Node{p.Before, p.After} {
			if n != nil {
				c.Assume(n.Assumptions...)
			}
		}
	}
	c.assumeBuildOptions()
	if c.Assumptions != nil && c.Result == result.Same && c.onlyDocumentationChanges() {
		c.Untouched = true
	}
}

// noteEncryptedChanges makes a changed encrypted value a change of the app, even if its placeholder has no effect.
func (c *description) noteEncryptedChanges() {
	if c.Result != result.Same {
		return
	}
	old := graph.EncryptedFiles(c.Pair.Before)
	for _, file := range graph.EncryptedFiles(c.Pair.After) {
		isEdited := func(was render.EncryptedFile) bool { return was.Name == file.Name && was.Digest != file.Digest }
		if slices.ContainsFunc(old, isEdited) {
			c.Result = result.Changed
			c.Values = append(c.Values, result.Field{Path: "(an encrypted value)", Before: redact.Mask, After: redact.Mask, File: file.Name})
		}
	}
}

// assumeBuildOptions states the build options that the app newly needs, if it is unknown whether Argo CD has them.
func (c *description) assumeBuildOptions() {
	old := buildOptions(c.Pair.Before)
	for _, option := range buildOptions(c.Pair.After) {
		if !slices.Contains(old, option) && c.Reason == "" {
			c.Assume(result.Assumption{Kind: result.AssumedBuildOption, Detail: "Argo CD runs Kustomize with " + option, Flag: "--build-options OPTIONS"})
		}
	}
}

// buildOptions returns the options that a node is taken to have. The node may be nil.
func buildOptions(n *graph.Node) (options []string) {
	for _, in := range n.AllInputs() {
		options = append(options, in.BuildOptions...)
	}
	return options
}
