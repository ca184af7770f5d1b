package source

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// This file reads earlier commits of the clone.

// CutRevision splits a text such as shop@eu@HEAD@{1} at the last @ that a commit of the clone follows. The commit is "" if there
// is none.
func (r *Repo) CutRevision(ctx context.Context, text string) (name, commit string) {
	for at := strings.LastIndex(text, "@"); at > 0; at = strings.LastIndex(text[:at], "@") {
		if commit := r.own.commit(ctx, text[at+1:]); commit != "" {
			return text[:at], commit
		}
	}
	return text, ""
}

// At returns a repo that has a commit on both sides. It shares the processes and the charts of r, so it is not closed itself.
func (r *Repo) At(ctx context.Context, commit string) (*Repo, error) {
	tree, err := r.own.listTree(ctx, commit)
	if err != nil {
		return nil, err
	}
	past := &Repo{Commit: commit, Root: r.Root, options: r.options, clones: r.clones, isPast: true}
	past.target = &target{named: r.target.named, standard: r.target.standard}
	past.Base = &Side{Tree: tree, repo: past, revision: commit}
	past.Work = &Side{Tree: tree, repo: past, revision: commit}
	return past, nil
}

// At returns a side that is like s, but has the files of a commit. It keeps the build options of s.
func (s *Side) At(ctx context.Context, commit string) (*Side, error) {
	tree, err := s.repo.own.listTree(ctx, commit)
	if err != nil {
		return nil, err
	}
	return &Side{Tree: tree, repo: s.repo, revision: commit, original: cmp.Or(s.original, s)}, nil
}

// Shows reports whether the files of Work are those of a branch: it is checked out, or it has the commit of At.
func (r *Repo) Shows(ctx context.Context, branch string) bool {
	if !r.isPast {
		return branch == r.CheckedOut(ctx)
	}
	hasCommit := func(ref string) bool { return r.own.git.Run(ctx, "merge-base", "--is-ancestor", r.Commit, ref) == nil }
	return hasCommit("refs/heads/"+branch) || hasCommit("refs/remotes/origin/"+branch)
}

// FolderBefore returns the folder of an earlier commit from which git has seen files move into a folder of this repo's commit. It
// returns "" unless there is exactly one.
func (r *Repo) FolderBefore(ctx context.Context, earlier, folder string) string {
	// Later edits can make the files too unlike the old ones, so the first commit that has the folder is compared with its parent.
	commits, err := r.own.git.Output(ctx, "rev-list", "--first-parent", "--reverse", earlier+".."+r.Commit, "--", ":(literal)"+folder)
	first, _, _ := strings.Cut(commits, "\n")
	if err != nil || first == "" {
		return ""
	}
	records, err := r.own.git.Records(ctx, nil, "diff-tree", "-r", "-z", "--find-renames", "--diff-filter=R", "--name-status", first+"^", first)
	if err != nil {
		return ""
	}
	var folders []string
	for move := range slices.Chunk(records, 3) { // A move has a status, the old path and the new one.
		if len(move) == 3 && path.Dir(move[2]) == folder {
			folders = append(folders, path.Dir(move[1]))
		}
	}
	if folders = group.Once(folders); len(folders) != 1 {
		return ""
	}
	return folders[0]
}
