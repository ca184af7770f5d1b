package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkLeaks reports the generated-looking values that the change brings into git, and that only a render shows to reach a Secret.
// The scan of validate finds the other secrets.
func (c *description) checkLeaks(ctx context.Context) {
	if c.secretChecks == nil || c.After.Failed != nil {
		return
	}
	inGit := secretvalues.InTrees(c.earlierValues()...).Or(c.inChangedFiles)
	for _, release := range c.After.AllReleases() {
		for _, layer := range slices.Concat(release.Defaults, release.Layers) {
			if _, isChanged := slices.BinarySearch(c.apps.Changes.Paths, layer.File); isChanged {
				c.checkLayerForLeaks(ctx, release, layer, inGit)
			}
		}
	}
}

// earlierValues returns the values that git has for the app's charts in the base.
func (c *description) earlierValues() (trees []map[string]any) {
	for _, release := range c.Before.AllReleases() {
		for _, layer := range slices.Concat(release.Defaults, release.Layers) {
			trees = append(trees, layer.Values)
		}
	}
	return trees
}

// tokensOfBase tells which generated-looking texts the changed files have in the base, so that a value can move between them.
func tokensOfBase(apps *graph.Graph) secretvalues.InGit {
	return secretvalues.InTexts(func() (texts []string) {
		for _, name := range apps.Changes.Paths {
			text, _ := apps.Base.Tree.ReadFile(name) // A new file has none.
			texts = append(texts, string(text))
		}
		return texts
	})
}

func (c *description) checkLayerForLeaks(ctx context.Context, release *rendered.Release, layer rendered.Layer, inGit secretvalues.InGit) {
	candidates := secretvalues.Unseen(c.detector, layer.Values, secretvalues.Suspects(layer.Values), inGit)
	if len(candidates) == 0 {
		return
	}
	supplied := release.Listed()
	isApplied := func(v marker.Value) bool { return v.IsKey || !values.Differs(layer.Values, supplied, v.Path) }
	leaks := secretvalues.NewTracer(ctx, release.Input)(supplied, group.Where(candidates, isApplied))
	id := app.ID{Namespace: cmp.Or(release.Namespace, "default"), Release: release.Rendering.Release}
	document := &values.Document{Name: layer.File, Values: layer.Values}
	for i, place := range secretvalues.Places(leaks) {
		for _, f := range c.secretChecks.Rendered(id, document, []values.Path{place}) {
			if f.Severity != finding.Info {
				f.App = c.Name
				f.Line, f.Column = layer.Position(leaks[i].Path)
				c.Findings = append(c.Findings, f)
			}
		}
	}
}
