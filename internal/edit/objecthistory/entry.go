package objecthistory

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// Entry is a commit that changed, or may have changed, the objects of an app.
type Entry struct {
	valuehistory.Commit
	Effect
}

// Effect is what one commit does to the objects of one app.
type Effect struct {
	// IsFirst is true if the commit adds the app.
	IsFirst bool `json:"first,omitempty"`
	// IsRemoved is true if the commit removes the app.
	IsRemoved bool `json:"removed,omitempty"`
	// IsMoved is true if the commit changes the app's destination, which moves objects to another cluster or namespace.
	IsMoved bool `json:"moved,omitempty"`
	// Objects lists the objects that the commit adds, changes or removes.
	Objects []Object `json:"objects,omitempty"`
	// Images lists the changed container images.
	Images []Image `json:"images,omitempty"`
	// Fields lists the changed fields other than container images.
	Fields []Field `json:"fields,omitempty"`
	// Problem says why the objects were not compared.
	Problem string `json:"problem,omitempty"`
}

// Object is an object that a commit adds, changes or removes.
type Object struct {
	// Object is the object, as `kind/name`.
	Object string `json:"object"`
	// Change is one of `added`, `removed` and `changed`.
	Change manifest.Change `json:"change"`
}

// Image is a change of a container's image.
type Image struct {
	// Object is the object, as `kind/name`.
	Object string `json:"object"`
	// Container is the name of the container.
	Container string `json:"container"`
	// Before is the image before the commit. It is omitted for a new container.
	Before string `json:"before,omitempty"`
	// After is the image after the commit. It is omitted for a removed container.
	After string `json:"after,omitempty"`
}

// Field is a field of an object that a commit changes.
type Field struct {
	// Object is the object, as `kind/name`.
	Object string `json:"object"`
	// Path is the path of the field.
	Path string `json:"path"`
	// Before is the value before the commit. It is omitted if the commit adds the field.
	Before any `json:"before,omitempty"`
	// After is the value after the commit. It is omitted if the commit removes the field.
	After any `json:"after,omitempty"`
	// Lines lists the removed (`-`) and added (`+`) lines of a long text. It replaces `before` and `after`.
	Lines []string `json:"lines,omitempty"`
}

// describe returns the entry of a commit that changes the app.
func (t transition) describe(ctx context.Context, detector *secret.Detector) Entry {
	s := secretsOf(ctx, detector, t.earlier, t.later)
	return Entry{Commit: describeCommit(t.step, detector, s), Effect: t.effect(ctx, s)}
}

func (t transition) effect(ctx context.Context, s secrets) Effect {
	effect := Effect{IsFirst: !t.earlier.exists() && !t.step.IsCut, IsRemoved: !t.later.exists(), IsMoved: t.later.movesObjectsOf(ctx, t.earlier)}
	before, errBefore := t.earlier.objects(ctx)
	after, errAfter := t.later.objects(ctx)
	differences, errDocument := manifest.Compare(before, after)
	switch {
	case errAfter != nil:
		effect.Problem = "the app could not be rendered at this commit: " + t.later.problem(ctx)
	case errBefore != nil:
		effect.Problem = "the app could not be rendered before this commit: " + t.earlier.problem(ctx)
	case errDocument != nil:
		effect.Problem = s.hideInSentence(errDocument.Error())
	default:
		effect.Objects = changedObjects(differences, s)
		effect.Images = changedImages(before, after, s)
		effect.Fields, effect.Problem = t.changedFields(ctx, differences, effect.Images)
	}
	return effect
}

func describeCommit(step gitlog.Commit, detector *secret.Detector, s secrets) valuehistory.Commit {
	subject, _, _ := strings.Cut(step.Message, "\n")
	commit := valuehistory.Commit{ID: step.ID, Author: step.Author, Date: step.Date, Arrived: step.Arrived, Subject: s.hideInSentence(subject), Cause: valuehistory.Edit}
	if move.HasSecret(detector, commit.Subject) {
		commit.Subject = urlmask.Mask
	}
	if step.IsCut {
		commit.Cause = valuehistory.Unknown
	}
	return commit
}

// changedFields returns Effect.Fields with the masks of kubectl apl render, or says why it cannot.
func (t transition) changedFields(ctx context.Context, differences []manifest.Difference, images []Image) (fields []Field, problem string) {
	var ids []manifest.ID
	for _, d := range differences {
		ids = append(ids, d.Object)
	}
	if !t.earlier.exists() || !t.later.exists() || areImages(differences, images) {
		return nil, ""
	}
	exported, err := preview.ExportTrees(ctx, group.Once(ids), t.earlier.named(), t.later.named())
	if err != nil {
		return nil, err.Error()
	}
	found, err := appdiff.OfVersions(exported[0].Documents, exported[1].Documents)
	if err != nil {
		return nil, "a document is not a Kubernetes object"
	}
	for _, d := range found {
		isListed := func(image Image) bool {
			return image.Object == d.Object && d.App == any(image.Before) && d.Other == any(image.After)
		}
		if !treediff.IsScalar(d.App) || !treediff.IsScalar(d.Other) || !slices.ContainsFunc(images, isListed) {
			fields = append(fields, Field{Object: d.Object, Path: d.Path, Before: d.App, After: d.Other, Lines: d.Lines})
		}
	}
	return fields, cmp.Or(exported[0].Problem, exported[1].Problem)
}

// areImages reports whether some differences are only the changes of some images.
func areImages(differences []manifest.Difference, images []Image) bool {
	isOtherField := func(d manifest.Difference) bool { return len(d.Path) == 0 || !syncrisk.IsImageField(d.Path) }
	return len(differences) == len(images) && !slices.ContainsFunc(differences, isOtherField)
}

// only returns the changes of the fields whose paths have a part, such as replicas, spec.replicas or the name of a variable.
func (e Effect) only(part string) Effect {
	hasPart := regexp.MustCompile(`(^|[.\[="])` + regexp.QuoteMeta(part) + `($|[.\[\]"])`).MatchString
	kept := Effect{Problem: e.Problem, Fields: group.Where(e.Fields, func(f Field) bool { return hasPart(f.Path) })}
	kept.Images = group.Where(e.Images, func(image Image) bool { return hasPart("containers[name=" + image.Container + "].image") })
	return kept
}

func (e Effect) isEmpty() bool {
	return len(e.Objects)+len(e.Images)+len(e.Fields) == 0 && e.Problem == "" && !e.IsMoved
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
