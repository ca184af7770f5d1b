package source

import (
	"cmp"
	"context"
	"fmt"
)

func (r *Repo) openBase(ctx context.Context) (err error) {
	base := r.options.Base
	if r.Commit = r.own.commit(ctx, base); r.Commit != "" {
		r.Base.Tree, err = r.own.tree(ctx, r.Commit)
		return err
	}
	if shallow, _ := r.own.git.Line(ctx, "rev-parse", "--is-shallow-repository"); shallow == "true" {
		return fmt.Errorf("--base %q is not in this shallow clone; fetch it (in CI: fetch-depth: 0)", base)
	}
	return cmp.Or(ctx.Err(), fmt.Errorf("--base %q is not a commit of this clone; check the name, or run git fetch", base))
}
