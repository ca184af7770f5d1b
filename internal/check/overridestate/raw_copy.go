package overridestate

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// IsOutdatedCopy reports whether an override is the copy that migrate made of a raw value which the console has changed or
// removed since. settings reads today's files of the console.
//
// An override counts as that copy if it was a raw value when the custom file was created, and nobody has changed it. A later
// commit proves nothing: the console writes before the operator does, so that commit can have a new raw value and an old copy.
func (h *History) IsOutdatedCopy(ctx context.Context, override values.Leaf, settings func(file string) ([]byte, bool, error)) bool {
	origin := h.Origin(ctx, override.Path, override.Value)
	if origin.Commit == nil || !h.createsCustomFile(*origin.Commit) {
		return false
	}
	earlierSettings := func(file string) ([]byte, bool, error) { return readAt(h.log, origin.Commit.ID, file) }
	return len(rawvalues.Outdated(h.id, []values.Leaf{override}, earlierSettings, settings)) > 0
}

// createsCustomFile reports whether no parent of a commit has the custom file. The oldest commit of a shallow clone counts.
func (h *History) createsCustomFile(commit filelog.Commit) bool {
	for _, parent := range commit.Parents {
		version, err := h.log.Version(parent, layout.CustomFile(h.id))
		if err != nil || version != "" {
			return false
		}
	}
	return true
}
