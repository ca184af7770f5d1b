package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// OwnCommit is the variable by which a hook knows that one of our commands makes the commit.
const OwnCommit = "KUBECTL_APL_OWN_COMMIT"

// withGit stages the written files and runs git commit on a copy of the index that omits the user's staged changes.
// Using "git add" and "git commit --only" would have the same effect, but take quadratic time for many paths.
func (c *commit) withGit(ctx context.Context, w *writer) error {
	staged, planned, err := c.stage(ctx)
	if err != nil {
		return c.rejected(err)
	}
	want := c.committed.with(planned)
	git, tree, err := c.writeTree(ctx, staged.diff(want))
	if err = cmp.Or(err, c.step("commit"), c.checkHead()); err != nil {
		return err
	}
	w.hooked = len(c.commitHooks()) > 0
	git = git.WithEnv(c.identity.Author.environ("AUTHOR")...).WithEnv(c.identity.Committer.environ("COMMITTER")...)
	failed := git.WithEnv(OwnCommit+"=1").WithInput(c.message).Run(ctx, "commit", "--quiet", "--cleanup=verbatim", "--file=-")
	now, err := c.Head()
	if err != nil || now == c.head {
		return cmp.Or(err, c.rejected(failed), errors.New("git commit succeeded but created no commit"))
	}
	c.id = now.Commit // the commit exists even if git was killed in a post-commit hook
	if c.warning = c.verify(context.WithoutCancel(ctx), tree, planned, gitcmd.ExitCode(failed) > 0); c.id == "" {
		return c.warning
	}
	return nil
}

// stage adds the targets to the index, and returns the whole index and the entries to commit.
func (c *commit) stage(ctx context.Context) (all, planned listing, err error) {
	git := c.git.WithConfig("core.safecrlf=false") // allow LF files, even if git expects CRLF
	required := map[string]bool{"": true}
	for _, t := range c.targets {
		if driver := c.converted[t.Path].driver; !required[driver] && !t.Delete {
			required[driver] = true // otherwise git stores plaintext if the filter fails
			git = git.WithConfig("filter." + driver + ".required=true")
		}
	}
	if added := c.paths(c.isNew); len(added) > 0 && c.config.Bool("core.sparsecheckout") {
		args := []string{"add", "--dry-run", "--pathspec-from-file=-", "--pathspec-file-nul"}
		if _, err := git.WithEnv("GIT_LITERAL_PATHSPECS=1").Records(ctx, added, args...); gitcmd.ExitCode(err) == 1 {
			return nil, nil, unsupported(err.Error(), "run git sparse-checkout add on the folder")
		}
	}
	if err = cmp.Or(c.packBlobs(ctx), c.step("stage")); err == nil {
		err = c.updateIndex(ctx, git, c.paths(nil), "--add", "--remove", "--stdin")
	}
	now, errRead := c.readIndex(ctx)
	if err = cmp.Or(err, errRead); err != nil {
		return nil, nil, err
	}
	if edited := c.paths(func(t target) bool { return !c.matches(ctx, now.files[t.Path], t.Change) }); len(edited) > 0 {
		return nil, nil, cmp.Or(ctx.Err(), fmt.Errorf("%w: %s", ErrChanged, listSome(edited)))
	}
	staged, planned := c.entries(now.files)
	maps.DeleteFunc(staged, func(path string, e entry) bool { return now.files[path] == e })
	return now.files.with(staged), planned, c.setIndex(ctx, c.git, staged)
}

// packBlobs stores the files of a large plan in one pack, so that git need not create a file per object. It skips
// filtered files, whose plaintext must not be stored.
func (c *commit) packBlobs(ctx context.Context) error {
	if len(c.targets) < 1000 {
		return nil
	}
	var stream strings.Builder
	for _, t := range c.targets {
		if !t.Delete && !c.converted[t.Path].filtered {
			fmt.Fprintf(&stream, "blob\ndata %d\n%s\n", len(t.Data), t.Data)
		}
	}
	return c.git.WithInput(stream.String()).Run(ctx, "fast-import", "--quiet", "--depth=0")
}

// writeTree applies the changed entries to a copy of the index. It returns a Git that uses this copy, and the ID of the
// resulting tree.
func (r *Repo) writeTree(ctx context.Context, changed listing) (git gitcmd.Git, tree string, err error) {
	scratch := r.scratchPath("index")
	git = r.git.WithEnv("GIT_INDEX_FILE=" + scratch)
	info, errStat := os.Stat(r.indexPath())
	data, err := os.ReadFile(r.indexPath())
	if err = cmp.Or(errStat, err); err == nil { // keep the mtime, which git uses to detect racy edits
		err = cmp.Or(os.WriteFile(scratch, data, 0o600), os.Chtimes(scratch, time.Time{}, info.ModTime()))
	}
	if err = cmp.Or(ignoreMissing(err), r.setIndex(ctx, git, changed)); err == nil {
		tree, err = git.Line(ctx, "write-tree")
	}
	return git, tree, err
}

// rejected wraps a failure of git, a hook or a filter in ErrRejected, or in ErrLocked for a lock conflict.
func (c *commit) rejected(err error) error {
	failed, ok := errors.AsType[*gitcmd.Error](err)
	if !ok || gitcmd.ExitCode(err) < 0 {
		return err
	}
	if strings.Contains(failed.Stderr, ".lock': ") {
		return fmt.Errorf("%w: %w", ErrLocked, err)
	}
	why := strings.TrimSuffix(" ("+strings.Join(c.needsGit, "; ")+")", " ()")
	advised := finding.WithNext(fmt.Errorf("%w%s", ErrRejected, why), "fix the error, or use --no-commit and commit with git")
	return fmt.Errorf("%w:\n%s", advised, failed.Stderr)
}

// verify checks that the new HEAD is the planned tree on top of the old HEAD. It clears c.id if this run's commit is
// not on the branch, and undoes that commit if a hook changed its content. It never undoes another process's commit.
func (c *commit) verify(ctx context.Context, tree string, planned listing, refused bool) error {
	got, err := c.logFields(ctx, c.id, "%T", "%P", "%ct")
	if err != nil || got[0] == tree && got[1] == c.head.Commit {
		return err
	}
	previous, _, _ := strings.Cut(got[1], " ")
	files, errFiles := c.tree(ctx, c.id)
	before, err := c.tree(ctx, previous)
	if err = cmp.Or(errFiles, err); err != nil {
		return err
	}
	wrong := c.committed.with(planned).diff(files)
	lost := c.paths(func(t target) bool { return files[t.Path] != planned[t.Path] })
	switch ours := !refused && got[2] == fmt.Sprint(c.identity.Committer.When.Unix()); {
	case ours && previous == c.head.Commit:
		const format = "%w: a hook modified %s; stop it from changing the commit, or use --no-commit"
		return c.undo(ctx, previous, fmt.Errorf(format, ErrRejected, listSome(wrong.paths())))
	case ours && got[0] == tree && !maps.Equal(before.with(planned), files): // our commit reverted a concurrent one
		return c.undo(ctx, previous, errHeadMoved)
	case !ours && len(lost) == len(planned):
		c.id = ""
		return errHeadMoved
	}
	// A post-commit hook or another process committed too, so update the real index to match HEAD.
	maps.DeleteFunc(wrong, func(path string, _ entry) bool { return refused || c.index.files[path] != c.committed[path] })
	if err := c.setIndex(ctx, c.git, wrong); err != nil {
		return fmt.Errorf("%w (commit %s); run git reset: %w", ErrIndexStale, c.id, err)
	} else if len(lost) > 0 {
		return fmt.Errorf("a hook or another process committed other content to %s; check git log", listSome(lost))
	}
	return nil
}

func (c *commit) undo(ctx context.Context, previous string, cause error) error {
	args := []string{"update-ref", "-m", "kubectl-apl: undo", "HEAD", previous, c.id}
	if previous == "" {
		args = []string{"update-ref", "-d", "HEAD", c.id}
	}
	if err := c.git.Run(ctx, args...); err != nil {
		return errors.Join(cause, fmt.Errorf("cannot undo commit %s: %w", c.id, err))
	}
	c.id = ""
	return cause
}

// logFields returns the value of each git log format placeholder for a commit.
func (r *Repo) logFields(ctx context.Context, commit string, placeholders ...string) ([]string, error) {
	format := "--format=" + strings.Join(placeholders, "%x00")
	values, err := r.git.Records(ctx, nil, "log", "-1", "-z", "--no-show-signature", "--date=raw", format, commit, "--")
	if len(values) != len(placeholders) {
		return nil, cmp.Or(err, errors.New("unexpected output from git log"))
	}
	return values, err
}
