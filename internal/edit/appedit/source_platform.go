package appedit

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// platformSource is the Source of a values repo. Each app has a managed and a custom file, and the custom file takes every edit.
type platformSource struct {
	files  inventory.Repo
	apps   []app.ID
	byName map[string]app.ID
	// regular holds the result of regularFiles, so that the work tree is listed once for all apps.
	regular *concurrent.Cache[helmversion.Major, inventory.Repo]
	// sides has the files if they are those of a commit. It is nil for the work tree.
	sides *source.Repo
}

// NewPlatformSource returns the Source of a values repo that has the given files.
func NewPlatformSource(files inventory.Repo) Source { return newPlatformSource(files) }

func newPlatformSource(files inventory.Repo) platformSource {
	s := platformSource{files: files, apps: files.Apps(), byName: map[string]app.ID{}, regular: &concurrent.Cache[helmversion.Major, inventory.Repo]{}}
	for _, id := range s.apps {
		s.byName[id.String()] = id
	}
	return s
}

// PlatformFiles returns the files of a values repo, and reports whether this is one. It is for advice about the platform itself.
func (r Repo) PlatformFiles() (inventory.Repo, bool) {
	if s, hasAddOns := r.Source.(sourceWithAddOns); hasAddOns {
		return s.platform.files, true
	}
	s, isPlatform := r.Source.(platformSource)
	return s.files, isPlatform
}

// Export implements Source.
func (s platformSource) Export(ctx context.Context, r Repo, a App, ids []manifest.ID) ([]output.App, error) {
	custom := a.Layers[customLayer]
	files := map[string][]byte{custom.File: custom.Text}
	// The preview compares two sides. Only one render is needed here, so both sides get the same file.
	sides, err := source.OpenEdit(ctx, s.previewOptions(r), files, files)
	if err != nil {
		return nil, err
	}
	defer sides.Close()
	names := []string{a.applicationName()}
	request := preview.Request{
		FetchFor: names, Cluster: a.Cluster, Helm: a.Config.Helm, Detector: a.Detector, Worker: r.Deps.Worker,
		MayDeclare: func(*argocd.Application) bool { return false },
	}
	found, err := preview.FindApps(ctx, sides, request)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	return found.Render(ctx, names, output.Options{Form: output.MaskedObjects, Objects: ids})
}

// Past implements Source. The history masks its secrets by itself.
func (platformSource) Past(ctx context.Context, r Repo, a App, _ func(string) string) func(*origin.Report) ValuePast {
	commits, err := r.readHistory(ctx, a)
	if err != nil && ctx.Err() == nil {
		r.Deps.Warn("cannot show who last changed each value: %v", err)
	}
	return func(listed *origin.Report) (past ValuePast) {
		if commits == nil {
			return past
		}
		blamed := commits.Blame(listed, a.split(), "").Values[0]
		past.Uncommitted = blamed.Uncommitted
		if blamed.LastChange != nil {
			past.LastChange = &blamed.LastChange.Commit
		}
		return past
	}
}

// readHistory reads the commits that have changed an app.
func (r Repo) readHistory(ctx context.Context, a App) (*valuehistory.History, error) {
	clone, err := valuehistory.Open(ctx, r.Tree.Dir)
	if err != nil {
		return nil, err
	}
	return clone.Read(ctx, valuehistory.RequestFor(a.ID, a.Application, r.Helm))
}

func (platformSource) searchKeys(ctx context.Context, r Repo, query ideschema.Query) (*ideschema.KeyList, error) {
	query.Helm = r.Helm
	query.Cluster = r.Cluster
	query.Charts = r.Charts
	return ideschema.Search(ctx, r.Tree, query)
}

func (platformSource) edit(ctx context.Context, r Repo, a App, request EditRequest, _ FileEdit, _ batch) (*EditResult, error) {
	id := a.ID // The edit frees the parsed file, unless something else holds the app.
	edited, err := edit(ctx, a, request, placeInLast)
	return edited, r.explainUncommitted(id, err)
}

func (platformSource) try(ctx context.Context, _ Repo, a App, request valuesedit.Request) (App, error) {
	after, _, err := apply(ctx, a, request)
	return after, err
}

func (s platformSource) preview(_ context.Context, r Repo, edits []*EditResult, hasEarlierCommits bool) (source.Options, preview.Request) {
	// A nested Application of another app cannot read the edited files. So the charts of the other apps are searched for
	// Applications only if the preview covers earlier commits too.
	mayDeclare := func(a *argocd.Application) bool {
		isOfApp := func(edited *EditResult) bool { return edited.before.applicationName() == a.Name() }
		return hasEarlierCommits || slices.ContainsFunc(edits, isOfApp)
	}
	return s.previewOptions(r), preview.Request{
		Cluster: r.Cluster, Helm: r.Helm, Schemas: r.Schemas, Detector: edits[0].before.Detector,
		Server: &apicheck.Server{}, Worker: r.Deps.Worker, History: sync.OnceValue(r.History), MayDeclare: mayDeclare,
	}
}

// previewOptions says where a preview finds the work tree and the charts. The charts are in the cache by now, so it fetches none.
func (platformSource) previewOptions(r Repo) source.Options {
	return source.Options{Dir: r.Tree.Dir, Charts: r.ChartsDir, Cache: r.ChartsCache}
}

func (platformSource) isListedAs(a App, entry result.App) bool {
	return entry.Name == a.Name || entry.Application == a.applicationName()
}

func (platformSource) uncommitted(a App) []string { return []string{a.Layers[customLayer].File} }

func (platformSource) uncommittedOfAll(ctx context.Context, tree move.WorkTree) ([]string, error) {
	return tree.YAMLFiles(ctx, "env")
}

func (platformSource) reopen(ctx context.Context, r Repo, sides *source.Repo) (Source, error) {
	files, err := r.Tree.Repo(ctx)
	if err != nil {
		sides.Close()
		return nil, err
	}
	reopened := newPlatformSource(files)
	reopened.sides = sides
	return reopened, nil
}

func (s platformSource) close() {
	if s.sides != nil {
		s.sides.Close()
	}
}
