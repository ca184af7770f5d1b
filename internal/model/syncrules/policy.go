package syncrules

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// The sync options of an Application that messages name.
const (
	CreateNamespaceOption = "CreateNamespace=true"
	FailOnSharedOption    = "FailOnSharedResource=true"
)

// Policy holds the settings of an Application that decide when it syncs, and which objects a sync takes.
type Policy struct {
	Automated bool
	// IsSkipped is true if Argo CD neither compares nor syncs the app.
	IsSkipped bool
	// Prunes is true if the app deletes by itself what it no longer renders, and AllowsEmpty if that may be all.
	Prunes, AllowsEmpty bool
	// RespectsIgnored is true if a sync keeps the live value of an ignored field.
	RespectsIgnored bool
	// OnlyOutOfSync is true if a sync passes over the objects that have not changed.
	OnlyOutOfSync                   bool
	CreatesNamespace, FailsOnShared bool

	app *argocd.Application
}

// PolicyOf returns the policy of an Application, which may be nil.
func PolicyOf(app *argocd.Application) Policy {
	if app == nil {
		return Policy{}
	}
	return Policy{
		Automated: app.Automated(), Prunes: app.Automated() && app.Automation()["prune"] == true, AllowsEmpty: app.Automation()["allowEmpty"] == true,
		RespectsIgnored: app.HasSyncOption("RespectIgnoreDifferences=true"), OnlyOutOfSync: app.HasSyncOption("ApplyOutOfSyncOnly=true"),
		CreatesNamespace: app.HasSyncOption(CreateNamespaceOption), FailsOnShared: app.HasSyncOption(FailOnSharedOption),
		IsSkipped: argocd.SkipsReconcile(app.Annotation(argocd.SkipReconcile)), app: app,
	}
}

// WithManualDefaults returns the policy for the syncs that a RollingSync starts. They obey syncPolicy.manualDefaults, which prunes
// unless it says otherwise.
func (p Policy) WithManualDefaults() Policy {
	if p.app == nil {
		return p
	}
	if defaults, isSet := kubefields.Nested[any](p.app.Object(), "spec", "syncPolicy", "manualDefaults").(object); isSet {
		p.Prunes = defaults["prune"] != false
	}
	return p
}

// HasDeletionOption reports whether an option such as NeverPrune applies to an object, which may be nil. The object's
// own option of that name wins over the Application's.
func (p Policy) HasDeletionOption(tree object, option string, version argoversion.Version) bool {
	name, _, _ := strings.Cut(option, "=")
	hasOwn := strings.Contains(kubefields.NestedString(tree, "metadata", "annotations", argocd.SyncOptionsAnnotation), name+"=")
	if hasOwn {
		return HasOption(tree, option)
	}
	return p.app != nil && p.app.HasSyncOption(option) && version.Has(argoversion.PruneOptionsOfApp)
}
