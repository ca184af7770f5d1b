package gitlog

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file reads a branch as Argo CD sees it: along first parents, where a merged branch is one commit.

// Steps is like Log, but follows first parents, and returns at most count commits. The files of a merge are those in which it
// differs from its first parent.
func (r *Repo) Steps(ctx context.Context, revisions string, paths []string, count int) ([]Commit, error) {
	commits, err := r.Log(ctx, revisions, paths, "--first-parent", "-m", "--max-count="+strconv.Itoa(count))
	if r.isPartial && (err != nil || r.lacksEarlierFiles(ctx, commits)) {
		return nil, errors.New("this clone lacks earlier versions of its files, since it was cloned with --filter; use a clone without that flag")
	}
	if err != nil {
		return nil, err
	}
	return commits, nil
}

// lacksEarlierFiles reports whether the clone lacks a version of a file that one of some commits has replaced.
func (r *Repo) lacksEarlierFiles(ctx context.Context, commits []Commit) bool {
	var blobs strings.Builder
	for _, c := range commits {
		for _, file := range group.Where(c.Files, func(file ChangedFile) bool { return file.Before != "" && file.IsRegular }) {
			blobs.WriteString(file.Before + "\n")
		}
	}
	out, err := r.git.WithInput(blobs.String()).Output(ctx, "cat-file", "--batch-check")
	return err != nil || strings.Contains(out, " missing\n")
}

// Head returns the ID of the commit that is checked out.
func (r *Repo) Head(ctx context.Context) (string, error) {
	head, err := r.git.Line(ctx, "rev-parse", "--verify", "--quiet", "HEAD^{commit}")
	if err == nil && head == "" {
		return "", errors.New("the branch has no commit; commit its files first")
	}
	return head, err
}

// StepOf returns the commit whose ID starts with some digits. It returns an error unless HEAD contains that commit.
func (r *Repo) StepOf(ctx context.Context, start string) (Commit, error) {
	id, err := r.git.Line(ctx, "rev-parse", "--verify", "--quiet", start+"^{commit}")
	if err != nil || id == "" || !r.Contains(ctx, "HEAD", id) {
		return Commit{}, finding.Errorf("this branch has no commit %s; %s lists its commits", start, finding.Command("kubectl apl history"))
	}
	steps, err := r.Steps(ctx, id, nil, 1)
	if err != nil {
		return Commit{}, err
	}
	return steps[0], nil
}

// Contains reports whether a commit is a revision, or an ancestor of it.
func (r *Repo) Contains(ctx context.Context, revision, commit string) bool {
	return r.git.Run(ctx, "merge-base", "--is-ancestor", commit, revision) == nil
}

// mergedBranch captures the name of the branch in the message of a merge that git pull or git merge has made. GitLab quotes both
// branches of a merge request, and does not match.
var mergedBranch = regexp.MustCompile(`\AMerge (?:branch '([^']+)' (?:of|into) [^']|remote-tracking branch '[^/']+/([^']+)')`)

// MergesOwnBranch reports whether a commit has merged the branch that is checked out, as git pull does. The branch was then at the
// second parent, so the commits along the first one have arrived last.
func (r *Repo) MergesOwnBranch(ctx context.Context, c Commit) bool {
	match := mergedBranch.FindStringSubmatch(c.Message)
	if !c.IsMerge() || match == nil {
		return false
	}
	branch, err := r.git.Line(ctx, "symbolic-ref", "--quiet", "--short", "HEAD")
	return err == nil && branch == cmp.Or(match[1], match[2])
}

// IsUnpushed reports whether the upstream branch lacks a commit. If there is no such branch, it asks all remote branches.
func (r *Repo) IsUnpushed(ctx context.Context, commit string) bool { return r.Unpushed(ctx)(commit) }

// Blobs returns a reader of the versions of files. The caller closes it.
func (r *Repo) Blobs() *gitcmd.Blobs { return &gitcmd.Blobs{Git: r.git} }

// Preceding is the newest change before the period of `--since`. Git does not record pushes, so the commit might have been
// pushed much later than its date.
type Preceding struct {
	// ID is the hash of the commit.
	ID string `json:"commit"`
	// Arrived is the time at which the commit was added to the branch: its committer date, or the date of the merge.
	Arrived time.Time `json:"arrived"`
}

// Preceding returns the commit as a Preceding, or nil for the oldest commit of the clone.
func (c Commit) Preceding() *Preceding {
	if c.Parent() == "" {
		return nil
	}
	return &Preceding{ID: c.ID, Arrived: c.Arrived}
}

// Behind says that the upstream branch had commits at the last fetch that your branch does not have.
type Behind struct {
	// Upstream is the name of the upstream branch.
	Upstream string `json:"upstream"`
	// Commits is the number of commits that only the upstream branch has.
	Commits int `json:"commits"`
}

// Behind returns nil if HEAD has all commits of its upstream branch, or has no such branch. With paths, only the commits that
// change one of them count.
func (r *Repo) Behind(ctx context.Context, paths ...string) *Behind {
	upstream, err := r.git.Line(ctx, "rev-parse", "--abbrev-ref", "@{upstream}")
	if err != nil {
		return nil
	}
	count, _ := r.git.Line(ctx, slices.Concat([]string{"rev-list", "--count", "HEAD..@{upstream}", "--"}, paths)...) // The log reports an error.
	commits, _ := strconv.Atoi(count)
	if commits == 0 {
		return nil
	}
	return &Behind{Upstream: upstream, Commits: commits}
}
