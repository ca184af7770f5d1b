package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// refuseOthers refuses an edit without --file if its preview changes an app that was not named, or can affect one. The map keeps
// an edit out of the files that others read, so this is for what the map cannot know, such as a generator that reads a value file.
func (e *Edits) refuseOthers(ctx context.Context, repo Repo, request EditRequest, hasEarlierCommits bool) error {
	revert := request.Revert
	onlyReverts := revert != nil && !revert.needsEdits
	first := slices.IndexFunc(e.Apps, func(edited *EditResult) bool {
		return edited.Changes && !edited.isOfPlatform() && edited.isRevert == onlyReverts
	})
	mayChangeOthers := repo.File != "" || (onlyReverts && !revert.KeepsOthers)
	if mayChangeOthers || first < 0 {
		return nil
	}
	effect := e.Effect
	if hasEarlierCommits { // Those may change any app.
		request.Write.Push = false
		var err error
		effect, err = e.effectOf(ctx, repo, request, "")
		if err != nil {
			return err
		}
	}
	if onlyReverts {
		e.SharedFiles = e.sharedFiles(effect, revert.Files)
		e.Apps[first].Change.Refused = len(e.SharedFiles) > 0
		return nil
	}
	others := e.unnamedApps(repo, effect)
	if len(others) == 0 {
		return nil
	}
	edited := e.Apps[first]
	place := argoapps.Place{File: edited.files.editable().path, Apps: append([]string{edited.App}, namesOfEntries(others)...)}
	edited.NoPlace = &NoPlace{Reason: describeOthers(others), Places: []argoapps.Place{place}, nameable: []argoapps.Place{place}}
	edited.Change.Refused = true
	edited.Changes = false
	return nil
}

// unnamedApps returns the apps whose objects change, and those that the edit can affect although they were not compared. It leaves
// out the named apps, those that these own, and the owners that only pass on an edited Application.
func (e *Edits) unnamedApps(repo Repo, effect *result.Report) []result.App {
	var named []string
	for _, edited := range e.Apps {
		named = append(named, edited.App)
		named = append(named, edited.owned...)
	}
	if repo.IsNarrowed {
		for _, ref := range repo.Deployed() {
			named = append(named, ref.Application)
		}
	}
	isChanged := func(o result.Object) bool { return o.Change != "" && !e.isEditedApplication(o) }
	return group.Where(effect.Apps, func(entry result.App) bool {
		isAffected := slices.ContainsFunc(entry.Objects, isChanged) || e.mayAffect(entry)
		return isAffected && !slices.Contains(named, entry.Name)
	})
}

// mayAffect reports whether an entry of the preview was not compared, and may read an edited file. A set whose generator cannot run
// here counts only if its template fits that file. Otherwise a set with the path "." would stop every edit of the repository.
func (e *Edits) mayAffect(entry result.App) bool {
	isNotCompared := entry.Reason != "" && entry.Result != result.Failed
	if !isNotCompared || entry.Reach != result.Reached || entry.IsFile() {
		return false
	}
	var fitting []string
	for _, edited := range group.Where(e.Apps, (*EditResult).isOfArgoApp) {
		if slices.Contains(edited.before.Argo.OwnerNames(), entry.Name) {
			return false
		}
		for _, file := range pathsOf(edited.files.owned) {
			fitting = append(fitting, edited.before.Argo.SetsThatFit(file)...)
		}
	}
	return entry.Cause != result.CauseGenerator || slices.Contains(fitting, entry.Name)
}

func namesOfEntries(entries []result.App) (names []string) {
	for _, entry := range entries {
		names = append(names, entry.Name)
	}
	return names
}

// describeOthers says which of the unnamedApps an edit changes. If that is not known of any, it says why.
func describeOthers(others []result.App) string {
	const few = 8
	if changed := group.Where(others, func(entry result.App) bool { return len(entry.Objects) > 0 }); len(changed) > 0 {
		return "the edit would also change " + phrase.List(namesOfEntries(changed), few)
	}
	return "the edit can also change " + phrase.List(namesOfEntries(others), few) + ": " + others[0].Reason
}
