package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// refuseOthers refuses an edit without --file if its preview changes an app that was not named. The map keeps an edit out of the
// files that others read, so this is for what the map cannot know, such as a generator that reads a value file.
func (e *Edits) refuseOthers(ctx context.Context, repo Repo, request EditRequest, hasEarlierCommits bool) error {
	first := slices.IndexFunc(e.Apps, func(edited *EditResult) bool { return edited.Changes })
	if _, isPlatform := repo.PlatformFiles(); isPlatform || repo.File != "" || first < 0 {
		return nil
	}
	effect := e.Effect
	if hasEarlierCommits { // Those may change any app.
		request.Write.Push = false
		var err error
		effect, err = e.effect(ctx, repo, request, "")
		if err != nil {
			return err
		}
	}
	others := e.unnamedApps(repo, effect)
	if others == nil {
		return nil
	}
	const few = 8
	edited := e.Apps[first]
	place := argoapps.Place{File: edited.files.editable().path, Apps: append([]string{edited.App}, others...)}
	edited.NoPlace = &NoPlace{Reason: "the edit would also change " + phrase.List(others, few), Places: []argoapps.Place{place}}
	edited.Change.Refused = true
	edited.Changes = false
	return nil
}

// unnamedApps returns the apps whose objects change, apart from the named ones, those that these own, and the owners that only
// pass on an edited Application.
func (e *Edits) unnamedApps(repo Repo, effect *result.Report) (others []string) {
	var named []string
	for _, edited := range e.Apps {
		named = append(named, edited.owned...)
	}
	if repo.IsNarrowed {
		for _, ref := range repo.Deployed() {
			named = append(named, ref.Application)
		}
	}
	isChanged := func(o result.Object) bool { return o.Change != "" && !e.isEditedApplication(o) }
	for _, entry := range effect.Apps {
		if !slices.Contains(named, entry.Name) && slices.ContainsFunc(entry.Objects, isChanged) {
			others = append(others, entry.Name)
		}
	}
	return others
}
