package preview

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// stateAssumptions gives the entry the assumptions of both sides, and those of its owners, on which its spec rests.
func (c *description) stateAssumptions() {
	for p := c.Pair; p != nil; p = p.Owner {
		known := len(c.Assumptions)
		for _, n := range []*graph.Node{p.Before, p.After} {
			if n != nil {
				c.Assume(n.Assumptions...)
			}
		}
		if p != c.Pair && !p.IsSet() { // What a set assumes, such as its clusters, is about its apps.
			c.OfOwners = append(c.OfOwners, c.Assumptions[known:]...)
		}
	}
	if c.Pair.IsPassedOver() && c.Reason == "" {
		detail := c.Pair.Root().Node().File + " is applied in some other way, because no parent app syncs that file"
		c.Assume(result.Assumption{Kind: result.AssumedApplication, Detail: detail})
	}
	c.assumeBuildOptions()
	if c.Assumptions != nil && c.Result == result.Same {
		c.Reach = c.found.Reach(c.Pair)
	}
}

// stateDoubt gives a condition to the risks and the failure of an app that is only assumed to exist.
func (c *description) stateDoubt() {
	doubt := c.Pair.Root().Doubt
	if doubt == "" {
		return
	}
	addTo := func(risks []syncrisk.Risk) {
		for i, r := range risks {
			if !strings.Contains(r.Condition, doubt) { // A loss has the more exact one already.
				risks[i].Condition = phrase.Join(", ", result.IfDeployed, r.Condition)
			}
		}
	}
	addTo(c.Risks)
	for _, o := range c.Objects {
		addTo(o.Risks)
	}
	c.MayNotExist = true
	const remark = " (git does not show whether this app is deployed)"
	for i, f := range c.Findings {
		if f.Severity == finding.Error {
			c.Findings[i].Message += remark
			c.Findings[i].Remark += remark
		}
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
			c.Values = append(c.Values, result.Field{Path: "(an encrypted value)", Before: urlmask.Mask, After: urlmask.Mask, File: file.Name})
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
