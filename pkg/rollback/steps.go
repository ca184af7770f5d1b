package rollback

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type step = steps.Step[StepName]

// pending returns the steps that are left, by what the live Application shows. Only the first of them is to be done before
// it is looked at again.
func (t target) pending(live *argocd.Application, labelKey string) (list []step) {
	add := func(name StepName, text string, write steps.Write) {
		list = append(list, step{Name: name, Text: text, Write: write})
	}
	annotations, label, by := t.tracked(live, labelKey)
	isTracked := len(annotations) > 0 || label != ""
	if isTracked && !live.Protected() {
		add(Protect, "set "+live.Protection()+" to prevent pruning", steps.Patch(t.cluster, live, t.protect(live)...))
	}
	if disown := t.disown(live); isTracked || otherForm(live) || len(disown) > 0 {
		operations := append(t.release(live, annotations, label, labelKey), disown...)
		add(Release, release(annotations, label, labelKey, by, live), steps.Patch(t.cluster, live, operations...))
	}
	if !t.isThere(live) || !t.owns(live) {
		add(Inline, "restore spec.source as field manager "+t.owner.Name, t.inline(live, t.protected))
	}
	operations, text := t.switchOver(live)
	back := live.HasSources() && !t.app.HasSources()
	if back {
		// The webhook needs the reason in the same patch. The last step removes it, or the app could go back again later.
		operations = append(operations, steps.Annotate(live, argocd.AllowInlineAnnotation, inlineReason))
	}
	if len(operations) > 0 {
		add(Switch, text, steps.Patch(t.cluster, live, operations...))
	}
	is, was := live.Annotation(argocd.SyncOptionsAnnotation), t.app.Annotation(argocd.SyncOptionsAnnotation)
	switch allowed := back || live.Annotation(argocd.AllowInlineAnnotation) != ""; {
	case is != was:
		add(Unprotect, "restore annotation "+argocd.SyncOptionsAnnotation+" to "+cmp.Or(was, "none"), t.unprotect(live))
	case allowed:
		add(Unprotect, "remove annotation "+argocd.AllowInlineAnnotation, t.unprotect(live))
	}
	return list
}

// protect puts the protection on. A test on all annotations stands for one on a value that may not be there.
func (t target) protect(live *argocd.Application) (operations []cluster.Operation) {
	if annotations := annotationsOf(live.Object()); annotations != nil {
		operations = append(operations, cluster.Test(annotations, "metadata", "annotations"))
	}
	return append(operations, steps.Annotate(live, argocd.SyncOptionsAnnotation, live.Protection()))
}

// release takes away what records who synced the Application. The first test demands that the protection is on at that very
// moment: whatever Argo CD is about to do, it does not delete.
func (t target) release(live *argocd.Application, annotations []string, label, labelKey string) []cluster.Operation {
	var operations []cluster.Operation
	if len(annotations) > 0 || label != "" {
		operations = append(operations, cluster.Test(live.Annotation(argocd.SyncOptionsAnnotation), "metadata", "annotations", argocd.SyncOptionsAnnotation))
	}
	if otherForm(live) {
		annotations = append(slices.Clone(annotations), argocd.LastApplied)
	}
	for _, key := range annotations {
		operations = append(operations, steps.Replace("annotations", key, live.Annotation(key), "")...)
	}
	if label == "" {
		return operations
	}
	return append(operations, steps.Replace("labels", labelKey, label, t.app.Label(labelKey))...)
}

// disown takes status and operation out of what the owner is recorded to have applied. An apply of the declared form would
// wipe them, and with them the history that Argo CD keeps there.
func (t target) disown(live *argocd.Application) (operations []cluster.Operation) {
	for i, entry := range entries(live) {
		if kube.NestedString(entry, "manager") != t.owner.Name || kube.NestedString(entry, "operation") != operationApply || kube.NestedString(entry, "subresource") != "" {
			continue
		}
		for _, field := range []string{"f:operation", "f:status"} {
			if owned, ok := kube.NestedMap(entry, "fieldsV1")[field]; ok {
				at := []string{"metadata", "managedFields", strconv.Itoa(i), "fieldsV1", field}
				operations = append(operations, cluster.Test(owned, at...), cluster.Remove(at...))
			}
		}
	}
	return operations
}

func release(annotations []string, label, labelKey, by string, live *argocd.Application) string {
	what := slices.Clone(annotations)
	if label != "" {
		what = append(what, "label "+labelKey)
	}
	if otherForm(live) {
		what = append(what, argocd.LastApplied)
	}
	if len(what) == 0 {
		return "release ownership of status and operation"
	}
	text := "remove " + strings.Join(what, ", ")
	if by != "" {
		text += " to detach it from " + by
	}
	return text
}

// isThere tells whether the live Application holds all that the backup declares, whatever else it holds, and whether the
// protection is on.
func (t target) isThere(live *argocd.Application) bool {
	meta, was := kube.NestedMap(live.Object(), "metadata"), argocd.Copy(kube.NestedMap(t.plain, "metadata"))
	delete(kube.NestedMap(was, "annotations"), argocd.SyncOptionsAnnotation)
	for _, f := range t.app.Finalizers() {
		if !slices.Contains(live.Finalizers(), f) {
			return false
		}
	}
	return covers(meaning(live), meaning(t.app)) && covers(kube.NestedMap(meta, "labels"), kube.NestedMap(was, "labels")) &&
		covers(kube.NestedMap(meta, "annotations"), kube.NestedMap(was, "annotations"))
}

// covers tells whether a value holds all that is wanted: maps may hold more.
func covers(is, want any) bool {
	wanted, ok := want.(map[string]any)
	if !ok {
		return values.Equal(is, want)
	}
	there, ok := is.(map[string]any)
	if !ok {
		return false
	}
	for key, value := range wanted {
		if !covers(there[key], value) {
			return false
		}
	}
	return true
}

// inline gives an owner its form back. One that applies does so again; for one that once changed something, the same is
// written as that manager.
func (t target) inline(live *argocd.Application, tree map[string]any) steps.Write {
	return func(ctx context.Context, options cluster.WriteOptions) error {
		options.Manager = t.owner.Name
		if t.owner.Operation != operationApply {
			return steps.Patch(t.cluster, live, t.additions(live, tree)...)(ctx, options)
		}
		_, err := t.apply(ctx, live, tree, options.DryRun)
		return err
	}
}

// apply has the owner apply a tree to the very object that was looked at, as it was then: an apply takes back whatever somebody
// has written meanwhile. A dry run takes nothing back, and the controller's writes would only be in its way.
func (t target) apply(ctx context.Context, live *argocd.Application, tree map[string]any, dryRun bool) (*argocd.Application, error) {
	object := argocd.Copy(tree)
	meta := kube.NestedMap(object, "metadata")
	meta["uid"] = live.UID()
	if !dryRun {
		meta["resourceVersion"] = live.ResourceVersion()
	}
	return t.cluster.Apply(ctx, object, cluster.WriteOptions{Manager: t.owner.Name, DryRun: dryRun})
}

// additions set all of a tree that a live Application lacks or has otherwise. They take nothing away but what stands inside
// of spec.source.
func (t target) additions(live *argocd.Application, tree map[string]any) []cluster.Operation {
	var operations []cluster.Operation
	set := func(is, want map[string]any, path ...string) {
		if is == nil {
			operations = append(operations, cluster.Add(want, path...))
			return
		}
		for _, key := range slices.Sorted(maps.Keys(want)) {
			if was, ok := is[key]; !ok || !values.Equal(was, want[key]) {
				operations = append(operations, cluster.Add(want[key], append(slices.Clone(path), key)...))
			}
		}
	}
	set(spec(live), kube.NestedMap(tree, "spec"), "spec")
	meta, want := kube.NestedMap(live.Object(), "metadata"), kube.NestedMap(tree, "metadata")
	for _, kind := range []string{"labels", "annotations"} {
		if kube.NestedMap(want, kind) != nil {
			set(kube.NestedMap(meta, kind), kube.NestedMap(want, kind), "metadata", kind)
		}
	}
	if !sameSet(live.DeclaredFinalizers(), t.app.Finalizers()) && want["finalizers"] != nil {
		operations = append(operations, cluster.Add(slices.Concat(t.app.Finalizers(), live.HookFinalizers()), "metadata", "finalizers"))
	}
	return operations
}

// switchOver takes away what the backup does not have: spec.sources first of all, and what the migration has left in the
// records of who owns what. All of it is one patch: Argo CD sees the new form, or the old one.
func (t target) switchOver(live *argocd.Application) (operations []cluster.Operation, text string) {
	is, was := spec(live), spec(t.app)
	means, meant := meaning(live), meaning(t.app)
	var gone, other []string
	for _, key := range slices.Sorted(maps.Keys(is)) {
		at := []string{"spec", key}
		if _, ok := was[key]; !ok {
			operations = append(operations, cluster.Test(is[key], at...), cluster.Remove(at...))
			gone = append(gone, "spec."+key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(was)) {
		// The step before leaves a difference only where somebody else owns what is inside too.
		if was[key] != nil && !values.Equal(means[key], meant[key]) {
			operations = append(operations, cluster.Add(was[key], "spec", key))
			other = append(other, "spec."+key)
		}
	}
	if _, ok := is["source"]; ok && len(operations) > 0 && !slices.Contains(other, "spec.source") {
		operations = append([]cluster.Operation{cluster.Test(is["source"], "spec", "source")}, operations...)
	}
	records := t.takeRecords(live)
	switch {
	case len(gone) > 0:
		text = "remove " + strings.Join(gone, ", ") + " so that Argo CD reads spec.source"
	case len(other) > 0:
		text = "restore " + strings.Join(other, ", ")
	case len(records) > 0:
		text = "remove the root app's field ownership"
	}
	return append(operations, records...), text
}

// takeRecords takes entries of managedFields away: of fields that are gone, or that the owner of before owns too. Without
// them nothing that the root app once applied keeps a field alive that the owner drops.
func (t target) takeRecords(live *argocd.Application) (operations []cluster.Operation) {
	all := entries(live)
	if !slices.ContainsFunc(all, func(e map[string]any) bool { return !t.foreign(e) }) {
		return nil // a server that is left without any record restores them
	}
	for i, entry := range slices.Backward(all) { // from the end: the indexes before it stay
		if t.foreign(entry) {
			at := []string{"metadata", "managedFields", strconv.Itoa(i)}
			operations = append(operations, cluster.Test(entry, at...), cluster.Remove(at...))
		}
	}
	return operations
}

// unprotect gives the annotation its value back. The owner applies its own form; where another manager owns the annotation
// too, and it stays, it is written. The reason for the way back goes as well.
func (t target) unprotect(live *argocd.Application) steps.Write {
	is, was := live.Annotation(argocd.SyncOptionsAnnotation), t.app.Annotation(argocd.SyncOptionsAnnotation)
	return func(ctx context.Context, options cluster.WriteOptions) error {
		var operations []cluster.Operation
		if reason := live.Annotation(argocd.AllowInlineAnnotation); reason != "" {
			operations = steps.Replace("annotations", argocd.AllowInlineAnnotation, reason, "")
		}
		left := is != was
		if left && t.owner.Operation == operationApply {
			after, err := t.apply(ctx, live, t.plain, options.DryRun)
			if err != nil || options.DryRun {
				return err
			}
			left = after.Annotation(argocd.SyncOptionsAnnotation) != was
		}
		if left {
			operations = append(operations, steps.Replace("annotations", argocd.SyncOptionsAnnotation, is, was)...)
		}
		if len(operations) == 0 {
			return nil
		}
		options.Manager = t.owner.Name
		return steps.Patch(t.cluster, live, operations...)(ctx, options)
	}
}

// verify looks at an Application that has no step left, once more and as a whole.
func (t target) verify(live *argocd.Application, labelKey string, before *argocd.Application) error {
	annotations, label, _ := t.tracked(live, labelKey)
	switch {
	case live.UID() != before.UID():
		return fmt.Errorf("it was recreated: uid is %s, was %s", live.UID(), before.UID())
	case live.Deleting():
		return errors.New("it is being deleted")
	case !values.Equal(meaning(live), meaning(t.app)):
		return errors.New("its spec differs from the backup")
	case len(annotations) > 0 || label != "":
		return errors.New("it is tracked again")
	case !sameSet(live.DeclaredFinalizers(), t.app.Finalizers()):
		return errors.New("its finalizers differ from the backup")
	case otherForm(live):
		return errors.New("annotation " + argocd.LastApplied + " still has the migrated spec")
	}
	return nil
}
