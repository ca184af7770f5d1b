package source

import (
	"cmp"
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

// Head names the default branch if the clone does not know which that is.
const Head = "HEAD"

// Here is a URL for this repo at the branch that the change is for, even if the clone has no remote.
const Here = "(this repo)"

// target decides which branches a change is for. Where git does not show that, a branch counts, to miss no effect.
type target struct {
	// named is the branch that --base names, and standard the default branch. Either is empty if it is not known.
	named, standard string
	// assumed holds the branches that count because no app follows one that does. If it is nil, all branches count.
	assumed map[string]bool
	// followed counts the branches that apps follow.
	followed int
	// isBehind reports whether a branch is an ancestor of the base, so that it is fast-forwarded to the change sooner or later.
	isBehind func(branch string) bool
}

func (r *Repo) findTarget(ctx context.Context) *target {
	t := &target{standard: r.own.branchOf(ctx, "refs/remotes/origin/HEAD")}
	if base := r.options.Base; base != Head && base != "@" { // HEAD is the branch of the change, not its target.
		t.named = r.own.branchOf(ctx, base)
	}
	var answers concurrent.Cache[string, bool]
	t.isBehind = func(branch string) bool {
		return answers.Get(branch, func() bool {
			ref, _ := r.own.resolve(branch)
			return ref != "" && r.own.git.Run(ctx, "merge-base", "--is-ancestor", "--end-of-options", ref, r.options.Base) == nil
		})
	}
	return t
}

// branchOf returns the name of the local or remote branch that a revision names, or "".
func (c *clone) branchOf(ctx context.Context, revision string) string {
	ref, _ := c.git.Line(ctx, "rev-parse", "-q", "--verify", "--symbolic-full-name", "--end-of-options", revision) // It may be none.
	if remote, ok := strings.CutPrefix(ref, "refs/remotes/"); ok {
		_, branch, _ := strings.Cut(remote, "/")
		return branch
	}
	if branch, ok := strings.CutPrefix(ref, "refs/heads/"); ok {
		return branch
	}
	return ""
}

func (t *target) includes(branch string) bool {
	return t.assumed == nil || t.assumed[branch] || t.mayBe(branch) || t.isBehind(branch)
}

func (t *target) mayBe(branch string) bool {
	return t.named == "" || branch == t.named || branch == Head
}

// Branch returns the branch of this repo that a source follows. It returns "" for a tag, a commit or another repo.
func (r *Repo) Branch(url, revision string) string {
	if url == Here {
		return cmp.Or(r.target.named, Head)
	}
	if !r.own.is(url) {
		return ""
	}
	if revision == "" || revision == Head {
		return cmp.Or(r.target.standard, Head)
	}
	if _, isBranch := r.own.resolve(revision); !isBranch {
		return ""
	}
	return strings.TrimPrefix(revision, "refs/heads/")
}

// Follow takes the branches that the apps of the base follow, and from then on reads only those that the change is for
// from the two sides. If it is for none of them, they all count: a reader wants to know what it will do once it gets
// there. Call it before the sides are used concurrently.
func (r *Repo) Follow(branches []string) {
	if len(branches) == 0 {
		return
	}
	r.target.followed = len(branches)
	r.target.assumed = map[string]bool{}
	for _, branch := range branches {
		if r.target.mayBe(branch) {
			clear(r.target.assumed)
			return
		}
		r.target.assumed[branch] = true
	}
}

// IsTarget reports whether there is little doubt that the change is for a branch.
func (r *Repo) IsTarget(branch string) bool {
	t := r.target
	if branch == Head {
		return t.followed <= 1 || t.named == "" || t.named == "main" || t.named == "master"
	}
	return branch == cmp.Or(t.named, t.standard) || t.named == "" && t.followed <= 1
}

// CheckedOut returns the name of the work tree's branch, or "" if HEAD is detached.
func (r *Repo) CheckedOut(ctx context.Context) string {
	return r.checkedOut.Get(struct{}{}, func() string { return r.own.branchOf(ctx, Head) })
}

// DefaultBranch returns the branch that HEAD means to Argo CD. If the clone does not record that, it guesses, or returns "".
func (r *Repo) DefaultBranch() string {
	for _, usual := range []string{"main", "master"} {
		if ref, _ := r.own.resolve(usual); ref != "" {
			return cmp.Or(r.target.standard, usual)
		}
	}
	return r.target.standard
}
