package move

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ErrRebased is wrapped if a push was rejected, and the branch has been put on top of the remote's commits since. What the
// run has checked is then out of date.
var ErrRebased = errors.New("the remote has changed a managed file, so the branch was rebased")

// maxFetchTime limits a fetch that keeps making progress.
const maxFetchTime = 10 * time.Minute

// afterRejection returns the result and the error of a rejected push, once rebaseRemovals has been tried.
func afterRejection(ctx context.Context, repo *gitrepo.Repo, result commit.Result, rejection error) (commit.Result, error) {
	head := rebaseRemovals(ctx, repo)
	if head == "" {
		return result, rejection
	}
	if result.Commit != "" {
		result.Commit = head
	}
	return result, fmt.Errorf("%w: %w; run the same command again", gitrepo.ErrNotPushed, ErrRebased)
}

// rebaseRemovals does for a rejected push what git pull --rebase cannot. The removal of a managed key changes the digest
// of the managed file, so it conflicts with any other change of that file, which nobody may merge by hand. It returns the
// new head. It returns "" and leaves the branch alone if there is no such conflict, or any other.
func rebaseRemovals(ctx context.Context, repo *gitrepo.Repo) string {
	clone := gitcmd.Find(os.Getenv("PATH"), os.Environ(), repo.Root())
	branch, err := ReadBranch(ctx, repo)
	if err != nil || !clone.Found() {
		return ""
	}
	upstream := branch.TrackingRef()
	if len(managedChanges(ctx, clone, upstream+"...HEAD")) == 0 || fetchUpstream(ctx, clone) != nil {
		return ""
	}
	ours := managedChanges(ctx, clone, upstream+"...HEAD")
	theirs := managedChanges(ctx, clone, "HEAD..."+upstream)
	if !slices.ContainsFunc(ours, func(file string) bool { return slices.Contains(theirs, file) }) {
		return ""
	}
	unlock, err := repo.Lock(ctx)
	if err != nil {
		return ""
	}
	defer unlock() //nolint:errcheck // The lock ends with the process anyway.

	ctx = context.WithoutCancel(ctx) // An interrupt must not leave half a work tree.
	rebased, err := rebaseAside(ctx, clone, upstream)
	if err != nil || clone.Run(ctx, "reset", "--quiet", "--keep", rebased) != nil {
		return ""
	}
	return rebased
}

// managedChanges returns the managed files that differ in a range of commits. It returns none after an error.
func managedChanges(ctx context.Context, clone gitcmd.Git, commits string) []string {
	files, _ := clone.Records(ctx, nil, "diff", "-z", "--name-only", "--no-renames", commits, "--", layout.ValuesDir)
	return slices.DeleteFunc(files, func(file string) bool {
		_, isManaged := managedOf(file)
		return !isManaged
	})
}

// managedOf returns the app of a managed file.
func managedOf(file string) (app.ID, bool) {
	apps := inventory.Repo{Files: []string{file}}.Apps()
	if len(apps) != 1 || layout.ManagedFile(apps[0]) != file {
		return app.ID{}, false
	}
	return apps[0], true
}

func fetchUpstream(ctx context.Context, clone gitcmd.Git) error {
	ctx, stop := context.WithTimeout(ctx, maxFetchTime)
	defer stop()
	_, err := fetch.UntilStalled(ctx, 0, func(ctx context.Context, progress io.Writer) (string, error) {
		return clone.WithProgress(progress).Output(ctx, "fetch", "--progress")
	})
	return err
}

// rebaseAside rebases HEAD onto its upstream in a temporary work tree, so that a kill leaves the clone as it was. It
// returns the new commit.
func rebaseAside(ctx context.Context, clone gitcmd.Git, upstream string) (string, error) {
	// The commits have passed their hooks already.
	aside := clone.WithConfig("core.hooksPath="+os.DevNull, "rerere.enabled=false", "rebase.updateRefs=false")
	dir, err := os.MkdirTemp("", "kubectl-apl-")
	if err != nil {
		return "", err
	}
	if err := aside.Run(ctx, "worktree", "add", "--quiet", "--detach", dir); err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	defer clone.Run(ctx, "worktree", "remove", "--force", dir) //nolint:errcheck // git prunes what is left.
	aside.Dir = dir
	stopped := aside.Run(ctx, "rebase", upstream)
	if stopped == nil {
		return "", errors.New("git pull --rebase has no conflict")
	}
	for stopped != nil {
		files, err := aside.Records(ctx, nil, "diff", "-z", "--name-only", "--diff-filter=U")
		if err != nil || len(files) == 0 {
			return "", stopped
		}
		for _, file := range files {
			if err := resolveManaged(ctx, aside, file); err != nil {
				return "", err
			}
		}
		stopped = aside.Run(ctx, "rebase", "--continue")
	}
	return aside.Line(ctx, "rev-parse", "HEAD")
}

// resolveManaged resolves the conflict in a managed file whose values at most one side has changed. The result has those
// values, and leaves out the keys that overrides.yaml removes.
func resolveManaged(ctx context.Context, aside gitcmd.Git, file string) error {
	id, isManaged := managedOf(file)
	if !isManaged {
		return fmt.Errorf("%s has a conflict", file)
	}
	var sides [3][]byte // These are the stages of git's index: the base, the remote's version, and ours.
	for i := range sides {
		text, err := aside.Output(ctx, "cat-file", "--filters", fmt.Sprintf(":%d:%s", i+1, file))
		if err != nil {
			return err
		}
		sides[i] = []byte(text)
	}
	base, remote, ours := sides[0], sides[1], sides[2]
	newest := remote
	switch {
	case computesSame(base, ours):
	case computesSame(base, remote):
		newest = ours
	default:
		return fmt.Errorf("both sides change the values of %s", file)
	}
	choices, err := overridestate.Read(id, func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(aside.Dir, name)) })
	if err != nil {
		return err
	}
	merged, err := choices.ManagedFile(newest)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(aside.Dir, file), merged, 0o600); err != nil {
		return err
	}
	return aside.Run(ctx, "add", "--", file)
}

// computesSame reports whether two managed files have the same inputs and values, apart from the keys that they leave out.
func computesSame(a, b []byte) bool {
	_, inputsOfA, _ := valuefile.ReadManaged(yamltext.LF(a))
	_, inputsOfB, _ := valuefile.ReadManaged(yamltext.LF(b))
	first, errFirst := values.Parse("", a)
	second, errSecond := values.Parse("", b)
	if errFirst != nil || errSecond != nil {
		return false
	}
	return inputsOfA == inputsOfB && values.Equal(valuefile.Computed(first), valuefile.Computed(second))
}
