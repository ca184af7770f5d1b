package move

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/removals"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// failureAge is how long the controller waits before it tries again to render an app for its removals.
const failureAge = time.Minute

// RemovalsRequest is the input of FindRemovals.
type RemovalsRequest struct {
	Apps   []app.ID
	Commit string
	Helm   helmversion.Major
}

// FindRemovals returns what the overrides in a commit remove from the objects of some apps, by the names of their
// Applications. It is for the controller, so its time is limited. It warns of each app whose removals it cannot find.
func FindRemovals(ctx context.Context, deps Deps, request RemovalsRequest) (map[string]livefields.Removals, error) {
	r, err := deps.open(ctx, Write{})
	if err != nil {
		return nil, err
	}
	review := &reviewer{run: r, helm: request.Helm, controller: true}
	return review.findRemovals(ctx, request.Apps, request.Commit), ctx.Err()
}

// findRemovals implements FindRemovals. It leaves out the apps without a removal.
func (r *reviewer) findRemovals(ctx context.Context, ids []app.ID, commit string) map[string]livefields.Removals {
	found := map[string]livefields.Removals{}
	for _, id := range ids {
		ofApp, err := r.removalsOf(ctx, id, commit)
		switch {
		case ctx.Err() != nil:
			return found
		case err != nil:
			r.Warn("%s: %v", id, err)
		case len(ofApp.Objects) > 0:
			found[id.Name()] = ofApp
		}
	}
	return found
}

// removalsOf returns what the overrides in a commit remove from the objects of an app. If the app cannot be rendered, that is
// an error only if its values have lost a key or an item.
func (r *reviewer) removalsOf(ctx context.Context, id app.ID, commit string) (livefields.Removals, error) {
	read := func(path string) ([]byte, bool, error) { return r.repo.FileAt(ctx, commit, path) }
	files := r.readApp(id, read, nil)
	merged := values.Merge(files.managed.Values, files.custom.Values)
	if files.application == nil || values.Equal(merged, valuefile.Computed(files.managed)) {
		return livefields.Removals{}, nil
	}
	key := sha256.Sum256([]byte(phrase.JSON([]any{"removals", r.config.Helm, files.managed.Text(), files.custom.Text(), files.application.Object()["spec"]})))
	known, isRecent := r.Verdicts.get(key, r.Now())
	if isRecent && known.failure != nil {
		isRecent = r.Now().Sub(known.made) < failureAge
	}
	if !isRecent {
		known = &verdict{}
		known.removals, known.failure = r.renderRemovals(ctx, id, read)
		if ctx.Err() != nil {
			return livefields.Removals{}, ctx.Err()
		}
		r.Verdicts.put(key, known, r.Now())
	}
	if known.failure != nil && removals.InValues(files.managed, merged) {
		return livefields.Removals{}, r.notRendered(known.failure)
	}
	return known.removals, nil
}

// notRendered returns the error for an app whose removals are not known.
func (r *reviewer) notRendered(cause error) error {
	err := fmt.Errorf("its removed keys may still be in the cluster: %w", cause)
	if errors.Is(cause, chart.ErrOffline) && !r.controller {
		return finding.Errorf("%w; %s", err, NextForChart(cause))
	}
	return err
}

// renderRemovals renders an app that has an Application file. Its error does not quote the templates' messages, which can
// hold values.
func (r *reviewer) renderRemovals(ctx context.Context, id app.ID, read readFile) (livefields.Removals, error) {
	source := live.ChartSource(r.readApp(id, read, nil).source)
	if r.cache == nil {
		if err := r.prepare(ctx, source); err != nil {
			return livefields.Removals{}, err
		}
	}
	loaded, err := r.Chart(ctx, source)
	if err != nil {
		return livefields.Removals{}, err
	}
	ctx, stop := r.within(ctx, &r.judging)
	defer stop()
	files := r.readApp(id, read, nil) // Helm 4 reads more of a file, and prepare has resolved the version.
	found, err := removals.Of(ctx, r.state(change{id: id}, files, loaded).Input, files.managed)
	if err != nil {
		return found, errors.New("its chart does not render both with and without the overrides")
	}
	return found, nil
}
