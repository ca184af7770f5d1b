package reconcile

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// An app that is enabled again must not sync before it reads git: some overrides take effect only when an object is
// created. Nor may it sync its managed file, which is as old as the day it was disabled. So its Application file returns
// at once, as a placeholder that Argo CD does not sync. The commit with the operator's values replaces the placeholder.

const (
	ruleAwaited   = "app-awaits-operator"
	reasonAwaited = "enabled again; waits for apl-operator"
)

// hasPlaceholder reports whether the app's Application file is a placeholder.
func (d *decision) hasPlaceholder() bool {
	return d.file != nil && d.file.application != nil && d.file.application.Annotation(argocd.AwaitsOperator) != ""
}

// planPlaceholder writes a placeholder if the settings enable an app with overrides again, and the operator has yet to
// create it. Otherwise it plans nothing.
func (d *decision) planPlaceholder(ctx context.Context) error {
	if _, excluded := d.in.Config.Excluded(d.id); excluded || d.in.Live[d.id] {
		return nil
	}
	if d.in.Gate == nil || d.applied.Stopped() {
		return nil
	}
	if on, _, _ := d.in.Gate(d.id); !on || applied.WasDeleted(ctx, d.log(), d.id) { // Such an app has another switch than the one that we read.
		return nil
	}
	text, _, err := d.readOrFollow(layout.CustomFile(d.id))
	if custom, _ := values.DecodeObject("", text); err != nil || len(custom) == 0 {
		return err
	}
	if disabled, err := d.wasDisabled(ctx); err != nil || !disabled {
		return err
	}
	object := d.deletedApplication(ctx)
	if object == nil { // The app then returns to git once the operator has created it.
		return ctx.Err()
	}
	metadata := values.Path{}.Key("metadata")
	values.Put(object, metadata.Key("annotations").Key(argocd.SkipReconcile), "true")
	values.Put(object, metadata.Key("annotations").Key(argocd.AwaitsOperator), "true")
	delete(kubefields.NestedMap(object, "metadata"), "finalizers") // Argo CD would not finish a deletion.
	text, err = values.Marshal(object)
	if err != nil {
		return err
	}
	if text, err = d.withValuesRepo(text); err != nil {
		return nil //nolint:nilerr // The operator's Application has no such conflict.
	}
	d.Action, d.Reason = Add, reasonAwaited
	if blocked, err := d.blockIfFileConflict(); blocked || err != nil {
		return err
	}
	d.write(layout.ApplicationFile(d.id), nil, text, "")
	d.noteAwaited()
	return nil
}

// deletedApplication returns the app's Application file as it was before its deletion, or nil if the history lacks it.
func (d *decision) deletedApplication(ctx context.Context) map[string]any {
	log, path := d.log(), layout.ApplicationFile(d.id)
	if log == nil {
		return nil
	}
	deletion, err := log.LastChange(ctx, log.Head, path)
	if err != nil || len(deletion.Parents) == 0 {
		return nil
	}
	version, err := log.Version(deletion.Parents[0], path)
	if err != nil || version == "" {
		return nil
	}
	text, err := log.Read(version)
	if err != nil {
		return nil
	}
	object, _ := values.DecodeObject(path, text) // An invalid file gives no Application.
	file, err := argocd.New(object)
	if err != nil {
		return nil
	}
	if form, moved := file.InNewForm(); !moved || form.ID != d.id {
		return nil
	}
	return object
}

func (d *decision) noteAwaited() {
	f := finding.Finding{Rule: ruleAwaited, Severity: finding.Warning, File: layout.ApplicationFile(d.id),
		Message: "Argo CD does not sync the app until git has the values that apl-operator is about to compute",
		Next:    "after its round, run " + finding.Command("kubectl apl reconcile --push") + " again"}
	if d.unattended() {
		f.Severity = finding.Info
		f.Next = ""
	}
	d.add(f)
}
