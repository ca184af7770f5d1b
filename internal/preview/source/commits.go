package source

import "context"

// isSameCommit reports whether two revisions of a repo name one commit on this side, and whether a clone shows that.
func (s *Side) isSameCommit(ctx context.Context, url, first, second string) (isSame, isKnown bool) {
	firstBranch, secondBranch := s.repo.Branch(url, first), s.repo.Branch(url, second)
	areBranches := firstBranch != "" && secondBranch != ""
	if areBranches && (firstBranch == Head || secondBranch == Head) { // The other branch may be the default one.
		return false, false
	}
	a, b := s.commitOf(ctx, url, first), s.commitOf(ctx, url, second)
	if a == "" || b == "" {
		return false, false
	}
	if s.mayBecome(ctx, a, b) || s.mayBecome(ctx, b, a) {
		return false, false
	}
	return a == b, true
}

// commitOf returns the commit that a revision names on this side, or "" if no clone shows it. The branch that the change is for
// is at nextCommit once the change is merged.
func (s *Side) commitOf(ctx context.Context, url, revision string) string {
	branch := s.repo.Branch(url, revision)
	if s.Own(url, revision) && s.repo.IsTarget(branch) {
		return s.revision
	}
	local := s.repo.mapped[repoID(url)]
	if s.repo.own.is(url) {
		local = s.repo.own
	}
	if branch != "" {
		revision = branch
	}
	if local == nil || revision == "" || revision == Head { // The HEAD of a clone is not the server's.
		return ""
	}
	ref, _ := local.resolve(revision)
	if ref == "" {
		return ""
	}
	return local.commit(ctx, ref)
}

// mayBecome reports whether a fast-forward merge would take a branch to a pinned commit, because that is the change's own.
func (s *Side) mayBecome(ctx context.Context, ofBranch, pinned string) bool {
	return ofBranch == nextCommit && pinned != s.repo.Commit && pinned == s.repo.own.commit(ctx, Head)
}
