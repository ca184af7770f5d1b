package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// fetchedRef is the temporary ref for a fetched commit. A concurrent fetch could overwrite FETCH_HEAD.
const fetchedRef = "refs/kubectl-apl/upstream"

// Each lost race has a winner, so this many jobs that start together all get through, if they do so within raceTime.
const (
	maxPushTries = 32
	raceTime     = 5 * time.Minute
)

// rebaseUntilPushed repeats rebase while other pushes get in first. The pauses are random, so that the losers of one race
// do not meet again.
func (p *push) rebaseUntilPushed(ctx context.Context, inputs []string) error {
	racing, stop := context.WithTimeout(ctx, raceTime)
	defer stop()
	for try := 1; ; try++ {
		err := p.rebase(ctx, inputs)
		if !errors.Is(err, errRemoteMoved) || try == p.repo.pushTries {
			return err
		}
		longestPause := min(time.Duration(try)*100*time.Millisecond, time.Second)
		select {
		case <-racing.Done():
			return err
		case <-time.After(rand.N(longestPause)):
		}
	}
}

// rebase recreates our commit on top of the remote branch and pushes it. The local branch moves only after the push.
func (p *push) rebase(ctx context.Context, inputs []string) error {
	git, always := p.repo.git, context.WithoutCancel(ctx)
	fetching, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	if err := p.repo.fetch(fetching, p.remote, 0, "+"+branchPrefix+p.Branch+":"+fetchedRef); err != nil {
		return err
	}
	defer git.Run(always, "update-ref", "-d", fetchedRef) //nolint:errcheck // the next fetch overwrites it
	p.next = p.pullFirst()
	theirs, errRef := p.repo.readRef(fetchedRef)
	base, err := git.Line(ctx, "merge-base", p.Commit, fetchedRef)
	if err = cmp.Or(errRef, err); err != nil {
		return err
	}
	if base == p.Commit {
		p.Already = true
		return p.checkInputs(ctx, theirs, inputs)
	}
	commit, err := p.recreate(ctx, base, theirs, inputs)
	if err != nil {
		return err
	}
	_ = git.Run(ctx, "update-index", "-q", "--refresh") // an error only means that a file is modified
	if err := git.Run(ctx, "read-tree", "-m", "-u", "--dry-run", p.Commit, commit); err != nil {
		p.next = "commit or stash your changes, then run " + p.pull("--rebase")
		return fmt.Errorf("cannot check out the remote's new commits: %w", err)
	}
	if commit != theirs && p.check != nil {
		if err := p.check(theirs, commit); err != nil {
			return err
		}
	}
	if commit != theirs {
		if err := p.withGit(ctx, commit); err != nil {
			return err
		}
	}
	p.Commit, p.Onto = commit, theirs
	if err := p.checkOut(always); err != nil {
		return fmt.Errorf("pushed as commit %.10s, but cannot update the local branch: %w; run %s", commit, err, p.pull("--rebase"))
	}
	return nil
}

// checkInputs fails for a run that had nothing to commit, if the remote's later commits have changed what it compared.
func (p *push) checkInputs(ctx context.Context, theirs string, inputs []string) error {
	if !p.idle {
		return nil
	}
	local, errLocal := p.repo.tree(ctx, p.Commit)
	remote, err := p.repo.tree(ctx, theirs)
	if err = cmp.Or(errLocal, err); err != nil {
		return err
	}
	paths := slices.DeleteFunc(local.diff(remote).paths(), func(path string) bool { return !within(path, inputs) })
	if len(paths) > 0 {
		return fmt.Errorf("%w: %s", errStaleInputs, listSome(paths))
	}
	return nil
}

// recreate rebases our commit onto the remote's commit, without running hooks again, and returns the new commit. If the
// remote's commit already has our changes, it returns that commit instead.
func (p *push) recreate(ctx context.Context, base, theirs string, inputs []string) (string, error) {
	r := p.repo
	original, err := r.logFields(ctx, p.Commit, "%P", "GIT_AUTHOR_NAME=%an", "GIT_AUTHOR_EMAIL=%ae",
		"GIT_AUTHOR_DATE=@%ad", "GIT_COMMITTER_NAME=%cn", "GIT_COMMITTER_EMAIL=%ce", "%B")
	if err != nil {
		return "", err
	}
	parents, people, message := original[0], original[1:6], original[6]
	if base == "" || parents != base || p.Commit != p.head.Commit {
		return "", errors.New("the remote has new commits, and the branch has other unpushed commits")
	}
	before, errBase := r.tree(ctx, base)
	local, errLocal := r.tree(ctx, p.Commit)
	remote, errRemote := r.tree(ctx, theirs)
	x, err := r.readIndex(ctx)
	if err = cmp.Or(errBase, errLocal, errRemote, err); err != nil {
		return "", err
	}
	ours := before.diff(local)
	merged := remote.with(ours)
	if paths := conflicts(ours, before.diff(remote), inputs); len(paths) > 0 {
		var isMerged bool
		merged, isMerged = p.mergeLines(ctx, theirs, paths, inputs)
		if !isMerged {
			return "", fmt.Errorf("new remote commits change files this commit depends on: %s", listSome(paths))
		}
	}
	if maps.Equal(merged, remote) {
		return theirs, nil
	}
	git, tree, err := r.writeTree(ctx, x.files.diff(merged))
	if err != nil {
		return "", err
	}
	args := []string{"commit-tree", tree, "-p", theirs, "-F", "-"}
	if r.SignsCommits() {
		args = append(args, "-S")
	}
	return git.WithEnv(people...).WithInput(message).Line(ctx, args...)
}

// mergeLines returns the files of git's merge of both commits, and reports whether that resolves the conflicting paths. It
// never does before git 2.38.
func (p *push) mergeLines(ctx context.Context, theirs string, conflicting, inputs []string) (listing, bool) {
	isInput := func(path string) bool { return within(path, inputs) || isRuleFile(path) }
	if p.check == nil || slices.ContainsFunc(conflicting, isInput) {
		return nil, false
	}
	tree, err := p.repo.git.Output(ctx, "merge-tree", "--write-tree", "--no-messages", theirs, p.Commit)
	if err != nil {
		return nil, false
	}
	files, err := p.repo.tree(ctx, strings.TrimSpace(tree))
	return files, err == nil
}

// conflicts returns the paths changed on the remote that prevent a rebase. Such a path collides with our changes, is
// one of the inputs, or is a file that configures git, such as .gitattributes.
func conflicts(ours, theirs listing, inputs []string) []string {
	ourFolders := foldersOf(ours.paths())
	return slices.DeleteFunc(theirs.paths(), func(path string) bool {
		for at := path; at != "."; at = parent(at) {
			if e, changed := ours[at]; changed && (at != path || e != theirs[path]) {
				return false
			}
		}
		return !ourFolders[path] && !within(path, inputs) && !isRuleFile(path)
	})
}

// checkOut moves the work tree, the index and the branch to the pushed commit. It keeps uncommitted changes.
func (p *push) checkOut(ctx context.Context) error {
	git, from := p.repo.git, p.head.Commit
	if err := git.Run(ctx, "read-tree", "-m", "-u", from, p.Commit); err != nil {
		return err
	}
	reason := "kubectl-apl: on top of " + p.Remote + "/" + p.Branch
	if err := git.Run(ctx, "update-ref", "-m", reason, branchPrefix+p.head.Branch, p.Commit, from); err != nil {
		return errors.Join(err, git.Run(ctx, "read-tree", "-m", "-u", p.Commit, from))
	}
	return nil
}
