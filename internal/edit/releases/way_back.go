package releases

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// wayBack finds the release before the last: the newest version that gives a container of HEAD another image.
type wayBack struct {
	// head has no containers if it does not render, or once the search has ended.
	head promotion.App
	// commit is that of the version, or "". entry is the index of the entry that has made the version.
	commit string
	entry  int
}

func newWayBack(ctx context.Context, head *version) *wayBack {
	containers, _ := head.containers(ctx) // The first entry reports the error.
	return &wayBack{head: promotion.App{Name: head.app.Name(), Containers: containers}}
}

// look takes the next older version, which can be nil, and the index that its entry will have.
func (w *wayBack) look(ctx context.Context, v *version, entry int) {
	if w.head.Containers == nil {
		return
	}
	containers, err := v.containers(ctx) // A version on which Argo CD fails was never deployed, and has no containers.
	if graph.IsSkipped(err) {            // Its images are unknown, and may be the ones to go back to.
		w.head.Containers = nil
		return
	}
	pairs := promotion.PairsWithPast(w.head, promotion.App{Name: w.head.Name, Containers: containers})
	differing := group.Where(pairs, func(pair promotion.Pair) bool { return pair.Partners != nil && pair.Differs() })
	if len(differing) == 0 {
		return
	}
	w.head.Containers = nil
	if !slices.ContainsFunc(differing, func(pair promotion.Pair) bool { return pair.Uncertainty != "" || pair.NeedsDigest() }) {
		w.commit, w.entry = v.commit, entry
	}
}

// command returns History.GoBack. It names the commit of an entry if the history lists that, since the user has just seen it.
func (w *wayBack) command(h *History) finding.Advice {
	if w.commit == "" {
		return ""
	}
	commit := w.commit
	if w.entry < len(h.Entries) {
		commit = h.Entries[w.entry].ID
	}
	return finding.Command("kubectl apl set image", "--from", fmt.Sprintf("%s@%.10s", h.App, commit), "--app", h.App, "--write")
}
