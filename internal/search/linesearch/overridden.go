package linesearch

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxOverridden limits the edited scalars of a file that are traced, since each takes renders of the whole app.
const maxOverridden = 5

// Overridden is an edited scalar, and the place that gives its field another value.
type Overridden struct {
	Object         manifest.ID
	Field          treediff.Path
	Edited, Winner Place
}

// editedScalar is a scalar of a file that had another value before. The earlier value is treediff.Absent for a new one.
type editedScalar struct {
	place
	before any
}

// target is a field of a rendered object that lacks the value of an edited scalar.
type target struct {
	object manifest.ID
	field  treediff.Path
	// isImageName is true if the edit is about the name of an image, and not about its version.
	isImageName bool
}

// Overridden compares one of the Files with its earlier text, and returns the edited scalars that another place wins over. The
// caller must know that the edit has changed no object.
func (a App) Overridden(ctx context.Context, file string, earlier []byte) (found []Overridden) {
	s := a.start(nil)
	traced := 0
	for _, edited := range s.editedScalars(file, earlier) {
		targets := s.targetsOf(edited)
		if len(targets) == 0 {
			continue
		}
		if traced == maxOverridden {
			break
		}
		traced++
		first := targets[0]
		places := a.Trace(ctx, first.object, first.field).Places
		if first.isImageName {
			slices.Reverse(places)
		}
		own := edited.describe()
		if len(places) > 0 && (places[0].File != own.File || places[0].Line != own.Line) {
			found = append(found, Overridden{Object: first.object, Field: first.field, Edited: own, Winner: places[0]})
		}
	}
	return found
}

// editedScalars returns the new and changed scalars of the documents that a file had before too.
func (s state) editedScalars(file string, earlier []byte) (edited []editedScalar) {
	anyWord := []string{""}
	old := s.documentsIn(document{file: file}, string(earlier), anyWord)
	for _, d := range s.documentsIn(document{file: file}, string(s.text(file)), anyWord) {
		i := slices.IndexFunc(old, d.hasNameOf)
		if i < 0 {
			continue
		}
		for _, leaf := range d.leaves {
			before := treediff.At(old[i].Values, leaf.Path)
			if treediff.IsScalar(leaf.Value) && !values.Equal(before, leaf.Value) {
				edited = append(edited, editedScalar{place{document: d, at: leaf.At}, before})
			}
		}
		old = slices.Delete(old, i, i+1) // A file can have several patches of one object.
	}
	return edited
}

// hasNameOf reports whether two documents have the same kind, namespace and name.
func (d *document) hasNameOf(other *document) bool {
	a, b := place{document: d}, place{document: other}
	hasSameKind := kubefields.NestedString(d.Values, "kind") == kubefields.NestedString(other.Values, "kind")
	return hasSameKind && a.metadata("name") == b.metadata("name") && a.metadata("namespace") == b.metadata("namespace")
}

// targetsOf returns the fields that an edited scalar is written for, if they have another value.
func (s state) targetsOf(edited editedScalar) []target {
	isEntry := edited.holder == nil && render.IsKustomization(path.Base(edited.file))
	switch list := edited.at[0].Key; {
	case isEntry && list == "configMapGenerator":
		return s.literalTargets(edited)
	case treediff.IsAbsent(edited.before): // A new field of a base is often meant as a default.
		return nil
	case !isEntry:
		return s.manifestTargets(edited)
	case list == "images":
		return s.imageTargets(edited)
	case list == "replicas":
		return s.entryTargets(edited, "", values.PathOf("spec", "replicas"), edited.value())
	}
	return nil
}

// manifestTargets is for a scalar of a manifest or of a strategic merge patch.
func (s state) manifestTargets(edited editedScalar) (targets []target) {
	written := place{document: edited.document}
	field := edited.describe().Path
	for _, o := range objectsLike(s.objects, kubefields.NestedString(edited.Values, "kind"), written.metadata("name")) {
		manifests := s.manifestsOf(o.ID)
		if len(manifests) == 0 || !written.isBeside(manifests[0]) {
			continue
		}
		value := treediff.At(o.Tree, field)
		change, isImage := imageChangeOf(treediff.Change{Path: field, Before: edited.before, After: edited.value()})
		hasArrived := fmt.Sprint(value) == fmt.Sprint(edited.value())
		if image, isValid := workload.ParseImage(fmt.Sprint(value)); isImage && isValid {
			hasArrived = change.showsIn(image)
		}
		if !hasArrived {
			targets = append(targets, target{object: o.ID, field: field, isImageName: isImage && !change.upgrades()})
		}
	}
	return targets
}

// showsIn reports whether an image has the new version or, if the version stays, the new name.
func (c imageChange) showsIn(image workload.Image) bool {
	if c.upgrades() {
		return image.Version() == c.after.Version()
	}
	return image.Name == c.after.Name
}

// imageTargets is for the tag or the digest in an entry of images.
func (s state) imageTargets(edited editedScalar) (targets []target) {
	if key := edited.at[len(edited.at)-1].Key; key != "newTag" && key != "digest" {
		return nil
	}
	version := fmt.Sprint(edited.value())
	for _, o := range objectsLike(s.objects, "", "") {
		for _, leaf := range itempath.Leaves(o.Tree, nil) {
			if leaf.At[len(leaf.At)-1].Key != "image" {
				continue
			}
			image, _ := workload.ParseImage(fmt.Sprint(leaf.Value)) // An invalid image matches no entry.
			hasArrived := slices.Contains([]string{image.Tag, image.Digest, image.Version()}, version)
			if !hasArrived && (imageChange{before: image}).comesFrom(edited.entry()) {
				targets = append(targets, target{object: o.ID, field: leaf.Path})
			}
		}
	}
	return targets
}

// literalTargets is for an item NAME=TEXT among the literals of a generator.
func (s state) literalTargets(edited editedScalar) []target {
	const depth = 4 // configMapGenerator[0].literals[0]
	name, text, isLiteral := strings.Cut(fmt.Sprint(edited.value()), "=")
	if !isLiteral || len(edited.at) != depth {
		return nil
	}
	return s.entryTargets(edited, "ConfigMap", values.PathOf("data", name), strings.Trim(text, `"'`))
}

// entryTargets is for an entry that names its object, and sets one field of it. Of several objects whose names contain that name,
// it takes the one with the shortest.
func (s state) entryTargets(edited editedScalar, kind string, field values.Path, value any) []target {
	hasField := func(o manifest.Object) bool { return treediff.IsScalar(values.At(o.Tree, field)) }
	objects := group.Where(objectsLike(s.objects, kind, kubefields.NestedString(edited.entry(), "name")), hasField)
	if len(objects) == 0 {
		return nil
	}
	o := slices.MinFunc(objects, func(a, b manifest.Object) int { return len(a.ID.Name) - len(b.ID.Name) })
	if fmt.Sprint(values.At(o.Tree, field)) == fmt.Sprint(value) {
		return nil
	}
	return []target{{object: o.ID, field: itempath.Of(field)}}
}

// entry returns the item of a kustomization's list that has the scalar.
func (e editedScalar) entry() any { return values.At(e.Values, e.at[:min(len(e.at), 2)]) }
