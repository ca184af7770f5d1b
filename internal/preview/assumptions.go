package preview

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Assumption is something that git does not tell, and that was taken for granted to compare an app.
type Assumption struct {
	Kind AssumptionKind `json:"kind"`
	// Detail is a clause that says what was assumed. It leaves out the app's name, so that reports can group it.
	Detail string `json:"detail"`
	// Flag is the flag that replaces the assumption, with its argument. It is empty if there is none.
	Flag string `json:"flag,omitempty"`
}

// AssumptionKind classifies an Assumption by what is unknown.
type AssumptionKind string

// The kinds of assumption.
const (
	AssumedApplication AssumptionKind = "application"
	AssumedPlugin      AssumptionKind = "plugin"
	AssumedEncrypted   AssumptionKind = "encrypted"
	AssumedClusters    AssumptionKind = "clusters"
	AssumedAPI         AssumptionKind = "api"
	AssumedBuildOption AssumptionKind = "build-option"
)

// assume adds the assumptions that the entry does not have yet.
func (a *App) assume(assumptions ...Assumption) {
	for _, assumption := range assumptions {
		if !slices.Contains(a.Assumptions, assumption) {
			a.Assumptions = append(a.Assumptions, assumption)
		}
	}
}

// stateAssumptions gives the entry the assumptions of both sides, and those of its owners, on which its spec rests.
func (c *comparison) stateAssumptions() {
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

// assumptionsOf returns what was assumed to load a source.
func assumptionsOf(s *render.Source) (assumptions []Assumption) {
	if s.PluginRuns != "" {
		assumptions = append(assumptions, Assumption{Kind: AssumedPlugin, Detail: "the plugin only runs " + s.PluginRuns + ", with its default options"})
	}
	if s.Encrypted != nil {
		assumptions = append(assumptions, Assumption{Kind: AssumedEncrypted, Detail: "the encrypted values are opaque, since nothing is decrypted"})
	}
	return assumptions
}

// noteEncryptedChanges makes a changed encrypted value a change of the app, even if its stand-in has no effect.
func (c *comparison) noteEncryptedChanges() {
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

// withoutStandIns leaves an object unchecked where the API server refuses a stand-in, as it does one for .dockerconfigjson.
func (c *comparison) withoutStandIns(answer dryrun.Answer, tree object) dryrun.Answer {
	if encryptedFiles(c.pair.after) == nil {
		return answer
	}
	isAboutStandIn := func(p dryrun.Problem) bool {
		value, _ := values.Lookup(tree, p.At)
		inData := tree["kind"] == "Secret" && strings.HasPrefix(p.At.String(), "data")
		return inData || render.HasStandIn(phrase.JSON(value))
	}
	problems := len(answer.Invalid) + len(answer.Inherited)
	answer.Invalid = slices.DeleteFunc(answer.Invalid, isAboutStandIn)
	answer.Inherited = slices.DeleteFunc(answer.Inherited, isAboutStandIn)
	answer.Unchecked = answer.Unchecked || len(answer.Invalid)+len(answer.Inherited) < problems
	return answer
}

// encryptedFiles returns those of all sources of a node, which may be nil.
func encryptedFiles(n *node) (files []render.EncryptedFile) {
	if n == nil {
		return nil
	}
	for _, in := range n.inputs {
		files = append(files, in.Encrypted...)
	}
	return files
}
