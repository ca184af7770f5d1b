package overridestate

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Past is what the author of an override saw.
type Past interface {
	// Origin returns the origin of the override that a key has now.
	Origin(ctx context.Context, key values.Path, override any) Origin
}

// Origin is the moment at which an override got its value.
type Origin struct {
	// Managed is the managed value of that moment, or treediff.Absent.
	Managed any
	// IsExact is false if the override may be older. Managed is then the oldest value that is known.
	IsExact bool
	// Commit is nil if the override is not committed, or if there is no history.
	Commit *filelog.Commit
	// IsWithChoices is true if Commit has changed overrides.yaml too. It can then be a squash, or a merge.
	IsWithChoices bool
	// Older yields the versions before that moment, and Newer those since, each newest first. Both may be nil.
	Older, Newer iter.Seq[Version]
}

// Version is a key after a commit that has changed one of the value files. Each value can be treediff.Absent.
type Version struct {
	Managed, Override any
	// IsWithChoices is true if the commit has changed the override and overrides.yaml.
	IsWithChoices bool
	// IsCut is true if a shallow clone ends at the commit.
	IsCut bool
	// Written is the date of the commit's author, which a rebase keeps. Committed is the committer's date.
	Written, Committed time.Time
}

// same compares two values, each of which can be treediff.Absent.
func same(a, b any) bool {
	if treediff.IsAbsent(a) || treediff.IsAbsent(b) {
		return treediff.IsAbsent(a) && treediff.IsAbsent(b)
	}
	return values.Equal(a, b)
}

// Change is the past as far as one change of the files shows it.
type Change struct {
	// ManagedBefore and CustomBefore are the values before the change. Managed is what its author has left.
	ManagedBefore, CustomBefore, Managed map[string]any
	// History tells more about the overrides that the change writes. It may be nil.
	History func() Past
}

// Origin implements Past. If the change leaves the override as it was, its age is unknown, so the origin is not exact.
// Otherwise the change itself is the origin, unless c.History knows the exact origin of a list or a multi-line text.
func (c Change) Origin(ctx context.Context, key values.Path, override any) Origin {
	before := Version{Managed: values.At(c.ManagedBefore, key), Override: values.At(c.CustomBefore, key)}
	if same(before.Override, override) {
		return Origin{Managed: before.Managed}
	}
	if c.History != nil && IsMergeable(override) {
		if origin := c.History().Origin(ctx, key, override); origin.IsExact {
			return origin
		}
	}
	return Origin{Managed: values.At(c.Managed, key), IsExact: true, Older: slices.Values([]Version{before})}
}

// History is the past of one app in git. It is not safe for concurrent use.
type History struct {
	log      *filelog.Log
	head     string // the commit that the work tree stands on, or "" for the head of the log
	id       app.ID
	parser   valuesinput.For
	workTree map[string]any            // the managed values
	parsed   map[string]map[string]any // by version
}

// NewHistory returns the past of an app with the given managed values in the work tree. The log may be nil.
func NewHistory(log *filelog.Log, id app.ID, major helmversion.Major, managed map[string]any) *History {
	return &History{log: log, id: id, parser: valuesinput.For(major), workTree: managed, parsed: map[string]map[string]any{}}
}

// Origin implements Past. It finds the commit that wrote the override, and returns the managed value at that commit.
// If the override is not committed, or the history cannot be read, it returns the managed value of the work tree.
func (h *History) Origin(ctx context.Context, key values.Path, override any) Origin {
	today := Origin{Managed: values.At(h.workTree, key)}
	if h.log == nil {
		return today
	}
	head := cmp.Or(h.head, h.log.Head)
	if head == "" {
		return Origin{Managed: today.Managed, IsExact: true}
	}
	committed, err := h.valueAt(head, layout.CustomFile(h.id), key)
	if err != nil {
		return today
	}
	if !same(committed, override) { // The override is not committed yet.
		managed, err := h.valueAt(head, layout.ManagedFile(h.id), key)
		// If the managed value is edited too, nothing tells which edit was first. A new override counts as the later one.
		isOrderKnown := same(managed, today.Managed) || treediff.IsAbsent(committed)
		today.IsExact = err == nil && isOrderKnown
		today.Older = h.versions(ctx, head, key)
		return today
	}
	commit, err := h.written(ctx, head, key, override)
	if err != nil {
		return today
	}
	managed, err := h.valueAt(commit.ID, layout.ManagedFile(h.id), key)
	if err != nil {
		today.Commit = &commit
		return today
	}
	mayBeOlder := commit.IsCut // A shallow clone ends at this commit.
	origin := Origin{Managed: managed, IsExact: !mayBeOlder, Commit: &commit, Newer: h.versionsWith(ctx, head, key, override)}
	if len(commit.Parents) > 0 {
		origin.IsWithChoices = h.changesChoices(commit)
		origin.Older = h.versions(ctx, commit.Parents[0], key)
	}
	return origin
}

// isUncommitted reports whether the last commit is known to have other custom values than the given ones.
func (h *History) isUncommitted(custom map[string]any) bool {
	if h.log == nil || h.log.Head == "" {
		return false
	}
	committed, err := h.valueAt(h.log.Head, layout.CustomFile(h.id), nil)
	return err == nil && !same(committed, custom)
}

// changesChoices reports whether a commit, which must have a parent, changes overrides.yaml.
func (h *History) changesChoices(commit filelog.Commit) bool {
	return !h.log.SameAt(commit.ID, commit.Parents[0], settings.OverridesFile(h.id))
}

// maxVersions limits the commits of the value files in which an earlier value of the platform is looked for.
const maxVersions = 50

// versions yields the versions of key, newest first, starting at the given commit. It visits at most maxVersions commits,
// and skips the versions that cannot be read.
func (h *History) versions(ctx context.Context, from string, key values.Path) iter.Seq[Version] {
	return func(yield func(Version) bool) {
		for at, n := from, 0; at != "" && n < maxVersions; n++ {
			commit, err := h.log.LastChangeBelow(ctx, at, layout.ManagedFile(h.id), layout.CustomFile(h.id))
			if err != nil || commit.ID == "" {
				return
			}
			var version *Version
			version, at = h.version(ctx, commit, key)
			if version != nil && !yield(*version) {
				return
			}
		}
	}
}

// versionsWith is like versions, but stops at the first version in which key has another override.
func (h *History) versionsWith(ctx context.Context, from string, key values.Path, override any) iter.Seq[Version] {
	return func(yield func(Version) bool) {
		for version := range h.versions(ctx, from, key) {
			if !same(version.Override, override) || !yield(version) {
				return
			}
		}
	}
}

// version returns the managed value and the override of key at the given commit, or nil if a file cannot be read.
// It also returns the earlier commit to visit next, or "" at the end of the history.
func (h *History) version(ctx context.Context, commit filelog.Commit, key values.Path) (version *Version, earlier string) {
	if len(commit.Parents) > 0 {
		earlier = commit.Parents[0]
	}
	managed, errManaged := h.valueAt(commit.ID, layout.ManagedFile(h.id), key)
	override, errOverride := h.valueAt(commit.ID, layout.CustomFile(h.id), key)
	if errManaged != nil || errOverride != nil {
		return nil, earlier
	}
	version = &Version{Managed: managed, Override: override, IsCut: commit.IsCut, Written: commit.Date, Committed: commit.Committed}
	if earlier == "" {
		return version, ""
	}
	before, err := h.valueAt(earlier, layout.CustomFile(h.id), key)
	if err != nil || same(before, override) {
		return version, earlier
	}
	// This commit has changed the override. Note whether it has changed overrides.yaml too.
	version.IsWithChoices = h.changesChoices(commit)
	source, err := h.written(ctx, commit.ID, key, override)
	isFromOtherBranch := err == nil && source.ID != commit.ID
	if isFromOtherBranch && !treediff.IsAbsent(override) {
		earlier = source.ID // A merge took the override from another branch, so continue on that branch.
	}
	return version, earlier
}

// Earlier returns the commit that wrote the override that key had just before commit. It returns nil if key had no override
// then, or if the history cannot be read.
func (h *History) Earlier(ctx context.Context, commit *filelog.Commit, key values.Path) *filelog.Commit {
	if len(commit.Parents) == 0 {
		return nil
	}
	override, err := h.valueAt(commit.Parents[0], layout.CustomFile(h.id), key)
	if err != nil || treediff.IsAbsent(override) {
		return nil
	}
	earlier, err := h.written(ctx, commit.Parents[0], key, override)
	if err != nil {
		return nil
	}
	return &earlier
}

// Removal returns the commit that added the removal of a key to overrides.yaml, or nil.
func (h *History) Removal(ctx context.Context, key values.Path) (added *filelog.Commit) {
	file := settings.OverridesFile(h.id)
	if h.log == nil {
		return nil
	}
	for from := h.log.Head; from != ""; {
		commit, err := h.log.LastChange(ctx, from, file)
		if err != nil {
			return nil
		}
		removals, _ := h.valueAt(commit.ID, file, values.Path{}.Key("remove")) // A file that cannot be read removes nothing.
		removedKeys, _ := removals.([]any)
		if !slices.Contains(removedKeys, any(key.String())) { // The next newer commit has added the removal.
			return added
		}
		added = &commit
		from = ""
		if len(commit.Parents) > 0 {
			from = commit.Parents[0]
		}
	}
	return added
}

// written returns the commit that set key to the given override. It searches backwards from the given commit.
// Unreadable versions of the custom file are skipped, so that repairing a typo does not renew every override.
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
		written.IsCut = commit.IsCut // True if a shallow clone ends here, so that the override may be older.
		from = ""
		// Continue at a parent that already has the override, or whose file is unreadable. Stop if there is none.
		for _, parent := range commit.Parents {
			if value, err := h.valueAt(parent, file, key); err != nil || same(value, override) {
				from = parent
				break
			}
		}
	}
	return written, nil
}

// valueAt returns the value of a key in a file of a commit, or treediff.Absent. It parses each version of a file once.
func (h *History) valueAt(commit, file string, key values.Path) (any, error) {
	version, err := h.log.Version(commit, file)
	if err != nil {
		return nil, err
	}
	parsed, known := h.parsed[version]
	if !known && version != "" {
		text, err := h.log.Read(version)
		if err != nil {
			return nil, err
		}
		doc, err := h.parser.Parse(file, text)
		if err != nil {
			return nil, err
		}
		parsed = doc.Values
		h.parsed[version] = parsed
	}
	return values.At(parsed, key), nil
}
