package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
)

// stateAssumptions gives the entry the assumptions of both sides, and those of its owners, on which its spec rests.
func (c *description) stateAssumptions() {
	for p := c.pair; p != nil; p = p.owner {
		for _, n := range []*node{p.before, p.after} {
			if n != nil {
				c.assume(n.assumptions...)
			}
		}
	}
	c.assumeBuildOptions()
	if c.Assumptions != nil && c.Result == Same && c.onlyDocumentationChanges() {
		c.Untouched = true
	}
}

// noteEncryptedChanges makes a changed encrypted value a change of the app, even if its stand-in has no effect.
func (c *description) noteEncryptedChanges() {
	if c.Result != Same {
		return
	}
	old := encryptedFiles(c.pair.before)
	for _, file := range encryptedFiles(c.pair.after) {
		isEdited := func(was render.EncryptedFile) bool { return was.Name == file.Name && was.Digest != file.Digest }
		if slices.ContainsFunc(old, isEdited) {
			c.Result = Changed
			c.Values = append(c.Values, Field{Path: "(an encrypted value)", Before: redact.Mask, After: redact.Mask, File: file.Name})
		}
	}
}

// assumeBuildOptions states the build options that the app newly needs, if it is unknown whether Argo CD has them.
func (c *description) assumeBuildOptions() {
	old := buildOptions(c.pair.before)
	for _, option := range buildOptions(c.pair.after) {
		if !slices.Contains(old, option) && c.Reason == "" {
			c.assume(Assumption{Kind: AssumedBuildOption, Detail: "Argo CD runs Kustomize with " + option, Flag: "--build-options OPTIONS"})
		}
	}
}

// buildOptions returns the options that a node is taken to have. The node may be nil.
func buildOptions(n *node) (options []string) {
	if n == nil {
		return nil
	}
	for _, in := range n.inputs {
		options = append(options, in.BuildOptions...)
	}
	return options
}
