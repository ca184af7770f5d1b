package gitrepo

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

type index struct {
	files listing
	// The sets of paths that have conflicts, the skip-worktree flag and the assume-unchanged flag.
	unmerged, skipped, assumed map[string]bool
	raw                        map[string]indexEntry // set only if there is no git binary
}

func (r *Repo) indexPath() string { return filepath.Join(r.gitDir, "index") }

func (r *Repo) readIndex(ctx context.Context) (x index, err error) {
	x = index{files: listing{}, unmerged: map[string]bool{}, skipped: map[string]bool{}, assumed: map[string]bool{}}
	mark := func(set map[string]bool, path string, on bool) {
		if on {
			set[path] = true
		}
	}
	if !r.git.Found() {
		x.raw, err = readIndexFile(r.indexPath())
		for path, e := range x.raw {
			x.files[path] = entry{e.Mode, e.ID.String()}
			mark(x.unmerged, path, e.Flags&flagStage != 0)
			mark(x.skipped, path, e.Extended&flagSkipWorktree != 0)
		}
		return x, err
	}
	records, err := r.git.Records(ctx, nil, "ls-files", "--stage", "-v", "-z")
	for _, record := range records {
		if fields, path := splitRecord(record); len(fields) == 4 {
			x.files[path] = parseEntry(fields[1], fields[2])
			mark(x.unmerged, path, fields[3] != "0")
			mark(x.skipped, path, strings.EqualFold(fields[0], "S"))
			mark(x.assumed, path, fields[0] == "h")
		}
	}
	return x, err
}

// setIndex replaces or removes the given entries in the index that the git argument uses.
func (r *Repo) setIndex(ctx context.Context, git gitcmd.Git, entries listing) error {
	if !git.Found() && len(entries) > 0 {
		return r.replaceLocked(ctx, r.indexPath(), func() ([]byte, error) { return editIndex(r.indexPath(), entries) })
	}
	var removed, added []string
	for _, path := range entries.paths() {
		if e := entries[path]; e.id == "" {
			removed = append(removed, path)
		} else {
			added = append(added, fmt.Sprintf("%o %s\t%s", uint32(e.mode), e.id, path))
		}
	}
	if err := r.updateIndex(ctx, git, removed, "--force-remove", "--stdin"); err != nil {
		return err
	}
	return r.updateIndex(ctx, git, added, "--index-info")
}

// updateIndex feeds records to git update-index. It waits for index.lock, which editors hold briefly for git status.
func (r *Repo) updateIndex(ctx context.Context, git gitcmd.Git, records []string, flags ...string) error {
	if len(records) == 0 {
		return nil
	}
	return r.retryLocked(ctx, func() error {
		_, err := git.Records(ctx, records, append([]string{"update-index", "-z"}, flags...)...)
		if err != nil && strings.Contains(err.Error(), ".lock': File exists") {
			return lockedError(r.indexPath())
		}
		return err
	})
}
