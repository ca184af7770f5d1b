package syncrules

import "github.com/argoproj/gitops-engine/pkg/sync/common"

// Options holds the sync options of an Application that decide how its objects are sent.
type Options struct {
	ServerSideApply, Replace bool
}

// OptionsOf returns the options of an Application.
func OptionsOf(app interface{ HasSyncOption(string) bool }) Options {
	return Options{ServerSideApply: app.HasSyncOption(common.SyncOptionServerSideApply), Replace: app.HasSyncOption(common.SyncOptionReplace)}
}

// ServerSide reports whether a sync uses server-side apply for the object.
func (o Options) ServerSide(object map[string]any) bool {
	if o.replaces(object) || hasOption(object, common.SyncOptionDisableServerSideApply) {
		return false
	}
	return o.ServerSideApply || hasOption(object, common.SyncOptionServerSideApply)
}

func (o Options) replaces(object map[string]any) bool {
	return o.Replace || hasOption(object, common.SyncOptionReplace)
}

// AlwaysRecreates reports whether each sync of the object deletes it first. Argo CD only updates a CRD or a Namespace.
func (o Options) AlwaysRecreates(object map[string]any) bool {
	if object["kind"] == "CustomResourceDefinition" || object["kind"] == "Namespace" {
		return false
	}
	return hasOption(object, common.SyncOptionForce) && o.replaces(object)
}

// Forces reports whether a sync deletes the object if its update is refused. Server-side apply cannot be forced.
func (o Options) Forces(object map[string]any) bool {
	return hasOption(object, common.SyncOptionForce) && !o.ServerSide(object)
}

// TriesUpdate reports whether a sync sends the object as an update of the old one, at least at first.
func (o Options) TriesUpdate(before, after map[string]any) bool {
	return Updated(before, after) || (survives(before, after) && !o.AlwaysRecreates(after))
}

// ForcesAway reports whether an immutable field is no obstacle, because the sync then creates the object again.
func (o Options) ForcesAway(before, after map[string]any) bool {
	return o.Forces(after) && !Updated(before, after)
}
