package appedit

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

// sourceWithAddOns is the Source of a values repo that has add-ons. An add-on is an Application of the administrators, and has no
// managed file. So it is an app like those of any Argo CD repository, and each method leaves it to that Source.
type sourceWithAddOns struct {
	platform platformSource
	// addOns has only the add-ons as its chosen apps. The rest of its index still tells who else reads a file.
	addOns argoSource
}

// NewSourceWithAddOns is like NewPlatformSource, and adds the add-ons of an index of the same repo. It takes over the index.
func NewSourceWithAddOns(files inventory.Repo, index *argoapps.Index) Source {
	return sourceWithAddOns{platform: newPlatformSource(files), addOns: onlyAmong(index, group.Where(index.Apps, (*argoapps.App).IsAddOn))}
}

// onlyAmong returns a source with some apps of an index, which can be none.
func onlyAmong(index *argoapps.Index, apps []*argoapps.App) argoSource {
	return argoSource{index: index, chosen: append([]*argoapps.App{}, apps...)}
}

// of returns the source of an app, given its App.Argo.
func (s sourceWithAddOns) of(argo *argoapps.App) Source {
	if argo != nil {
		return s.addOns
	}
	return s.platform
}

// ofApp is like of, and also takes an add-on that an undo brings back. Such an app has neither an Argo nor layers.
func (s sourceWithAddOns) ofApp(a App) Source {
	if a.Layers == nil {
		return s.addOns
	}
	return s.of(a.Argo)
}

// Load implements Source.
func (s sourceWithAddOns) Load(ctx context.Context, r Repo, ref Ref) (App, error) {
	return s.of(ref.argo).Load(ctx, r, ref)
}

// Export implements Source.
func (s sourceWithAddOns) Export(ctx context.Context, r Repo, a App, ids []manifest.ID) ([]output.App, error) {
	return s.of(a.Argo).Export(ctx, r, a, ids)
}

// Past implements Source.
func (s sourceWithAddOns) Past(ctx context.Context, r Repo, a App, hide func(string) string) func(*origin.Report) ValuePast {
	return s.of(a.Argo).Past(ctx, r, a, hide)
}

func (s sourceWithAddOns) searchKeys(ctx context.Context, r Repo, query ideschema.Query) (*ideschema.KeyList, error) {
	ofPlatform, ofAddOns := query, query
	ofAddOns.Names = group.Where(query.Names, s.fitsAddOn)
	ofAddOns.Apps = group.Where(query.Apps, s.fitsAddOn)
	ofPlatform.Apps = slices.DeleteFunc(slices.Clone(query.Apps), s.fitsAddOn)
	searchesAll := len(query.Apps) == 0
	if searchesAll {
		ofAddOns.Names = namesOf(s.addOns.Deployed())
	}
	found := ideschema.NewKeyList(query)
	if searchesAll || len(ofPlatform.Apps) > 0 {
		keys, err := s.platform.searchKeys(ctx, r, ofPlatform)
		if err != nil {
			return nil, err
		}
		found.Join(keys)
	}
	if len(ofAddOns.Names) > 0 && (searchesAll || len(ofAddOns.Apps) > 0) {
		keys, err := s.addOns.searchKeys(ctx, r, ofAddOns)
		if err != nil {
			return nil, err
		}
		found.Join(keys)
	}
	return found, nil
}

func (s sourceWithAddOns) edit(ctx context.Context, r Repo, a App, request EditRequest, files FileEdit, all batch) (*EditResult, error) {
	switch {
	case a.Argo == nil && r.File != "":
		return nil, fmt.Errorf("--file is only for add-ons, and edits of %s always go to values.custom.yaml; omit the flag", a.Name)
	case a.Argo != nil && request.Write.Wait:
		return nil, fmt.Errorf("--wait is for the platform's own apps, and %s is an add-on; follow the sync with argocd app wait", a.Name)
	}
	return s.of(a.Argo).edit(ctx, r, a, request, files, all)
}

func (s sourceWithAddOns) try(ctx context.Context, r Repo, a App, request valuesedit.Request) (App, error) {
	return s.of(a.Argo).try(ctx, r, a, request)
}

// preview takes that of the add-ons if one is edited, since it covers the platform's apps too.
func (s sourceWithAddOns) preview(ctx context.Context, r Repo, edits []*EditResult, hasEarlierCommits bool) (source.Options, preview.Request) {
	ofAddOns := slices.DeleteFunc(slices.Clone(edits), (*EditResult).isOfPlatform)
	if len(ofAddOns) == 0 {
		return s.platform.preview(ctx, r, edits, hasEarlierCommits)
	}
	options, request := s.addOns.preview(ctx, r, ofAddOns, hasEarlierCommits)
	if hasEarlierCommits || len(ofAddOns) < len(edits) { // The index has not searched the platform's charts for Applications.
		request.MayDeclare = nil
	}
	return options, request
}

func (s sourceWithAddOns) isListedAs(a App, entry result.App) bool {
	return s.ofApp(a).isListedAs(a, entry)
}

func (s sourceWithAddOns) uncommitted(a App) []string { return s.ofApp(a).uncommitted(a) }

func (s sourceWithAddOns) uncommittedOfAll(ctx context.Context, tree move.WorkTree) ([]string, error) {
	inEnv, err := s.platform.uncommittedOfAll(ctx, tree)
	if err != nil {
		return nil, err
	}
	read, err := s.addOns.uncommittedOfAll(ctx, tree)
	return group.Once(slices.Concat(inEnv, read)), err
}

func (s sourceWithAddOns) close() { s.addOns.close() }

// isOfPlatform reports whether the edited app is one of App Platform's own.
func (e *EditResult) isOfPlatform() bool { return !e.isOfArgoApp() && !e.isRevert }

// isOfArgoApp reports whether the work tree has the edited app, and that is none of App Platform's own.
func (e *EditResult) isOfArgoApp() bool { return e.before.Argo != nil }

// AreOfPlatform reports whether all edited apps are App Platform's own, which kubectl apl undo knows.
func (e *Edits) AreOfPlatform() bool {
	return len(group.Where(e.Apps, (*EditResult).isOfPlatform)) == len(e.Apps)
}

func (s sourceWithAddOns) previewOptions(r Repo) source.Options { return s.addOns.previewOptions(r) }

func (s sourceWithAddOns) reopen(ctx context.Context, r Repo, sides *source.Repo) (Source, error) {
	index, err := s.addOns.reopenIndex(ctx, r, sides)
	if err != nil {
		return nil, err
	}
	files, err := r.Tree.Repo(ctx)
	if err != nil {
		index.Close()
		return nil, err
	}
	return NewSourceWithAddOns(files, index), nil
}
