package argocd

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// ResourcesFinalizer makes Argo CD delete an Application's resources along with the Application. An optional suffix
// selects the propagation policy.
const ResourcesFinalizer = "resources-finalizer.argocd.argoproj.io"

// Finalizers returns metadata.finalizers.
func (a *Application) Finalizers() []string {
	return kubefields.NestedStrings(a.metadata(), "finalizers")
}

// CascadeFinalizers returns the finalizers that cause a cascading delete: ResourcesFinalizer, alone or with any suffix,
// such as /foreground or /background.
func (a *Application) CascadeFinalizers() []string {
	return slices.DeleteFunc(a.Finalizers(), func(name string) bool {
		return name != ResourcesFinalizer && !strings.HasPrefix(name, ResourcesFinalizer+"/")
	})
}

// HookFinalizer reports whether name is a finalizer that Argo CD adds and removes itself, depending on whether the
// chart has pre-delete or post-delete hooks. Such a finalizer must not be committed, because syncs would reapply it
// after the hooks are gone.
func HookFinalizer(name string) bool {
	name, _, _ = strings.Cut(name, "/")
	return name == "pre-delete-finalizer.argocd.argoproj.io" || name == "post-delete-finalizer.argocd.argoproj.io"
}

// HookFinalizers returns the finalizers for which HookFinalizer is true.
func (a *Application) HookFinalizers() []string {
	return slices.DeleteFunc(a.Finalizers(), func(name string) bool { return !HookFinalizer(name) })
}

// DeclaredFinalizers returns the finalizers for which HookFinalizer is false.
func (a *Application) DeclaredFinalizers() []string {
	return slices.DeleteFunc(a.Finalizers(), HookFinalizer)
}
