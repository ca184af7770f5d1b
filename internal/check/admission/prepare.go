package admission

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

// Prepare compiles the schemas of c one by one, so that requests need not wait, and evicts all other schemas from the
// cache. It can take minutes, and returns early if ctx is done. Call it in the background after each change of the
// catalog. Meanwhile, a request whose schema is not compiled yet waits for at most Budget.
func (j *Judge) Prepare(ctx context.Context, c *catalog.Catalog) {
	var charts []schema.Chart
	for _, loaded := range c.Charts() {
		charts = append(charts, check.Schemas(loaded.Whole()))
	}
	j.Schemas.Prepare(ctx, charts)
}
