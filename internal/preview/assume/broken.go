package assume

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// BrokenGuessError means that nothing has shown the effect of a changed file, because the app that is assumed for it does not render.
type BrokenGuessError struct {
	// Guess is the folder or the file that preview.ignore has to name, if nothing deploys it.
	Guess string
	cause error
}

func (e BrokenGuessError) Error() string { return e.cause.Error() }
func (e BrokenGuessError) Unwrap() error { return e.cause }

// addMissingLayers records a failure for each changed value file that no app reads, and that an assumed chart probably lacks: the
// chart does not render, and its templates read every key at the top of the file. An example is a file of versions for all releases.
func (m *Map) addMissingLayers(names []string, covered coverage, failed map[string]error) {
	for _, name := range names {
		if failed[name] != nil || !m.IsUnowned(name, covered.Ledger) || !m.isUnreadValueFile(name) || m.guessFor(name) != nil {
			continue
		}
		readers := group.Where(m.guesses, func(g *guess) bool {
			return g.pairs != nil && (m.readsAll(g, m.topKeysOf(name)) || m.readsAll(g, topKeys(m.Base.Tree, name)))
		})
		m.try(readers)
		if i := slices.IndexFunc(readers, func(g *guess) bool { return g.failed != nil && g.failsInWorkTree }); i >= 0 {
			failed[name] = BrokenGuessError{Guess: name, cause: fmt.Errorf("%s needs the keys in this file to render", readers[i].what)}
		}
	}
}

// readsAll reports whether there are keys, and the chart of a guess names each of them at the top of its values.
func (m *Map) readsAll(g *guess, keys []string) bool {
	isUnread := func(key string) bool {
		return !slices.ContainsFunc(g.after.Inputs, func(in *graph.Input) bool { return m.Loader.Mentions(in.Source, ".Values."+key) })
	}
	return len(keys) > 0 && !slices.ContainsFunc(keys, isUnread)
}
