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

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type step = cluster.Step[StepName]

// pending returns the remaining steps for a live Application. Run only the first, then read the Application again.
func (t target) pending(live *argocd.Application, labelKey string) (list []step) {
	add := func(name StepName, text string, write cluster.Write) {
		list = append(list, step{Name: name, Text: text, Write: write})
	}
	annotations, label, by := t.tracked(live, labelKey)
	isTracked := len(annotations) > 0 || label != ""
	if isTracked && !live.Protected() {
		add(Protect, "set "+live.Protection()+" to prevent pruning", cluster.PatchApplication(t.cluster, live, t.protect(live)...))
	}
	if disown := t.disown(live); isTracked || lastAppliedIsMigrated(live) || len(disown) > 0 {
		operations := append(t.release(live, annotations, label, labelKey), disown...)
		add(Release, releaseText(annotations, label, labelKey, by, live), cluster.PatchApplication(t.cluster, live, operations...))
	}
	if !t.hasBackupFields(live) || !t.ownsSource(live) {
		add(Inline, "restore spec.source as field manager "+t.owner.Name, t.inline(live, t.protected))
	}
	operations, text := t.switchOver(live)
	toInline := live.HasSources() && !t.app.HasSources()
	if toInline {
		// apl-webhook admits the switch only if the same patch sets this annotation. The last step removes it again, so that
		// it permits no later change.
		operations = append(operations, cluster.Annotate(live, argocd.AllowInlineAnnotation, inlineReason))
	}
	if len(operations) > 0 {
		add(Switch, text, cluster.PatchApplication(t.cluster, live, operations...))
	}
	is, was := live.Annotation(argocd.SyncOptionsAnnotation), t.app.Annotation(argocd.SyncOptionsAnnotation)
	switch allowed := toInline || live.Annotation(argocd.AllowInlineAnnotation) != ""; {
	case is != was:
		add(Unprotect, "restore annotation "+argocd.SyncOptionsAnnotation+" to "+cmp.Or(was, "none"), t.unprotect(live))
	case allowed:
		add(Unprotect, "remove annotation "+argocd.AllowInlineAnnotation, t.unprotect(live))
	}
	return list
}

// protect sets Prune=false,Delete=false. The patch tests all annotations, because the sync options may be absent.
func (t target) protect(live *argocd.Application) (operations []cluster.Operation) {
	if annotations := annotationsOf(live.Object()); annotations != nil {
		operations = append(operations, cluster.Test(annotations, "metadata", "annotations"))
	}
	return append(operations, cluster.Annotate(live, argocd.SyncOptionsAnnotation, live.Protection()))
}

// release returns a patch that removes the tracking annotations and label. The patch first tests that Prune=false and
// Delete=false are still set, so that Argo CD cannot delete the Application meanwhile.
func (t target) release(live *argocd.Application, annotations []string, label, labelKey string) []cluster.Operation {
	var operations []cluster.Operation
	if len(annotations) > 0 || label != "" {
		operations = append(operations, cluster.Test(live.Annotation(argocd.SyncOptionsAnnotation), "metadata", "annotations", argocd.SyncOptionsAnnotation))
	}
	if lastAppliedIsMigrated(live) {
		annotations = append(slices.Clone(annotations), argocd.LastApplied)
	}
	for _, key := range annotations {
		operations = append(operations, cluster.ReplaceMetadata("annotations", key, live.Annotation(key), "")...)
	}
	if label == "" {
		return operations
	}
	return append(operations, cluster.ReplaceMetadata("labels", labelKey, label, t.app.Label(labelKey))...)
}

// disown removes the status and operation fields from the managedFields entry of the original field manager. Otherwise
// applying the backup as that manager would delete both fields, and with them Argo CD's history.
func (t target) disown(live *argocd.Application) (operations []cluster.Operation) {
	for i, entry := range managedFields(live) {
		if kubefields.NestedString(entry, "manager") != t.owner.Name || kubefields.NestedString(entry, "operation") != operationApply || kubefields.NestedString(entry, "subresource") != "" {
			continue
		}
		for _, field := range []string{"f:operation", "f:status"} {
			if owned, ok := kubefields.NestedMap(entry, "fieldsV1")[field]; ok {
				at := []string{"metadata", "managedFields", strconv.Itoa(i), "fieldsV1", field}
				operations = append(operations, cluster.Test(owned, at...), cluster.Remove(at...))
			}
		}
	}
	return operations
}

func releaseText(annotations []string, label, labelKey, by string, live *argocd.Application) string {
	what := slices.Clone(annotations)
	if label != "" {
		what = append(what, "label "+labelKey)
	}
	if lastAppliedIsMigrated(live) {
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

// hasBackupFields reports whether the live Application has every field of the backup. It ignores extra fields and the
// sync options annotation.
func (t target) hasBackupFields(live *argocd.Application) bool {
	meta, was := kubefields.NestedMap(live.Object(), "metadata"), argocd.Copy(kubefields.NestedMap(t.plain, "metadata"))
	delete(kubefields.NestedMap(was, "annotations"), argocd.SyncOptionsAnnotation)
	for _, f := range t.app.Finalizers() {
		if !slices.Contains(live.Finalizers(), f) {
			return false
		}
	}
	return covers(normalizedSpec(live), normalizedSpec(t.app)) && covers(kubefields.NestedMap(meta, "labels"), kubefields.NestedMap(was, "labels")) &&
		covers(kubefields.NestedMap(meta, "annotations"), kubefields.NestedMap(was, "annotations"))
}

// covers reports whether two values are equal, ignoring map keys that only the first value has.
func covers(got, want any) bool {
	wantMap, ok := want.(map[string]any)
	if !ok {
		return values.Equal(got, want)
	}
	gotMap, ok := got.(map[string]any)
	if !ok {
		return false
	}
	for key, value := range wantMap {
		if !covers(gotMap[key], value) {
			return false
		}
	}
	return true
}

// inline writes the tree as the original field manager. It uses server-side apply if that manager did, or else a patch.
func (t target) inline(live *argocd.Application, tree map[string]any) cluster.Write {
	return func(ctx context.Context, options cluster.WriteOptions) error {
		options.Manager = t.owner.Name
		if t.owner.Operation != operationApply {
			return cluster.PatchApplication(t.cluster, live, t.additions(live, tree)...)(ctx, options)
		}
		_, err := t.apply(ctx, live, tree, options.DryRun)
		return err
	}
}

// apply sends a server-side apply as the original field manager. It sets the uid and resourceVersion, so that it cannot
// overwrite a concurrent change. A dry run omits the resourceVersion, which would only conflict with status updates.
func (t target) apply(ctx context.Context, live *argocd.Application, tree map[string]any, dryRun bool) (*argocd.Application, error) {
	object := argocd.Copy(tree)
	meta := kubefields.NestedMap(object, "metadata")
	meta["uid"] = live.UID()
	if !dryRun {
		meta["resourceVersion"] = live.ResourceVersion()
	}
	return t.cluster.Apply(ctx, object, cluster.WriteOptions{Manager: t.owner.Name, DryRun: dryRun})
}

// additions returns a patch that sets each field of the tree that is missing or different in the live Application. The
// patch removes no top-level field of the spec. A field that differs, such as spec.source, is replaced as a whole.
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
	set(spec(live), kubefields.NestedMap(tree, "spec"), "spec")
	meta, want := kubefields.NestedMap(live.Object(), "metadata"), kubefields.NestedMap(tree, "metadata")
	for _, kind := range []string{"labels", "annotations"} {
		if kubefields.NestedMap(want, kind) != nil {
			set(kubefields.NestedMap(meta, kind), kubefields.NestedMap(want, kind), "metadata", kind)
		}
	}
	if !sameSet(live.DeclaredFinalizers(), t.app.Finalizers()) && want["finalizers"] != nil {
		operations = append(operations, cluster.Add(slices.Concat(t.app.Finalizers(), live.HookFinalizers()), "metadata", "finalizers"))
	}
	return operations
}

// switchOver returns a patch that removes spec.sources, any other spec field that the backup lacks, and the
// managedFields entries left by the migration. A single patch ensures that Argo CD never sees a mix of both forms.
func (t target) switchOver(live *argocd.Application) (operations []cluster.Operation, text string) {
	is, was := spec(live), spec(t.app)
	liveSpec, backupSpec := normalizedSpec(live), normalizedSpec(t.app)
	var gone, other []string
	for _, key := range slices.Sorted(maps.Keys(is)) {
		at := []string{"spec", key}
		if _, ok := was[key]; !ok {
			operations = append(operations, cluster.Test(is[key], at...), cluster.Remove(at...))
			gone = append(gone, "spec."+key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(was)) {
		// After the inline step, a field differs only if another manager also owns part of it.
		if was[key] != nil && !values.Equal(liveSpec[key], backupSpec[key]) {
			operations = append(operations, cluster.Add(was[key], "spec", key))
			other = append(other, "spec."+key)
		}
	}
	if _, ok := is["source"]; ok && len(operations) > 0 && !slices.Contains(other, "spec.source") {
		operations = append([]cluster.Operation{cluster.Test(is["source"], "spec", "source")}, operations...)
	}
	records := t.dropMigrationManagers(live)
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

// dropMigrationManagers returns a patch that removes the managedFields entries left by the migration. Otherwise those
// entries would co-own fields, which would then remain after the original manager stops applying them.
func (t target) dropMigrationManagers(live *argocd.Application) (operations []cluster.Operation) {
	all := managedFields(live)
	if !slices.ContainsFunc(all, func(e map[string]any) bool { return !t.fromMigration(e) }) {
		return nil // the API server restores managedFields if a patch removes every entry
	}
	for i, entry := range slices.Backward(all) { // backwards, so that earlier indexes stay valid
		if t.fromMigration(entry) {
			at := []string{"metadata", "managedFields", strconv.Itoa(i)}
			operations = append(operations, cluster.Test(entry, at...), cluster.Remove(at...))
		}
	}
	return operations
}

// unprotect restores the backup's sync options and removes the allow-inline annotation. It first applies the backup as
// the original manager, and falls back to a patch if another manager also owns the sync options annotation.
func (t target) unprotect(live *argocd.Application) cluster.Write {
	is, was := live.Annotation(argocd.SyncOptionsAnnotation), t.app.Annotation(argocd.SyncOptionsAnnotation)
	return func(ctx context.Context, options cluster.WriteOptions) error {
		var operations []cluster.Operation
		if reason := live.Annotation(argocd.AllowInlineAnnotation); reason != "" {
			operations = cluster.ReplaceMetadata("annotations", argocd.AllowInlineAnnotation, reason, "")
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
			operations = append(operations, cluster.ReplaceMetadata("annotations", argocd.SyncOptionsAnnotation, is, was)...)
		}
		if len(operations) == 0 {
			return nil
		}
		options.Manager = t.owner.Name
		return cluster.PatchApplication(t.cluster, live, operations...)(ctx, options)
	}
}

// verify checks that an Application without pending steps matches the backup.
func (t target) verify(live *argocd.Application, labelKey string, before *argocd.Application) error {
	annotations, label, _ := t.tracked(live, labelKey)
	switch {
	case live.UID() != before.UID():
		return fmt.Errorf("it was recreated: uid is %s, was %s", live.UID(), before.UID())
	case live.Deleting():
		return errors.New("it is being deleted")
	case !values.Equal(normalizedSpec(live), normalizedSpec(t.app)):
		return errors.New("its spec differs from the backup")
	case len(annotations) > 0 || label != "":
		return errors.New("it is tracked again")
	case !sameSet(live.DeclaredFinalizers(), t.app.Finalizers()):
		return errors.New("its finalizers differ from the backup")
	case lastAppliedIsMigrated(live):
		return errors.New("annotation " + argocd.LastApplied + " still has the migrated spec")
	}
	return nil
}
