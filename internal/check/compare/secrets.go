package compare

import (
	"context"
	"math"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// secretContents returns what a chart writes to Secrets, with the repo's values and with the live ones. A diff shows whole
// objects, so it tests all values that have a token, besides those that differ.
func secretContents(ctx context.Context, repo proof.Side, liveValues map[string]any) mask.Contents {
	shown := &marker.Shown{}
	for _, v := range marker.Values(values.Plain(repo.Values)) {
		shown.AddName(v.Text())
	}
	changed := values.Differences(liveValues, repo.Values, math.MaxInt)
	texts, _ := repo.Secrets(ctx, changed, shown)
	if len(changed) > 0 {
		live := repo
		live.Values = liveValues
		liveTexts, _ := live.Secrets(ctx, changed, shown)
		texts = append(texts, liveTexts...)
	}
	return mask.NewContents(texts)
}
