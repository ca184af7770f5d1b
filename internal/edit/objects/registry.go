package objects

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// mayNameImages reports whether set registry looks into objects of a kind. A CRD only has examples, and no Secret is changed.
func mayNameImages(id manifest.ID) bool {
	return id.Kind != dryrun.DefinitionKind && id.Kind != "Secret"
}

// imagesOf returns the images of an object, as get --images lists them.
func imagesOf(object map[string]any) []string {
	return slices.Concat(syncrisk.Images(object), syncrisk.PassedImages(object))
}

// wantedAtMirrors returns the targets that have an image to move, or an image that has moved. It returns an error if there is none.
func wantedAtMirrors(mirrors workload.Mirrors, targets []Target) (wanted []wantedObject, err error) {
	for _, t := range targets {
		if t.isSecret() {
			wanted = append(wanted, wantedObject{Target: t, refusal: ofSecret()})
			continue
		}
		want := t.wantAs(t.Object.Tree)
		want.Only = imageChanges(mirrors, t.Object.Tree)
		if len(want.Only) == 0 && !slices.ContainsFunc(imagesOf(t.Object.Tree), mirrors.Holds) {
			continue
		}
		want.After = withChanges(t.Object.Tree, want.Only)
		wanted = append(wanted, wantedObject{Target: t, want: want, mirrors: mirrors})
	}
	if wanted == nil {
		return nil, finding.Errorf("the selected workloads have no image from the registry %s; list their images with %s",
			strings.Join(mirrors.Sources(), " or "), finding.Command("kubectl apl get --images"))
	}
	return wanted, nil
}

// imageChanges returns a change for each field of an object that has an image to move.
func imageChanges(mirrors workload.Mirrors, object map[string]any) []treediff.Change {
	own, passed := syncrisk.Images(object), syncrisk.PassedImages(object)
	changes := []treediff.Change{}
	if len(own)+len(passed) == 0 {
		return changes
	}
	for _, leaf := range itempath.Leaves(object, nil) {
		text, _ := leaf.Value.(string)
		if text == "" || !syncrisk.CanHoldImages(leaf.At) {
			continue
		}
		moved := workload.ReplaceImages(text, passed, mirrors.Move)
		if syncrisk.IsImageField(leaf.At) && slices.Contains(own, text) {
			moved = mirrors.Move(text)
		}
		if moved != text {
			changes = append(changes, treediff.Change{Path: leaf.Path, Before: text, After: moved})
		}
	}
	return changes
}

// withChanges returns a copy of an object with new values in some of its scalars.
func withChanges(object map[string]any, changes []treediff.Change) map[string]any {
	after := map[string]any{}
	for _, c := range changes {
		at, _ := itempath.Resolve(object, c.Path) // The path was read from this object.
		after[at.String()] = c.After
	}
	return values.Rewrite(object, func(at values.Path, value any) (any, bool) {
		if changed, isChanged := after[at.String()]; isChanged {
			return changed, true
		}
		return value, true
	})
}

// onlyMovesTo returns a check that each image of an object stays, or moves to its own mirror. A key for the registry of all
// images would also take those of other registries there, where they do not exist.
func onlyMovesTo(mirrors workload.Mirrors) func(before, after map[string]any) error {
	return func(before, after map[string]any) error {
		isAllowed := map[string]bool{}
		for _, image := range imagesOf(before) {
			isAllowed[image] = true
			isAllowed[mirrors.Move(image)] = true
		}
		if slices.ContainsFunc(imagesOf(after), func(image string) bool { return !isAllowed[image] }) {
			return errors.New("it would also change another image to a name outside that image's mirror")
		}
		return nil
	}
}

func (w wantedObject) hasImageAtMirror() bool {
	return w.mirrors != nil && slices.ContainsFunc(imagesOf(w.Object.Tree), w.mirrors.Holds)
}

// imagesIn returns the images that the wanted changes move, in one field or, if that is nil, in all.
func (w wantedObject) imagesIn(field treediff.Path) (images []string) {
	if w.mirrors == nil {
		return nil
	}
	for _, image := range imagesOf(w.Object.Tree) {
		moved := w.mirrors.Move(image)
		movesIt := func(c treediff.Change) bool {
			isInField := field == nil || itempath.String(c.Path) == itempath.String(field)
			return isInField && strings.Contains(fmt.Sprint(c.After), moved)
		}
		if moved != image && !slices.Contains(images, image) && slices.ContainsFunc(w.want.Only, movesIt) {
			images = append(images, image)
		}
	}
	return images
}

// imagesToMove is imagesIn with masks for secrets.
func (w wantedObject) imagesToMove(field treediff.Path) (shown []string) {
	for _, image := range w.imagesIn(field) {
		shown = append(shown, w.app.hide(image))
	}
	return shown
}

// movedImages returns the images that the app's edits move, each once.
func (a *appChange) movedImages(edited *appedit.EditResult) (moved []appedit.MovedImage) {
	hidden := edited.Hidden
	for _, w := range a.reached {
		for _, image := range w.imagesIn(nil) {
			to := w.mirrors.Move(image)
			entry := appedit.MovedImage{App: a.Name, From: hidden.Name(a.hide(image)), To: hidden.Name(a.hide(to))}
			if key := a.keyThatPins(to); key != nil && !edited.Chosen.HasMirrors(itempath.Key(key)) {
				entry.PinnedBy = hidden.Path(key)
			}
			if !slices.Contains(moved, entry) {
				moved = append(moved, entry)
			}
		}
	}
	return moved
}

// registriesInUse returns the hosts of the targets' images that have no mirror, or that could not be moved to it.
func registriesInUse(mirrors workload.Mirrors, targets []Target, missed []appedit.MissedField) (hosts []string) {
	if mirrors == nil {
		return nil
	}
	var staying []string
	for _, t := range targets {
		for _, image := range imagesOf(t.Object.Tree) {
			if mirrors.Move(image) == image && !mirrors.Holds(image) {
				staying = append(staying, image)
			}
		}
	}
	for _, field := range missed {
		staying = append(staying, field.Images...)
	}
	for _, image := range staying {
		if host := workload.RegistryOf(image); host != "" {
			hosts = append(hosts, host)
		}
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// getsNewTag reports whether an object that is at its mirror changes all the same, because its override begins to follow.
func (a *appChange) getsNewTag(edits *appedit.Edits, name appedit.ObjectName) bool {
	if a.atMirrors == nil || resultOf(edits, a.App) == nil || edits.Effect == nil {
		return false
	}
	isNamed := func(o result.Object) bool { return a.objectName(o.ID) == name.Object }
	return slices.ContainsFunc(edits.Effect.Apps, func(entry result.App) bool {
		return entry.Name == a.Name && slices.ContainsFunc(entry.Objects, isNamed)
	})
}

// keyThatPins returns the key of an edit that writes an image's tag or digest along with its name, or nil.
func (a *appChange) keyThatPins(image string) treediff.Path {
	nameAndTag := path.Base(image)
	if !strings.ContainsAny(nameAndTag, ":@") {
		return nil
	}
	for _, edit := range a.edits {
		if strings.Contains(phrase.JSON(edit.Value), nameAndTag) {
			return edit.Path
		}
	}
	return nil
}
