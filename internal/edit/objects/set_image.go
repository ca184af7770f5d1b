package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file has what set image does beyond one container of one workload.

// Retag is like Set for set image IMAGE=TAG. Each container of the targets that runs such an image gets the tag.
func Retag(ctx context.Context, repo appedit.Repo, request SetRequest) (*appedit.Edits, error) {
	e, err := request.evaluateRetag(ctx, repo)
	if err != nil {
		return nil, err
	}
	request.Asked = askedBy(request.evaluateRetag)
	edits, err := changeOnlyImages(ctx, repo, e.wanted, changeRequest{EditRequest: request.EditRequest, missed: e.missed, keepGoing: request.KeepGoing})
	if err != nil {
		return nil, err
	}
	retags := request.Change.Retags()
	running := map[appedit.ObjectName]bool{}
	for _, t := range e.targets {
		images, _ := t.retaggedImages(retags) // The evaluation has reported this error.
		running[t.objectName()] = running[t.objectName()] || images != nil
	}
	edits.Objects.Unchanged = group.Where(edits.Objects.Unchanged, func(name appedit.ObjectName) bool { return running[name] })
	edits.Objects.Notes = passedOnNotes(retags, e.targets)
	_, isPlatform := repo.PlatformFiles()
	edits.Objects.OnlyMoved = isPlatform && len(request.Targets) == 0 && !repo.IsNarrowed
	return edits, nil
}

// evaluateRetag returns each target with its new tags. A workload without such an image is wanted as it is.
func (r SetRequest) evaluateRetag(ctx context.Context, repo appedit.Repo) (e evaluation, err error) {
	e.targets, e.missed, err = findTargetsWithImages(ctx, newFinder(repo, r.Namespace), r)
	if err != nil {
		return e, err
	}
	retags := r.Change.Retags()
	if err := checkRetags(retags, e.targets, e.missed); err != nil {
		return e, err
	}
	if repo.File != "" { // The other apps need not read that file.
		e.targets = inAppsThatRun(retags, e.targets)
	}
	for _, t := range e.targets {
		images, err := t.retaggedImages(retags)
		if err != nil {
			return e, err
		}
		retagged, err := t.withImages(images)
		if err != nil {
			return e, err
		}
		e.wanted = append(e.wanted, retagged)
	}
	return e, nil
}

// findTargetsWithImages is like findTargets, but the name of an app also stands for its custom resources with images.
func findTargetsWithImages(ctx context.Context, f *finder, request SetRequest) ([]Target, []appedit.MissedField, error) {
	found, missed, err := findTargets(ctx, f, request)
	if err != nil {
		return nil, nil, err
	}
	for _, t := range f.objects(f.wholeApps, workload.IsCustom) {
		if len(promotion.ImageFields(t.Object)) > 0 {
			t.isImplied = true
			found = append(found, t)
		}
	}
	return distinct(found), missed, nil
}

// checkRetags returns an error if no target runs one of the images. A container that has its new version already counts.
func checkRetags(retags []workload.Retag, targets []Target, missed []appedit.MissedField) error {
	var images []workload.Image
	var names []string
	for _, t := range targets {
		for _, c := range promotion.ContainersOf(t.Object) {
			images = append(images, c.Image)
			names = append(names, t.app.hide(c.Image.Repository()))
		}
	}
	for _, retag := range retags {
		done := workload.Retag{Image: retag.Apply(retag.Image)}
		if slices.ContainsFunc(images, retag.Matches) || slices.ContainsFunc(images, done.Matches) {
			continue
		}
		if len(missed) > 0 { // The image can be in an app that does not render.
			return errors.New(missed[0].Reason)
		}
		hint := "; list the images with " + finding.Command("kubectl apl get --images")
		if name := retag.Image.Repository(); !slices.Contains(names, name) {
			hint = cmp.Or(finding.Prose(phrase.Suggest(name, group.Once(names))), hint)
		}
		return finding.Errorf("no container in the selected workloads runs %s%s", retag.Image, hint)
	}
	return nil
}

// inAppsThatRun returns the targets of the apps that run any version of a retagged image.
func inAppsThatRun(retags []workload.Retag, targets []Target) []Target {
	runsImage := map[*renderedApp]bool{}
	for _, t := range targets {
		for _, c := range promotion.ContainersOf(t.Object) {
			isRetagged := slices.ContainsFunc(retags, func(retag workload.Retag) bool { return retag.Image.Repository() == c.Image.Repository() })
			runsImage[t.app] = runsImage[t.app] || isRetagged
		}
	}
	return group.Where(targets, func(t Target) bool { return runsImage[t.app] })
}

// retaggedImages returns the new image of each container that a retag matches.
func (t Target) retaggedImages(retags []workload.Retag) (images []workload.ContainerImage, _ error) {
	for _, c := range promotion.ContainersOf(t.Object) {
		matching := group.Where(retags, func(retag workload.Retag) bool { return retag.Matches(c.Image) })
		if len(matching) > 1 {
			return nil, fmt.Errorf("two arguments match the image of %s in %s; leave one out", t.app.hide(c.Name), t.Name())
		}
		if len(matching) == 1 {
			images = append(images, workload.ContainerImage{Container: c.Name, Image: matching[0].Apply(c.Image).String()})
		}
	}
	return images, nil
}

// passedOnNotes names the workloads that have an old version of a retagged image in an argument or a variable, as operators do.
func passedOnNotes(retags []workload.Retag, targets []Target) (notes []string) {
	for _, t := range targets {
		for _, text := range syncrisk.PassedImages(t.Object.Tree) {
			image, _ := workload.ParseImage(text)
			if slices.ContainsFunc(retags, func(retag workload.Retag) bool { return retag.Matches(image) && retag.Apply(image) != image }) {
				const format = "%s of %s also refers to %s in an argument or an environment variable, which is not changed."
				notes = append(notes, fmt.Sprintf(format, t.Name(), t.app.Name, image.Repository()))
			}
		}
	}
	return group.Once(notes)
}

// forOwnContainers returns a change with only the arguments CONTAINER=IMAGE whose container the target has, so that one command
// can release several workloads. If the target has none of them, the change stays whole, and then fails with the cause.
func (t Target) forOwnContainers(change workload.Change) workload.Change {
	own := group.Where(change.Containers(), func(name string) bool { return t.errOfContainer(change, name) == nil })
	if len(own) == 0 {
		return change
	}
	return change.ForContainers(own...)
}

// errOfContainer returns why the target cannot take the argument of a change for one container, or nil.
func (t Target) errOfContainer(change workload.Change, name string) error {
	_, err := change.ForContainers(name).Wanted(t.Object, t.parts...)
	return err
}

// checkContainers returns an error if a change names a container that none of the wanted objects has.
func checkContainers(change workload.Change, wanted []wantedObject) error {
	for _, name := range change.Containers() {
		hasIt := func(w wantedObject) bool { return w.isSecret() || w.errOfContainer(change, name) == nil }
		if slices.ContainsFunc(wanted, hasIt) {
			continue
		}
		if len(wanted) == 1 {
			return wanted[0].explain(wanted[0].errOfContainer(change, name))
		}
		return finding.Errorf("none of the %d workloads has a container named %s; list the containers with %s",
			len(wanted), name, finding.Command("kubectl apl get --workloads"))
	}
	return nil
}
