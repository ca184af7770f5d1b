package apps

import (
	"cmp"
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// readSettings returns the .apl.yaml of a tree. If the run is about a change, the result lacks the entries with which the change
// would weaken its own check. dir is the tree's folder in the clone.
func (o *validateOptions) readSettings(ctx context.Context, tree *repotree.Tree, dir string) (*config.Config, error) {
	settings, err := tree.Config()
	if err != nil {
		return nil, err
	}
	revision := cmp.Or(o.changedSince, o.charts.Base())
	if o.staged {
		revision = cmp.Or(revision, "HEAD")
	}
	if revision == "" {
		return settings, nil
	}
	git := gitcmd.FindReader(dir)
	commit, _ := git.Line(ctx, "rev-parse", "--quiet", "--verify", "--end-of-options", revision+"^{commit}")
	if commit == "" { // This is the first commit, or the search for the changed files reports the revision.
		return settings, ctx.Err()
	}
	text, _ := git.Output(ctx, "cat-file", "blob", commit+":./"+layout.ConfigFile) // A missing file equals an empty one.
	base, err := config.Parse(layout.ConfigFile, []byte(text))
	if err != nil {
		return settings, nil //nolint:nilerr // The change may be the one that repairs the file.
	}
	strict, isWeaker := settings.NoWeakerThan(base)
	if !isWeaker {
		return strict, nil
	}
	// The entries can come in a change of their own, which the errors that they accept must not stop.
	changed, _ := git.Output(ctx, "diff", "--name-only", "--relative", "--merge-base", commit, "--")
	if !o.staged && strings.TrimSpace(changed) == layout.ConfigFile {
		return settings, nil
	}
	o.Warn("your change relaxes the checks in %s, so this run uses the earlier, stricter settings; commit that file separately first", layout.ConfigFile)
	return strict, nil
}
