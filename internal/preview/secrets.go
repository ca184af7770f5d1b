package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// findSecrets gives each comparison its masker. The other pairs are those that were not rendered.
func (r *run) findSecrets(_ context.Context, comparisons []*comparison, _ []*pair) {
	for _, c := range comparisons {
		var trees []object
		for _, loaded := range slices.Concat(c.before.releases, c.after.releases) {
			trees = append(trees, values.Merge(merged(loaded.defaults), loaded.Values))
		}
		c.detector = r.Detector
		c.values = mask.Find(r.Detector, trees...)
		c.blind = c.before.failed != nil || c.after.failed != nil
	}
}

// hideIn masks the secrets of an app that was not rendered in a text about it.
func (r *run) hideIn(n *node, text string) string { return mask.Find(r.Detector, n.tree).Hide(text) }
