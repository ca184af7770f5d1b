package releases

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// Entry is a commit that changed the objects of the app, or that may have.
type Entry struct {
	history.Commit
	// IsFirst is true if the commit adds the app.
	IsFirst bool `json:"first,omitempty"`
	// IsMoved is true if the commit sends objects to another cluster or namespace, through the destination of the app.
	IsMoved bool     `json:"moved,omitempty"`
	Objects []Object `json:"objects,omitempty"`
	Images  []Image  `json:"images,omitempty"`
	// Problem says why the objects were not compared, or is "".
	Problem string `json:"problem,omitempty"`
}

// Object is an object that a commit adds, changes or removes.
type Object struct {
	// Object is its KIND/NAME.
	Object string          `json:"object"`
	Change manifest.Change `json:"change"`
}

// Image is the change of a container's image. Before is "" for a new container, and After for a removed one.
type Image struct {
	Object    string `json:"object"`
	Container string `json:"container"`
	Before    string `json:"before,omitempty"`
	After     string `json:"after,omitempty"`
}

// describe returns the entry of a commit that leads from one version to another, and reports whether the history lists it. The
// earlier version is nil if there is none.
func describe(ctx context.Context, detector *secret.Detector, commit filelog.Commit, earlier, later *version) (Entry, bool) {
	isMoved := later.movesObjectsOf(ctx, earlier)
	if earlier != nil && earlier.rendered == later.rendered && !isMoved {
		return Entry{}, false
	}
	before, errBefore := earlier.objects(ctx)
	after, errAfter := later.objects(ctx)
	differences, errDocument := manifest.Compare(before, after)
	if cmp.Or(errBefore, errAfter, errDocument) == nil && len(differences) == 0 && !isMoved {
		return Entry{}, false
	}
	s := secretsOf(ctx, detector, earlier, later)
	entry := newEntry(commit, detector, s)
	entry.IsFirst = !earlier.exists() && !commit.IsCut
	entry.IsMoved = isMoved
	switch {
	case errAfter != nil:
		entry.Problem = "the app does not render here: " + later.problem(ctx)
	case errBefore != nil:
		entry.Problem = "the app does not render before this commit: " + earlier.problem(ctx)
	case errDocument != nil:
		entry.Problem = s.hideInSentence(errDocument.Error())
	default:
		entry.Objects = changedObjects(differences, s)
		entry.Images = changedImages(before, after, s)
	}
	return entry, true
}

func newEntry(commit filelog.Commit, detector *secret.Detector, s secrets) Entry {
	subject, _, _ := strings.Cut(commit.Message, "\n")
	entry := Entry{ID: commit.ID, Author: commit.Author, Date: commit.Date, Subject: s.hideInSentence(subject), Cause: history.Edit}
	if move.HasSecret(detector, entry.Subject) {
		entry.Subject = urlmask.Mask
	}
	if commit.IsCut {
		entry.Cause = history.Unknown
	}
	return entry
}

// changedObjects names each object of some differences once. A generated ConfigMap that gets another hash counts as changed.
func changedObjects(differences []manifest.Difference, s secrets) (objects []Object) {
	withoutHash := func(d manifest.Difference) manifest.ID {
		d.Object.Name = workload.WithoutHash(d.Object)
		return d.Object
	}
	for _, same := range group.By(differences, withoutHash) {
		object := Object{Object: s.hideInName(workload.NameOf(withoutHash(same[0]))), Change: manifest.Changed}
		if change := same[0].Change; len(same) == 1 && len(same[0].Path) == 0 && change != manifest.Renamed {
			object.Change = change
		}
		objects = append(objects, object)
	}
	return objects
}

// changedImages returns the containers whose images differ between two renders. It parses only the documents that differ.
func changedImages(before, after []manifest.Text, s secrets) (images []Image) {
	earlier, later := containersIn(before, after), containersIn(after, before)
	all := slices.Concat(later, earlier)
	for _, same := range group.By(all, promotion.Container.Key) {
		was, is := imageOf(same[0], earlier), imageOf(same[0], later)
		if was != is {
			images = append(images, Image{Object: s.hideInName(workload.NameOf(same[0].Workload)), Container: s.hideInName(same[0].Name), Before: s.hideInName(was), After: s.hideInName(is)})
		}
	}
	return images
}

// containersIn returns the containers in the documents of a render that another render lacks.
func containersIn(texts, others []manifest.Text) []promotion.Container {
	objects := slices.Collect(maps.Values(syncrisk.IndexObjects(texts, others, false)))
	slices.SortFunc(objects, func(a, b manifest.Object) int { return syncrisk.CompareIDs(a.ID, b.ID) })
	return containersOf(objects)
}

// imageOf returns the image that a container has among those of one render, or "".
func imageOf(c promotion.Container, containers []promotion.Container) string {
	for _, other := range containers {
		if other.Key() == c.Key() {
			return other.Image.String()
		}
	}
	return ""
}
