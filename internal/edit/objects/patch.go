package objects

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/objectpatch"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// PatchRequest is the input of Patch. Its EditRequest has no edits.
type PatchRequest struct {
	appedit.EditRequest
	// Object is a KIND/NAME, or the name of a pod. Namespace can be "".
	Object, Namespace string
	Patch             objectpatch.Patch
	// KeepGoing changes the object in the other apps if some cannot change it.
	KeepGoing bool
}

// Patch is like Set for any field. It applies a patch to the rendered object of each app that the user means, and finds the edits
// that make the app render the result.
func Patch(ctx context.Context, repo appedit.Repo, request PatchRequest) (*appedit.Edits, error) {
	request.Asked = askedBy(request.evaluate)
	if apps := appedit.Unfinished(ctx, repo.Head, request.Command); apps != nil && request.Patch.HasOperations() {
		return appedit.FinishEdit(ctx, repo, apps, request.EditRequest) // The same operations would change the result again.
	}
	e, err := request.evaluate(ctx, repo)
	if err != nil {
		return nil, err
	}
	wanted := e.wanted
	change := changeRequest{EditRequest: request.EditRequest, keepGoing: request.KeepGoing}
	edits, err := changeObjects(ctx, repo, wanted, change)
	isReached := err == nil && len(edits.Objects.Missed) == 0
	if isReached || !request.Patch.LeavesOrderOpen() {
		return edits, err
	}
	// A strategic merge puts new items first, and sorts the others as the patch lists them. Not every app can render that.
	if reordered, differs := inOldOrder(wanted); differs {
		return changeObjects(ctx, repo, reordered, change)
	}
	return edits, err
}

// evaluate applies the patch to the object of each app that the user means.
func (r PatchRequest) evaluate(ctx context.Context, repo appedit.Repo) (e evaluation, err error) {
	e.targets, err = newFinder(repo, r.Namespace).objectsToEdit(ctx, r.Object)
	if err != nil {
		return e, err
	}
	for _, t := range e.targets {
		patched, err := t.patchedBy(ctx, r.Patch)
		if err != nil {
			return e, finding.Errorf("%s of %s: %w", t.Name(), t.app.Name, err)
		}
		e.wanted = append(e.wanted, patched)
	}
	return e, nil
}

// inOldOrder applies workload.InOldOrder to some wanted objects, and reports whether that moves an item.
func inOldOrder(wanted []wantedObject) (reordered []wantedObject, differs bool) {
	for _, w := range wanted {
		if w.refusal == "" {
			after := workload.InOldOrder(w.want.Before, w.want.After)
			differs = differs || !values.Equal(after, w.want.After)
			w.want.After = after
		}
		reordered = append(reordered, w)
	}
	return reordered, differs
}

// patchedBy returns the object as a patch leaves it.
func (t Target) patchedBy(ctx context.Context, patch objectpatch.Patch) (wantedObject, error) {
	if t.isSecret() {
		return wantedObject{Target: t, refusal: ofSecret()}, nil
	}
	if t.isIndirect {
		return wantedObject{}, errors.New("this resource generates the object that you named, and has different field paths; patch this resource instead")
	}
	after, err := patch.Apply(t.Object.Tree)
	if err != nil {
		return wantedObject{}, err
	}
	t.restoreName(after)
	if !isSameObject(t.Object.Tree, after) {
		return wantedObject{}, errors.New("apiVersion, kind, name and namespace identify the object; leave them out of the patch")
	}
	wanted := t.wantedExactly(after)
	wanted.isMerged = patch.LeavesOrderOpen()
	if changed := len(wanted.want.Fields()); changed > keysearch.MaxFields {
		return wantedObject{}, fmt.Errorf("the patch changes %d fields; change at most %d at once", changed, keysearch.MaxFields)
	}
	if patch.Contains(urlmask.Mask) || patch.HasOperations() {
		if err := t.checkMasks(ctx, patch); err != nil {
			return wantedObject{}, err
		}
	}
	return wanted, nil
}

// restoreName gives a patched object its rendered name and namespace, if the patch has only spelled them in another way. A patch
// file often has the name without its hash, or the namespace that the object gets from its app.
func (t Target) restoreName(patched map[string]any) {
	metadata := kubefields.NestedMap(patched, "metadata")
	if metadata["name"] == workload.WithoutHash(t.Object.ID) {
		metadata["name"] = t.Object.ID.Name
	}
	hasOwnNamespace := kubefields.NestedString(t.Object.Tree, "metadata", "namespace") != ""
	if !hasOwnNamespace && metadata["namespace"] == t.namespace() {
		delete(metadata, "namespace")
	}
}

// checkMasks returns an error if a patch would write a mask that was copied from our output, or would give a masked value
// another field or name, under which it may not be masked.
func (t Target) checkMasks(ctx context.Context, patch objectpatch.Patch) error {
	shown, err := t.app.shown(ctx, t.Object)
	if err != nil {
		return err
	}
	patched, err := patch.Apply(shown)
	if err != nil {
		return errors.New("the patch depends on a secret or a randomly generated value; refer to a Secret instead")
	}
	for _, change := range treediff.Changes(shown, patched) {
		if keysearch.HasMask(change.After) {
			return fmt.Errorf("%s would get the mask %s, or a masked value; refer to a Secret instead", itempath.String(change.Path), urlmask.Mask)
		}
	}
	return nil
}
