package syncrules

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// Options holds the settings of an Application that decide how its objects are sent.
type Options struct {
	ServerSideApply, Replace bool
	// ServerSideDiff is true if Argo CD compares objects by a dry run of server-side apply.
	ServerSideDiff bool
	// DiffIsAssumed is true if only a version of Argo CD that nobody has named turns ServerSideDiff on.
	DiffIsAssumed bool
	// NoValidation is Validate=false, and SkipsMissingKinds is SkipDryRunOnMissingResource=true.
	NoValidation, SkipsMissingKinds bool
	// NoNamespace is true if the destination has no namespace.
	NoNamespace bool
	// ServerSideRBAC is true for a version of Argo CD that runs no kubectl auth reconcile before a server-side apply.
	ServerSideRBAC bool
	// ReconcilesReplace is true for an older version, which runs that before a replace too.
	ReconcilesReplace bool
	// RefusesForce is true for a version of Argo CD in which Force=true fails a server-side apply.
	RefusesForce bool
	// Force is true if the live object has Force=true; see WithLive.
	Force bool
}

// OptionsOf returns the options of an Application, which may be nil.
func OptionsOf(app *argocd.Application) Options { return OptionsWith(app, false) }

// OptionsWith is like OptionsOf for an Argo CD whose own setting for server-side diff is known.
func OptionsWith(app *argocd.Application, serverSideDiff bool) Options {
	if app == nil {
		return Options{}
	}
	compares := func(option string) bool {
		return annotated(app.Object(), "argocd.argoproj.io/compare-options", option)
	}
	destination := kubefields.NestedMap(app.Object(), "spec", "destination")
	return Options{
		ServerSideApply:   app.HasSyncOption(serverSideApply),
		Replace:           app.HasSyncOption(ReplaceOption),
		ServerSideDiff:    (serverSideDiff || compares("ServerSideDiff=true")) && !compares("ServerSideDiff=false"),
		NoValidation:      app.HasSyncOption(noValidation),
		SkipsMissingKinds: app.HasSyncOption(skipMissingKinds),
		NoNamespace:       destination != nil && kubefields.NestedString(destination, "namespace") == "",
	}
}

// WithLive returns the options for the update of a live object, which may be nil. Force=true and Replace=true can still
// count in the sync that removes them from the object.
func (o Options) WithLive(live, after map[string]any, version argoversion.Version) Options {
	lingers := func(option string) bool {
		return HasOption(live, option) && !HasOption(after, option) && version.Has(argoversion.OptionsOfLiveObject)
	}
	o.Force = lingers(ForceOption)
	o.Replace = o.Replace || lingers(ReplaceOption)
	return o
}

func (o Options) hasForce(object map[string]any) bool {
	return o.Force || HasOption(object, ForceOption)
}

// updates is like Updated, with the options of the live object.
func (o Options) updates(before, after map[string]any) bool {
	return updated(before, after, o.hasForce(after))
}

// ClientSide reports whether a sync uses client-side apply for the object, which copies it into an annotation.
func (o Options) ClientSide(object map[string]any) bool {
	return !o.Replaces(object) && !o.ServerSide(object)
}

// DiffsOnServer reports whether Argo CD sends the object in a server-side diff. It compares no hooks.
func (o Options) DiffsOnServer(object map[string]any) bool {
	return o.ServerSideDiff && !IsHook(object)
}

// MayBePartial reports whether the object can have only some fields of one that something else has created.
func (o Options) MayBePartial(object map[string]any) bool {
	return o.ServerSide(object) && (o.NoValidation || Partial(object))
}

// MayLackKind reports whether a sync starts although the cluster does not serve the object's kind yet.
func (o Options) MayLackKind(object map[string]any) bool {
	return o.SkipsMissingKinds || HasOption(object, skipMissingKinds)
}

// Rebinds reports whether a sync runs kubectl auth reconcile for the object, which gives a binding another role by
// creating it again.
func (o Options) Rebinds(object map[string]any) bool {
	isSkipped := (o.Replaces(object) && !o.ReconcilesReplace) || (o.ServerSideRBAC && o.ServerSide(object))
	return object["apiVersion"] == "rbac.authorization.k8s.io/v1" && !isSkipped
}

// ServerSide reports whether a sync uses server-side apply for the object.
func (o Options) ServerSide(object map[string]any) bool {
	if o.Replaces(object) || HasOption(object, noServerSideApply) {
		return false
	}
	return o.ServerSideApply || HasOption(object, serverSideApply)
}

// Replaces reports whether a sync uses kubectl replace or create for the object, and no apply.
func (o Options) Replaces(object map[string]any) bool {
	return o.Replace || HasOption(object, ReplaceOption)
}

// AlwaysRecreates reports whether each sync of the object deletes it first. Argo CD only updates a CRD or a Namespace.
func (o Options) AlwaysRecreates(object map[string]any) bool {
	if object["kind"] == "CustomResourceDefinition" || object["kind"] == "Namespace" {
		return false
	}
	return o.hasForce(object) && o.Replaces(object)
}

// Forces reports whether a sync deletes the object if its update is refused. Server-side apply cannot be forced.
func (o Options) Forces(object map[string]any) bool {
	return o.hasForce(object) && !o.ServerSide(object)
}

// ForcesServerSide reports whether the object has Force=true, and gets a server-side apply; see RefusesForce.
func (o Options) ForcesServerSide(object map[string]any) bool {
	return o.hasForce(object) && o.ServerSide(object)
}

// TriesUpdate reports whether a sync sends the object as an update of the old one, at least at first.
func (o Options) TriesUpdate(before, after map[string]any) bool {
	return o.updates(before, after) || (survives(before, after) && !o.AlwaysRecreates(after))
}

// ForcesAway reports whether an immutable field is no obstacle, because the sync then creates the object again.
func (o Options) ForcesAway(before, after map[string]any) bool {
	return o.Forces(after) && !o.updates(before, after)
}
