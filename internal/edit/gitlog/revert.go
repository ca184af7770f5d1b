package gitlog

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file reverts a commit without touching the work tree or the index. It leaves only unreferenced objects in the clone.

// maxFile limits the files whose lines are merged, in bytes.
const maxFile = 16 << 20

// RevertedFile is a file that the revert of a commit changes. Before is its blob in HEAD, and After the blob that it gets.
type RevertedFile struct {
	ChangedFile
	// HasConflict is true if a later commit has changed the same lines. After then has no meaning.
	HasConflict bool

	modeBefore, modeAfter string
}

// IsPlain reports whether writing or deleting a regular file makes the change. It is false for a symbolic link, a submodule,
// a change of the mode, and an executable file that comes back.
func (f RevertedFile) IsPlain() bool {
	const regular, executable = "100644", "100755"
	if f.Before == "" {
		return f.modeAfter == regular
	}
	isFile := f.modeBefore == regular || f.modeBefore == executable
	return isFile && (f.After == "" || f.modeAfter == f.modeBefore)
}

// Revert returns the files that git revert of a commit would change in HEAD, sorted by their paths. Unlike git, it also merges
// changes of neighbouring lines.
func (r *Repo) Revert(ctx context.Context, c Commit) ([]RevertedFile, error) {
	inverse, err := r.diff(ctx, c.ID, c.Parent())
	if err != nil {
		return nil, err
	}
	later, err := r.diff(ctx, c.ID, "HEAD")
	if err != nil {
		return nil, err
	}
	isChangedLater := func(f RevertedFile) bool { return indexOf(later, f.Path) >= 0 }
	if !slices.ContainsFunc(inverse, isChangedLater) {
		return inverse, nil
	}
	files, err := r.mergeInverse(ctx, c)
	if gitcmd.ExitCode(err) > 1 { // Before version 2.38, git cannot merge without a work tree.
		files, err = withoutMerge(inverse, later), nil
	}
	if err != nil {
		return nil, err
	}
	for i, f := range files {
		ours, theirs := indexOf(inverse, f.Path), indexOf(later, f.Path)
		if f.HasConflict && ours >= 0 && theirs >= 0 {
			files[i] = r.mergeLines(ctx, inverse[ours], later[theirs])
		}
	}
	isUnchanged := func(f RevertedFile) bool { return !f.HasConflict && f.Before == f.After && f.modeBefore == f.modeAfter }
	slices.SortFunc(files, func(a, b RevertedFile) int { return strings.Compare(a.Path, b.Path) })
	return slices.DeleteFunc(files, isUnchanged), ctx.Err()
}

func indexOf(files []RevertedFile, path string) int {
	return slices.IndexFunc(files, func(f RevertedFile) bool { return f.Path == path })
}

// diff returns the files that differ between two commits or trees.
func (r *Repo) diff(ctx context.Context, from, to string) (files []RevertedFile, _ error) {
	records, err := r.git.Records(ctx, nil, "diff-tree", "-r", "-z", "--no-renames", from, to, "--")
	if err != nil {
		return nil, err
	}
	for record := range slices.Chunk(records, 2) { // Two modes, two IDs and a status come before the path.
		words := strings.Fields(strings.TrimPrefix(record[0], ":"))
		changed := ChangedFile{Path: record[1], Before: blobOrNone(words[2]), After: blobOrNone(words[3])}
		files = append(files, RevertedFile{ChangedFile: changed, modeBefore: words[0], modeAfter: words[1]})
	}
	return files, nil
}

// mergeInverse has git merge the inverse of a commit into HEAD, which also follows the files that later commits have renamed.
func (r *Repo) mergeInverse(ctx context.Context, c Commit) ([]RevertedFile, error) {
	inverse, err := r.commitTree(ctx, c.Parent()+"^{tree}", c.ID)
	if err != nil {
		return nil, err
	}
	records, err := r.git.Records(ctx, nil, "merge-tree", "--write-tree", "-z", "--name-only", "--no-messages", "HEAD", inverse)
	hasConflicts := gitcmd.ExitCode(err) == 1 && len(records) > 1
	if err != nil && !hasConflicts {
		return nil, err
	}
	files, err := r.diff(ctx, "HEAD", records[0])
	if err != nil {
		return nil, err
	}
	conflicts := records[1:]
	files = slices.DeleteFunc(files, func(f RevertedFile) bool { return slices.Contains(conflicts, f.Path) })
	for _, path := range conflicts {
		files = append(files, RevertedFile{ChangedFile: ChangedFile{Path: path}, HasConflict: true})
	}
	return files, nil
}

// withoutMerge returns the inverse of a commit, with a conflict in each file that later commits have changed.
func withoutMerge(inverse, later []RevertedFile) []RevertedFile {
	files := slices.Clone(inverse)
	for i, f := range files {
		files[i].HasConflict = indexOf(later, f.Path) >= 0
	}
	return files
}

// mergeLines joins two changes of the same version of a file: the inverse of a commit, and what later commits have done.
func (r *Repo) mergeLines(ctx context.Context, inverse, later RevertedFile) RevertedFile {
	merged := inverse
	merged.Before = later.After
	merged.modeBefore = later.modeAfter
	if later.After == inverse.After {
		return merged
	}
	merged.HasConflict = true
	blobs := r.Blobs()
	defer blobs.Close()
	var texts []string
	for _, id := range []string{inverse.Before, inverse.After, later.After} {
		text, err := blobs.Read(ctx, id, maxFile)
		if err != nil { // The conflict stays if a side lacks the file.
			return merged
		}
		texts = append(texts, string(text))
	}
	result, conflicts := treediff.Apply(treediff.Diff(texts[0], texts[1]), texts[2])
	text, isText := result.(string)
	if !isText || len(conflicts) > 0 {
		return merged
	}
	id, err := r.git.WithInput(text).Line(ctx, "hash-object", "-w", "--stdin")
	merged.After = id
	merged.HasConflict = err != nil
	return merged
}

// CommitReverted returns a commit on top of HEAD that has some files of a revert. No branch gets that commit.
func (r *Repo) CommitReverted(ctx context.Context, files []RevertedFile) (string, error) {
	dir, err := os.MkdirTemp("", "kubectl-apl-revert-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // The folder is temporary.
	git := r.git.WithEnv("GIT_INDEX_FILE="+filepath.Join(dir, "index")).WithConfig("core.splitIndex=false", "core.sparseCheckout=false")
	if err := git.Run(ctx, "read-tree", "HEAD"); err != nil {
		return "", err
	}
	var entries []string
	for _, f := range files { // The mode 000000 removes a file, whatever its ID.
		entries = append(entries, fmt.Sprintf("%s %s\t%s", f.modeAfter, cmp.Or(f.After, f.Before), f.Path))
	}
	if _, err := git.Records(ctx, entries, "update-index", "-z", "--index-info"); err != nil {
		return "", err
	}
	tree, err := git.Line(ctx, "write-tree", "--missing-ok")
	if err != nil {
		return "", err
	}
	return r.commitTree(ctx, tree, "HEAD")
}

func (r *Repo) commitTree(ctx context.Context, tree, parent string) (string, error) {
	git := r.git.WithConfig("user.name=kubectl-apl", "user.email=kubectl-apl@invalid")
	return git.Line(ctx, "commit-tree", "--no-gpg-sign", "-m", "Revert", "-p", parent, tree)
}

// ChangedPaths returns the files that differ between two commits.
func (r *Repo) ChangedPaths(ctx context.Context, from, to string) ([]string, error) {
	return r.git.Records(ctx, nil, "diff-tree", "-r", "-z", "--no-renames", "--name-only", from, to, "--")
}
