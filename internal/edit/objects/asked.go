package objects

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// evaluation is what a command means in one state of a repository, before any search for keys or lines.
type evaluation struct {
	finder  *finder
	targets []Target
	wanted  []wantedObject
	// missed holds what is known to be missed before the search.
	missed []appedit.MissedField
}

// askedBy returns the appedit.Asked of a function that evaluates a command.
func askedBy(evaluate func(context.Context, appedit.Repo) (evaluation, error)) appedit.Asked {
	return func(ctx context.Context, repo appedit.Repo) (map[string]string, error) {
		e, err := evaluate(ctx, repo)
		if err != nil {
			return nil, err
		}
		asked := map[string]string{}
		for _, missed := range e.missed {
			asked[missed.App] = "missed"
		}
		for _, w := range slices.DeleteFunc(e.wanted, wantedObject.standsForApp) {
			name := w.Name() + " in " + w.app.Name
			asked[name] += w.refusal.String()
			for _, change := range w.want.Fields() {
				asked[name] += itempath.String(change.Path) + phrase.JSON(change.After)
			}
		}
		return asked, nil
	}
}
