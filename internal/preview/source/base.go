package source

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Behind describes a base that has commits that the working tree does not have. A comparison with this base shows those commits
// as reverted.
type Behind struct {
	// Revision is the git revision of the base.
	Revision string `json:"revision"`
	// Commits is the number of commits that only the base has. It is omitted if the clone is too shallow to count them.
	Commits int `json:"commits,omitempty"`
}

// openBase finds the commit to compare with, and lists its files. It reduces a range in options.Base, such as
// main...HEAD, to its first revision.
func (r *Repo) openBase(ctx context.Context) error {
	if err := r.cutRange(ctx); err != nil {
		return err
	}
	tip := r.own.commit(ctx, r.options.Base)
	if tip == "" {
		return r.missingBase(ctx)
	}
	var err error
	if r.options.MergeBase {
		r.Commit, err = r.mergeBase(ctx, tip)
	} else {
		r.Commit = tip
		r.Behind, err = r.behind(ctx, tip)
	}
	if err != nil {
		return err
	}
	r.Base.Tree, err = r.own.tree(ctx, r.Commit)
	return err
}

// cutRange turns REV... and REV...HEAD into REV with MergeBase, and refuses other ranges.
func (r *Repo) cutRange(ctx context.Context) error {
	typed := r.options.Base
	start, rest, isRange := strings.Cut(typed, "..")
	if !isRange || r.own.commit(ctx, typed) != "" { // The dots can be part of a search, as in HEAD^{/a..b}.
		return nil
	}
	end, threeDots := strings.CutPrefix(rest, ".")
	switch {
	case start == "":
		return fmt.Errorf("--base %q has no revision before the dots; name the target branch, as in main...HEAD", typed)
	case end != "" && end != "HEAD" && end != "@":
		return fmt.Errorf("--base %q names two revisions, but diff compares one revision with your work tree; check out %q, and pass --base %q",
			typed, end, start)
	case !threeDots:
		return fmt.Errorf("--base %q is a range of commits; pass --base %q", typed, start)
	}
	r.options.Base = start
	r.options.MergeBase = true
	return nil
}

func (r *Repo) missingBase(ctx context.Context) error {
	if r.own.isShallow(ctx) {
		return fmt.Errorf("--base %q is not in this shallow clone; fetch it (in CI: fetch-depth: 0)", r.options.Base)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return fmt.Errorf("--base %q is not a commit of this clone; check the name, or run git fetch", r.options.Base)
}

// mergeBase returns the common ancestor of a commit and the work tree. Like git diff --merge-base, it refuses to choose
// among several, because a comparison with one of them can miss what the merge changes.
func (r *Repo) mergeBase(ctx context.Context, tip string) (string, error) {
	ancestors, err := r.own.commonAncestors(ctx, tip)
	switch base := r.options.Base; {
	case err != nil:
		return "", err
	case len(ancestors) == 1:
		return ancestors[0], nil
	case len(ancestors) > 1:
		return "", fmt.Errorf("%q and HEAD have %d merge bases; merge %[1]q into this branch, or rebase onto it", base, len(ancestors))
	case r.own.isShallow(ctx):
		return "", fmt.Errorf("%q and HEAD have no common ancestor in this shallow clone; run git fetch --unshallow (in CI: fetch-depth: 0)", base)
	default:
		return "", fmt.Errorf("%q and HEAD have no common ancestor; check the name, or compare the two directly: diff --base %[1]q --merge-base=false", base)
	}
}

// IsAtEarlierCommit reports whether HEAD is on no branch, and is an ancestor of the revision that Options.Base names.
func (r *Repo) IsAtEarlierCommit(ctx context.Context) bool {
	if r.Commit == r.own.commit(ctx, r.options.Base) || r.Commit != r.own.commit(ctx, "HEAD") {
		return false
	}
	branch, _ := r.own.git.Line(ctx, "symbolic-ref", "--quiet", "HEAD") // It fails if HEAD is detached.
	return branch == ""
}

// behind returns nil if the work tree has all the commits that lead to tip.
func (r *Repo) behind(ctx context.Context, tip string) (*Behind, error) {
	heads := r.own.heads(ctx)
	if slices.Contains(heads, tip) {
		return nil, nil
	}
	args := slices.Concat([]string{"rev-list", "--count", tip, "--not"}, heads, []string{"--"})
	out, err := r.own.git.Line(ctx, args...)
	if err != nil {
		return nil, err
	}
	count, err := strconv.Atoi(out)
	if err != nil || count == 0 {
		return nil, err
	}
	behind := &Behind{Revision: r.options.Base, Commits: count}
	if !r.own.isShallow(ctx) {
		return behind, nil
	}
	ancestors, err := r.own.commonAncestors(ctx, tip)
	if err != nil {
		return nil, err
	}
	if len(ancestors) == 0 { // The missing history may lead from HEAD to the tip.
		behind.Commits = 0
	}
	return behind, nil
}

// heads returns the commits whose changes the work tree has: HEAD, and the other side of a merge that is not committed.
func (c *clone) heads(ctx context.Context) []string {
	return strings.Fields(c.commit(ctx, "HEAD") + " " + c.commit(ctx, "MERGE_HEAD"))
}

// commonAncestors returns the merge bases of a commit and the work tree.
func (c *clone) commonAncestors(ctx context.Context, commit string) ([]string, error) {
	heads := c.heads(ctx)
	if len(heads) == 0 {
		return nil, ctx.Err()
	}
	out, err := c.git.Line(ctx, append([]string{"merge-base", "--all", commit}, heads...)...)
	return strings.Fields(out), err
}

func (c *clone) isShallow(ctx context.Context) bool {
	answer, _ := c.git.Line(ctx, "rev-parse", "--is-shallow-repository") // After an error, only a message is less exact.
	return answer == "true"
}
