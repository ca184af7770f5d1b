package graph

import (
	"cmp"
	"context"
	"fmt"
	"slices"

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
	return fmt.Sprintf("%s tracks the branch %s, but %s is checked out", b.Reader, b.Name, b.CheckedOut)
}

// OtherBranch returns the branch from which Argo CD reads one of the app's files, or any for "". It returns nil if that is the
// branch of the work tree, or the default branch while one for a pull request is checked out. all holds the apps of the repo.
func (p *Pair) OtherBranch(ctx context.Context, all []*Pair, file string) *OtherBranch {
	repo, reader := p.After.Side.Graph.Repo, p
	isOnlyManifest := file == p.After.File && !p.ReadPaths().Covers(file)
	if isOnlyManifest || p.branches() == nil {
		reader = p.Owner
	}
	followed := reader.branches()
	if followed == nil || slices.ContainsFunc(followed, func(branch string) bool { return repo.Shows(ctx, branch) }) {
		return nil
	}
	here := repo.CheckedOut(ctx)
	isFollowed := slices.ContainsFunc(all, func(other *Pair) bool { return slices.Contains(other.branches(), here) })
	isLongLived := here != "" && (isFollowed || here == repo.DefaultBranch())
	isUsualTarget := repo.IsTarget(followed[0]) || followed[0] == repo.DefaultBranch()
	if !isLongLived && isUsualTarget {
		return nil
	}
	return &OtherBranch{Reader: reader.Name(), Name: followed[0], CheckedOut: cmp.Or(here, "no branch"), IsForPullRequest: !isLongLived}
}

// BranchApartFrom returns a branch that the app follows, that its files were not read from, and that another app does not follow.
// It returns "" if there is none. Otherwise the files that are right for the other app do not show this one.
func (p *Pair) BranchApartFrom(ctx context.Context, other *Pair) string {
	repo := p.After.Side.Graph.Repo
	ofOther := other.followedBranches()
	if ofOther == nil {
		ofOther = []string{repo.DefaultBranch()}
	}
	for _, branch := range p.followedBranches() {
		if !slices.Contains(ofOther, branch) && !repo.Shows(ctx, branch) {
			return branch
		}
	}
	return ""
}

// followedBranches returns the branches of this repo that the app reads, or else those from which its owner reads its Application.
func (p *Pair) followedBranches() []string {
	if branches := p.branches(); branches != nil {
		return branches
	}
	return p.Owner.branches()
}

// branches returns the known branches of this repo that a pair reads. The pair may be nil.
func (p *Pair) branches() (branches []string) {
	if p == nil || (p.After.Guessed && p.StandsFor == nil) {
		return nil
	}
	for _, reader := range p.After.Readers() {
		for _, branch := range slices.Concat(reader.Branches, reader.OtherBranches) {
			if branch == source.Head {
				branch = p.After.Side.Graph.Repo.DefaultBranch()
			}
			if branch != "" {
				branches = append(branches, branch)
			}
		}
	}
	return branches
}

// NameOnBranch returns the APP@REV that means the app on a branch. It takes the branch of the remote if the clone has that, since
// Argo CD reads the remote.
func (p *Pair) NameOnBranch(ctx context.Context, branch string) string {
	ofRemote := p.Name() + "@origin/" + branch
	if _, commit := p.After.Side.Graph.Repo.CutRevision(ctx, ofRemote); commit != "" {
		return ofRemote
	}
	return p.Name() + "@" + branch
}
