package argoapps

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// OtherBranch is a branch from which Argo CD reads a file, while another one is checked out.
type OtherBranch struct {
	// Reader is the app, or the owner of its Application.
	Reader, Name, CheckedOut string
	// IsForPullRequest is true if no app follows the branch that is checked out, so that it may be merged into the other.
	IsForPullRequest bool
}

func (b OtherBranch) String() string {
	return fmt.Sprintf("%s follows the branch %s, and %s is checked out", b.Reader, b.Name, b.CheckedOut)
}

// OtherBranch returns the branch from which Argo CD reads one of the app's files, or any for "". It returns nil if that is the
// branch of the work tree, or the default branch while one for a pull request is checked out.
func (a *App) OtherBranch(ctx context.Context, file string) *OtherBranch {
	x, reader := a.index, a.Pair
	isOnlyManifest := file == a.Pair.After.File && !a.Pair.ReadPaths().Covers(file)
	if isOnlyManifest || x.branchesOf(reader) == nil {
		reader = reader.Owner
	}
	followed := x.branchesOf(reader)
	if followed == nil {
		return nil
	}
	here := x.checkedOut(ctx)
	if slices.Contains(followed, here) {
		return nil
	}
	isFollowed := slices.ContainsFunc(x.found.Pairs, func(p *graph.Pair) bool { return slices.Contains(x.branchesOf(p), here) })
	isLongLived := here != "" && (isFollowed || here == x.repo.DefaultBranch())
	isUsualTarget := x.repo.IsTarget(followed[0]) || followed[0] == x.repo.DefaultBranch()
	if !isLongLived && isUsualTarget {
		return nil
	}
	return &OtherBranch{Reader: reader.Name(), Name: followed[0], CheckedOut: cmp.Or(here, "no branch"), IsForPullRequest: !isLongLived}
}

// BranchApartFrom returns a branch that the app follows, that is not checked out, and that another app does not follow, or else "".
// While the other app is edited, the work tree does not stand for such a branch.
func (a *App) BranchApartFrom(ctx context.Context, edited *App) string {
	ofEdited := edited.followedBranches()
	if ofEdited == nil {
		ofEdited = []string{a.index.repo.DefaultBranch()}
	}
	for _, branch := range a.followedBranches() {
		if !slices.Contains(ofEdited, branch) && branch != a.index.checkedOut(ctx) {
			return branch
		}
	}
	return ""
}

// followedBranches returns the branches of this repo that the app reads, or else those from which its owner reads its Application.
func (a *App) followedBranches() []string {
	if branches := a.index.branchesOf(a.Pair); branches != nil {
		return branches
	}
	return a.index.branchesOf(a.Pair.Owner)
}

func (x *Index) checkedOut(ctx context.Context) string {
	if x.branch == nil {
		x.branch = new(x.repo.CheckedOut(ctx))
	}
	return *x.branch
}

// branchesOf returns the known branches of this repo that a pair reads. The pair may be nil.
func (x *Index) branchesOf(p *graph.Pair) (branches []string) {
	if p == nil || (p.After.Guessed && p.StandsFor == nil) {
		return nil
	}
	for _, reader := range p.After.Readers() {
		for _, branch := range slices.Concat(reader.Branches, reader.OtherBranches) {
			if branch == source.Head {
				branch = x.repo.DefaultBranch()
			}
			if branch != "" {
				branches = append(branches, branch)
			}
		}
	}
	return branches
}
