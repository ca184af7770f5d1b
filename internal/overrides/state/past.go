package state

import (
	"context"
	"iter"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Past is what the author of an override saw.
type Past interface {
	// Origin returns the origin of the override that a key has now.
	Origin(ctx context.Context, key values.Path, override any) Origin
}

// Origin is the moment at which an override got its value.
type Origin struct {
	// Managed is the managed value of that moment, or merge.Absent.
	Managed any
	// IsExact is false if the override may be older. Managed is then the oldest value that is known.
	IsExact bool
	// Commit is nil if the override is not committed, or if there is no history.
	Commit *filelog.Commit
	// Older yields the managed values before Managed, newest first. It is nil unless Commit has changed overrides.yaml
	// too. Such a commit can have been made for one of them, and then been rebased or squashed.
	Older iter.Seq[any]
}

// Lookup returns the value at a path, or merge.Absent.
func Lookup(tree map[string]any, path values.Path) any {
	if value, found := values.Lookup(tree, path); found {
		return value
	}
	return merge.Absent{}
}

func same(a, b any) bool {
	if merge.IsAbsent(a) || merge.IsAbsent(b) {
		return merge.IsAbsent(a) && merge.IsAbsent(b)
	}
	return values.Equal(a, b)
}

// Change is the past as far as one change of the files shows it.
type Change struct {
	// ManagedBefore and CustomBefore are the values before the change. Managed is what its author has left.
	ManagedBefore, CustomBefore, Managed map[string]any
}

// Origin implements Past.
func (c Change) Origin(_ context.Context, key values.Path, override any) Origin {
	if same(Lookup(c.CustomBefore, key), override) {
		return Origin{Managed: Lookup(c.ManagedBefore, key)}
	}
	return Origin{Managed: Lookup(c.Managed, key), IsExact: true}
}

// History is the past of one app in git. It is not safe for concurrent use.
type History struct {
	log      *filelog.Log
	id       app.ID
	parser   valuesinput.For
	workTree map[string]any            // the managed values
	parsed   map[string]map[string]any // by version
}

// NewHistory returns the past of an app with the given managed values in the work tree. The log may be nil.
func NewHistory(log *filelog.Log, id app.ID, major helm.Major, managed map[string]any) *History {
	return &History{log: log, id: id, parser: valuesinput.For(major), workTree: managed, parsed: map[string]map[string]any{}}
}

// Origin implements Past.
func (h *History) Origin(ctx context.Context, key values.Path, override any) Origin {
	today := Origin{Managed: Lookup(h.workTree, key)}
	if h.log == nil {
		return today
	}
	if h.log.Head == "" {
		return Origin{Managed: today.Managed, IsExact: true}
	}
	committed, err := h.valueAt(h.log.Head, layout.CustomFile(h.id), key)
	if err != nil {
		return today
	}
	if !same(committed, override) { // If both files are edited, nothing tells which was first.
		managed, err := h.valueAt(h.log.Head, layout.ManagedFile(h.id), key)
		today.IsExact = err == nil && (same(managed, today.Managed) || merge.IsAbsent(committed))
		return today
	}
	commit, err := h.written(ctx, h.log.Head, key, override)
	if err != nil {
		return today
	}
	managed, err := h.valueAt(commit.ID, layout.ManagedFile(h.id), key)
	if err != nil {
		today.Commit = &commit
		return today
	}
	origin := Origin{Managed: managed, IsExact: !commit.IsCut, Commit: &commit}
	if choices, err := h.log.LastChange(ctx, commit.ID, platform.OverridesFile(h.id)); err == nil && choices.ID == commit.ID {
		origin.Older = h.olderManaged(ctx, commit.ID, key)
	}
	return origin
}

// maxOlder limits the versions of the managed file that a branch is taken to have missed.
const maxOlder = 50

func (h *History) olderManaged(ctx context.Context, from string, key values.Path) iter.Seq[any] {
	file := layout.ManagedFile(h.id)
	return func(yield func(any) bool) {
		for at, n := from, 0; n < maxOlder; n++ {
			commit, err := h.log.LastChange(ctx, at, file)
			if err != nil || len(commit.Parents) == 0 {
				return
			}
			at = commit.Parents[0]
			if managed, err := h.valueAt(at, file, key); err == nil && !yield(managed) {
				return
			}
		}
	}
}

// Earlier returns the commit that gave a key the override that the given commit has changed, or nil.
func (h *History) Earlier(ctx context.Context, commit *filelog.Commit, key values.Path) *filelog.Commit {
	if len(commit.Parents) == 0 {
		return nil
	}
	override, err := h.valueAt(commit.Parents[0], layout.CustomFile(h.id), key)
	if err != nil || merge.IsAbsent(override) {
		return nil
	}
	earlier, err := h.written(ctx, commit.Parents[0], key, override)
	if err != nil {
		return nil
	}
	return &earlier
}

// written returns the commit that gave a key the override that it has in another commit. It passes over versions of the
// custom file that cannot be read, so that repairing a typo does not renew every override.
func (h *History) written(ctx context.Context, from string, key values.Path, override any) (written filelog.Commit, err error) {
	file := layout.CustomFile(h.id)
	for from != "" {
		commit, err := h.log.LastChange(ctx, from, file)
		if err != nil {
			return written, err
		}
		if _, err := h.valueAt(commit.ID, file, key); err == nil {
			written = commit
		}
		written.IsCut = commit.IsCut
		from = ""
		for _, parent := range commit.Parents {
			if value, err := h.valueAt(parent, file, key); err != nil || same(value, override) {
				from = parent
				break
			}
		}
	}
	return written, nil
}

func (h *History) valueAt(commit, file string, key values.Path) (any, error) {
	version, err := h.log.Version(commit, file)
	if err != nil {
		return nil, err
	}
	tree, known := h.parsed[version]
	if !known && version != "" {
		text, err := h.log.Read(version)
		if err != nil {
			return nil, err
		}
		doc, err := h.parser.Skim(file, text)
		if err != nil {
			return nil, err
		}
		tree = doc.Values
		h.parsed[version] = tree
	}
	return Lookup(tree, key), nil
}
