package gitrepo

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Sentinel errors, for use with errors.Is. The errors that wrap them add the location and the next step.
var (
	// ErrNotRepository means that the folder is not in a git repository.
	ErrNotRepository = errors.New("not a git repository")
	// ErrBare means that the folder is in a bare repository or in a .git folder.
	ErrBare = errors.New("not in a work tree")
	// ErrUnsupported means that the repository uses a feature that this package does not support.
	ErrUnsupported = errors.New("not supported")
	// ErrUnsafePath means that a path is malformed, is outside the work tree, belongs to git, or has a symbolic link.
	ErrUnsafePath = errors.New("unsafe path")
	// ErrLocked means that another process holds a lock in the repository and did not release it in time.
	ErrLocked = errors.New("the repo is locked")
	// ErrDirty means that a write would overwrite uncommitted changes.
	ErrDirty = errors.New("uncommitted changes")
	// ErrChanged means that a file, HEAD or the branch was modified concurrently.
	ErrChanged = errors.New("modified concurrently")
	// ErrNothingToCommit means that HEAD already contains all changes.
	ErrNothingToCommit = errors.New("nothing to commit")
	// ErrNoIdentity means that no author or committer is configured.
	ErrNoIdentity = errors.New("no identity")
	// ErrDetachedHead means that HEAD is not on a branch, so a commit could be lost.
	ErrDetachedHead = errors.New("detached HEAD")
	// ErrInProgress means that a merge, rebase or similar operation is unfinished.
	ErrInProgress = errors.New("operation in progress")
	// ErrUnmerged means that the index has merge conflicts.
	ErrUnmerged = errors.New("unmerged paths")
	// ErrIgnored means that git ignores an untracked path.
	ErrIgnored = errors.New("ignored path")
	// ErrConverted means that git would alter the file on commit, because of a filter, an encoding or line endings.
	ErrConverted = errors.New("converted path")
	// ErrNotAFile means that a path collides with a folder, submodule, link or other file in HEAD or the index.
	ErrNotAFile = errors.New("not a file")
	// ErrHooks means that hooks must run, which requires the git binary.
	ErrHooks = errors.New("hooks are installed")
	// ErrSigning means that commits must be signed, which requires the git binary.
	ErrSigning = errors.New("commits must be signed")
	// ErrFilterMissing means that a file's filter is not set up, so git would commit plaintext. It wraps ErrConverted.
	ErrFilterMissing = fmt.Errorf("%w: its filter is not set up", ErrConverted)
	// ErrNotTrusted means that git rejects the repository because another user owns it.
	ErrNotTrusted = errors.New("another user's repository")
	// ErrRejected means that git commit failed, for example because of a hook or a signing error.
	ErrRejected = errors.New("git commit failed")
	// ErrNoUpstream means that the branch has no upstream, or that git push would not push to it.
	ErrNoUpstream = errors.New("no upstream")
	// ErrNotPushed means that the push failed. The commit remains in the local repository.
	ErrNotPushed = errors.New("not pushed")
	// ErrIndexStale means that the commit was made, but the index could not be updated.
	ErrIndexStale = errors.New("committed, but the index is not up to date")
)

// Next steps that several error messages share.
const (
	useGit      = "put git on the PATH, or use --no-commit and commit with git"
	useWorkTree = "use a clone that has a work tree"
	trustRepo   = "run this as that user, or run git config --global --add safe.directory "
)

// Refusal is one reason why changes cannot be written or committed.
type Refusal struct {
	Err  error          // one of the sentinel errors
	Path string         // the affected path, or "" for the whole repository
	Why  string         // the cause, with the location of any rule or setting involved
	Next finding.Advice // the next step to take
}

// String returns the path, the cause and the next step on one line.
func (f Refusal) String() string {
	var b strings.Builder
	if f.Path != "" {
		fmt.Fprintf(&b, "%s: ", f.Path)
	}
	b.WriteString(f.Why)
	if f.Next != "" {
		fmt.Fprintf(&b, "; %s", f.Next)
	}
	return b.String()
}

// RefusedError lists all refusals: first those for the whole repository, then those for single paths.
type RefusedError struct{ Refusals []Refusal }

const shownRefusals = 10

// Error returns a line for each refusal, up to ten of them.
func (e *RefusedError) Error() string {
	var lines []string
	for i, refusal := range e.Refusals {
		if i == shownRefusals {
			lines = append(lines, fmt.Sprintf("and %d more", len(e.Refusals)-i))
			break
		}
		lines = append(lines, refusal.String())
	}
	return strings.Join(lines, "\n")
}

// NextStep returns the step of the first refusal, for finding.Split.
func (e *RefusedError) NextStep() finding.Advice { return e.Refusals[0].Next }

// Unwrap returns the sentinel error of each refusal, for errors.Is.
func (e *RefusedError) Unwrap() []error {
	all := make([]error, 0, len(e.Refusals))
	for _, refusal := range e.Refusals {
		all = append(all, refusal.Err)
	}
	return all
}

// refused wraps the refusals in a *RefusedError. It returns nil if there are none.
func refused(refusals []Refusal) error {
	if len(refusals) == 0 {
		return nil
	}
	return &RefusedError{Refusals: refusals}
}

func unsupported(feature, next string) error {
	return fmt.Errorf("%w: %s; %s", ErrUnsupported, feature, next)
}

func listSome(paths []string) string {
	return strings.Join(paths[:min(len(paths), shownRefusals)], ", ")
}

func ignoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
