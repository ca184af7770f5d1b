package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// This file previews an undo. Its files come from a commit, because a revert can add and remove files and whole apps.

// ifReplaced is the condition of an immutable field that an undo sets back, if the API server has refused the undone change too.
const ifReplaced = "only if someone has replaced the object; otherwise the cluster never got the change, and this revert fixes the sync"

// effectOf is like Edits.effect, and also takes an undo.
func (e *Edits) effectOf(ctx context.Context, repo Repo, request EditRequest, base string) (*result.Report, error) {
	if request.Revert == nil {
		return e.effect(ctx, repo, request, base)
	}
	options, known := e.previewOfUndo(ctx, repo, request)
	options.Base = base
	options.MergeBase = base != ""
	sides, err := e.openUndo(ctx, options, request)
	if err != nil {
		return nil, err
	}
	defer sides.Close()
	report, err := e.show(ctx, repo, request, sides, options, known)
	if err != nil {
		return nil, err
	}
	requireSignature(repo, request.Write, report)
	return report, nil
}

// previewOfUndo returns how to open the repository for the preview of an undo, and what to ask of that preview. No edit has
// checked the keys and the values of the reverted files, so the preview does that, as it does for the CI check.
func (e *Edits) previewOfUndo(ctx context.Context, repo Repo, request EditRequest) (source.Options, preview.Request) {
	options, known := repo.preview(ctx, repo, e.Apps, e.hasEarlierCommits)
	known.Manifests = request.Manifests
	known.KeysChecked = request.Revert == nil
	known.SecretChecks = e.Apps[0].After.Checks
	inspect := known.Inspect
	known.Inspect = func(pairs []*graph.Pair) {
		if inspect != nil {
			inspect(pairs)
		}
		for _, edited := range e.reverted() {
			edited.owned = namesAtOrBelow(pairs, edited.App)
		}
	}
	return options, known
}

func (e *Edits) reverted() []*EditResult {
	return group.Where(e.Apps, func(edited *EditResult) bool { return edited.isRevert })
}

// namesAtOrBelow returns the names of an app and of all that it deploys.
func namesAtOrBelow(pairs []*graph.Pair, app string) (names []string) {
	for _, p := range pairs {
		if p.IsAtOrBelow(func(above *graph.Pair) bool { return above.Name() == app }) {
			names = append(names, p.Name())
		}
	}
	return names
}

// openUndo returns a repo whose later side is HEAD with the reverted and the edited files. The earlier side is HEAD, unless the
// options have a base.
func (e *Edits) openUndo(ctx context.Context, options source.Options, request EditRequest) (*source.Repo, error) {
	sides, err := source.OpenEdit(ctx, options, nil, nil)
	if err != nil {
		return nil, err
	}
	later := source.Head
	if request.Revert != nil && request.Revert.Commit != "" {
		later = request.Revert.Commit
	}
	reverted, err := sides.Work.At(ctx, later)
	if err != nil {
		sides.Close()
		return nil, err
	}
	if options.Base == "" {
		head, err := sides.Work.At(ctx, source.Head)
		if err != nil {
			sides.Close()
			return nil, err
		}
		sides.Base.Tree = head.Tree
	}
	texts := map[string][]byte{}
	for _, edited := range e.loaded() {
		for _, f := range group.Where(edited.files.all(), file.differs) {
			texts[f.path] = f.after
		}
	}
	sides.Work.Tree = reverted.Tree.With(texts)
	return sides, nil
}

// allowRepairs gives a condition to each immutable field of an undo that the API server refuses in the other direction too. The
// undone change has then never synced. A larger volume is different: it did sync, and cannot be taken back. allowRepairs reports
// whether every immutable field has a condition.
func (e *Edits) allowRepairs(ctx context.Context, repo Repo, request EditRequest) (bool, error) {
	if len(immutableObjects(e.Effect)) == 0 {
		return false, nil
	}
	options, known := e.previewOfUndo(ctx, repo, request)
	known.Inspect = nil
	options.Base = ""
	if e.hasEarlierCommits { // One of those can be the undo.
		options.Base = e.upstream
		options.MergeBase = true
	}
	sides, err := e.openUndo(ctx, options, request)
	if err != nil {
		return false, err
	}
	defer sides.Close()
	sides.Base.Tree, sides.Work.Tree = sides.Work.Tree, sides.Base.Tree
	undone, err := touchedApps(ctx, sides, known)
	if err != nil {
		return false, err
	}
	return markRepairs(e.Effect, undone), nil
}

// objectOfApp identifies an object in a preview.
type objectOfApp struct {
	app string
	id  manifest.ID
}

// immutableObjects returns the objects on whose immutable fields a sync is certain to fail.
func immutableObjects(report *result.Report) map[objectOfApp]*result.Object {
	objects := map[objectOfApp]*result.Object{}
	for _, a := range report.Apps {
		for i, o := range a.Objects {
			if slices.ContainsFunc(o.Risks, failsOnImmutable) {
				objects[objectOfApp{a.UniqueName(), o.ID}] = &a.Objects[i]
			}
		}
	}
	return objects
}

func failsOnImmutable(r syncrisk.Risk) bool { return r.Kind == syncrisk.Immutable && r.FailsSync() }

// markRepairs is the part of allowRepairs that compares the preview of an undo with that of the undone change.
func markRepairs(undo, undone *result.Report) (areAllRepairs bool) {
	neverSynced := immutableObjects(undone)
	areAllRepairs = true
	for name, o := range immutableObjects(undo) {
		if neverSynced[name] == nil {
			areAllRepairs = false
			continue
		}
		o.Steps, o.Cost = nil, ""
		for i, risk := range o.Risks {
			if failsOnImmutable(risk) {
				o.Risks[i].Condition = ifReplaced
				o.Risks[i].Next = ""
			}
		}
	}
	return areAllRepairs
}

// sharedFiles returns the reverted files through which an effect reaches an app that the edit does not name. It returns all files
// if the effect does not show which ones these are.
func (e *Edits) sharedFiles(effect *result.Report, files []string) []string {
	var named []string
	for _, edited := range e.Apps {
		named = append(append(named, edited.App), edited.owned...)
	}
	isOfOtherApp := func(o result.Object) bool {
		isNamedApplication := o.Kind == argocd.Kind && slices.ContainsFunc(effect.Apps, func(a result.App) bool {
			return slices.Contains(named, a.Name) && isEntryOf(a, o.Name)
		})
		return o.Change != "" && !isNamedApplication && !e.isEditedApplication(o)
	}
	others := group.Where(effect.Apps, func(entry result.App) bool {
		isApp := !entry.IsFile() && entry.Cause != result.CauseGenerator
		isUnknown := isApp && entry.Reason != "" && entry.Reach == result.Reached
		isAffected := isUnknown || entry.StartsToFail() || slices.ContainsFunc(entry.Objects, isOfOtherApp)
		return isAffected && !slices.Contains(named, entry.Name)
	})
	if len(others) == 0 {
		return nil
	}
	isApplication := func(o result.Object) bool { return o.Kind == argocd.Kind }
	leaves := group.Where(others, func(entry result.App) bool { return !slices.ContainsFunc(entry.Objects, isApplication) })
	for _, entries := range [][]result.App{leaves, others} { // An owner also reads the files of the named apps' Applications.
		if shared := filesReadBy(entries, files); len(shared) > 0 {
			return shared
		}
	}
	return files
}

// isEntryOf reports whether an entry of a preview is that of the Application with a metadata.name.
func isEntryOf(entry result.App, name string) bool {
	return entry.Name == name || entry.Application == name
}

// filesReadBy returns those of some files that an entry of a preview reads, or in which it has its Application.
func filesReadBy(entries []result.App, files []string) []string {
	return group.Where(files, func(name string) bool {
		return slices.ContainsFunc(entries, func(entry result.App) bool {
			return entry.File == name || slices.ContainsFunc(entry.Files, func(f result.ChangedFile) bool { return f.File == name })
		})
	})
}
