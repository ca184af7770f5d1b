package pause

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Repo reads the files of commits.
type Repo interface {
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// FileAt returns an app's Application file at a commit. It returns nil if the file is missing or invalid.
func FileAt(ctx context.Context, repo Repo, commit string, id app.ID) *argocd.Application {
	path := layout.ApplicationFile(id)
	text, found, err := repo.FileAt(ctx, commit, path)
	if err != nil || !found {
		return nil
	}
	object, err := values.DecodeObject(path, text)
	if err != nil {
		return nil
	}
	file, err := argocd.New(object)
	if err != nil {
		return nil
	}
	return file
}

// Needed returns the chart that an app has to wait for if a commit is pushed on top of base, and reports whether it has
// to wait. That is so if the push changes its values, and its file then names another chart than the live Application.
// The chart may have changed in an earlier commit, which the root app has not applied yet.
func Needed(ctx context.Context, repo Repo, base, commit string, live *argocd.Application) (Chart, bool) {
	form, moved := live.InNewForm()
	if !moved {
		return Chart{}, false
	}
	file := FileAt(ctx, repo, commit, form.ID)
	if file == nil {
		return Chart{}, false
	}
	chart := ChartOf(file)
	if chart == (Chart{}) || chart.Matches(ChartOf(live)) {
		return Chart{}, false
	}
	for _, path := range []string{layout.ManagedFile(form.ID), layout.CustomFile(form.ID)} {
		before, _, errBefore := repo.FileAt(ctx, base, path)
		after, _, errAfter := repo.FileAt(ctx, commit, path)
		if errBefore != nil || errAfter != nil || string(before) != string(after) { // What cannot be read may have changed.
			return chart, true
		}
	}
	return Chart{}, false
}
