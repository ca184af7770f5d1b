package objects

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// This file keeps a promotion from giving a tag to the wrong container. One key, or one entry of images, often sets several.

// changeOnlyImages is like changeObjects, but refuses the edit of an app if a container of the wanted objects gets an unwanted image.
func changeOnlyImages(ctx context.Context, repo appedit.Repo, wanted []wantedObject, request changeRequest) (*appedit.Edits, error) {
	apps, err := searchApps(ctx, wanted)
	if err != nil {
		return nil, err
	}
	edits, err := changeApps(ctx, repo, apps, request)
	isOutdated := false
	if err == nil && len(edits.Apps) == 0 && len(edits.Objects.Changed) > 0 {
		// The report is going to advise --keep-going for the other objects, so try whether that would change them.
		trial := request
		trial.keepGoing = true
		_, _ = changeApps(ctx, repo, apps, trial) // The loop below finds the cause of a failed proof.
		isOutdated = true
	}
	for _, a := range apps { // This comes before the error, since the proof fails if one entry was given two tags.
		if unwanted := a.unwantedImages(wanted); unwanted != nil {
			const format = "this container and %s need different tags, but get their image from one setting; give each container its own setting first"
			a.giveUp(fmt.Sprintf(format, phrase.List(unwanted, maxChoices)))
			isOutdated = true
		}
		if key := a.keyBesideVersions(); key != "" {
			a.giveUp("the chart also builds the tag from " + key + ", which is not a version and may be used by other fields; " + typeImage)
			isOutdated = true
		}
	}
	if isOutdated {
		return changeApps(ctx, repo, apps, request)
	}
	return edits, err
}

// unwantedImages returns the containers of the wanted objects that have neither their old nor their wanted image after the app's edit.
// For a promotion, it also returns the containers of other workloads that get an image which their source does not run.
func (a *appChange) unwantedImages(wanted []wantedObject) (names []string) {
	edited := &renderedApp{}
	edited.output.Texts = a.edited
	if a.built != nil {
		edited.output.Texts = a.built
	}
	containers := edited.containers()
	var mayHave []promotion.Container
	isWanted := map[manifest.ID]bool{}
	for _, w := range wanted {
		if w.app != a.renderedApp && !slices.Contains(w.app.kustomized, a.renderedApp) {
			continue
		}
		after := manifest.Object{ID: w.Object.ID, Tree: w.want.After}
		allowed := slices.Concat(promotion.ContainersOf(w.Object), promotion.ContainersOf(after))
		for _, c := range containers {
			if c.Workload == w.Object.ID && !slices.Contains(allowed, c) {
				names = append(names, phrase.Named("the container", w.app.hide(c.Name))+" in "+w.Name())
			}
		}
		isWanted[w.Object.ID] = true
		mayHave = w.mayHave // It is the same for all objects of an Application.
	}
	for _, c := range containers {
		isSame := func(other promotion.Container) bool { return other.Workload == c.Workload && other.Name == c.Name }
		choices := group.Where(mayHave, isSame)
		hasImage := func(choice promotion.Container) bool { return choice.Image.String() == c.Image.String() }
		if !isWanted[c.Workload] && len(choices) > 0 && !slices.ContainsFunc(choices, hasImage) {
			names = append(names, phrase.Named("the container", a.hide(c.Name))+" in "+a.hide(workload.NameOf(c.Workload)))
		}
	}
	return names
}

// keyBesideVersions returns a key that a promotion would give a word of a tag, such as stage for 2.0-staging, or "".
func (a *appChange) keyBesideVersions() string {
	for _, w := range a.reached {
		after := promotion.ContainersOf(manifest.Object{ID: w.Object.ID, Tree: w.want.After})
		for _, edit := range a.edits {
			word, _ := edit.Value.(string)
			isWordOfTag := func(c promotion.Container) bool { return promotion.IsBesideVersion(word, c.Image.Tag) }
			if w.isPromoted && slices.ContainsFunc(after, isWordOfTag) {
				return a.shownPath(edit.Path)
			}
		}
	}
	return ""
}

// splitNotes returns a sentence if a container has missed its tag, and another with the same image today is to get a different one.
// The search then only says that the key does not give the wanted value.
func splitNotes(images []appedit.PromotedImage, changed []appedit.ObjectName) []string {
	for _, missed := range images {
		for _, other := range images {
			isSplit := missed.App == other.App && missed.Before == other.Before && missed.After != other.After
			if isSplit && !slices.Contains(changed, missed.ObjectName) {
				const format = "The containers %s (%s) and %s (%s) get their image from the same setting, so they cannot have different tags."
				return []string{fmt.Sprintf(format, missed.Container, missed.Object, other.Container, other.Object)}
			}
		}
	}
	return nil
}
