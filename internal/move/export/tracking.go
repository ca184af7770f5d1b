package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// Tracking describes how GitOps tools mark the objects that they manage. The zero value describes a cluster without
// Argo CD. Flux is detected without configuration.
type Tracking struct {
	// ArgoCD holds the settings of argocd-cm, or nil if it does not exist. If Method is empty, both the annotation and the
	// label are checked, because the default differs between Argo CD versions.
	ArgoCD *argocd.Tracking
	// Applications lists the names of all Applications, or is nil if they are unknown. An instance label that matches none
	// of these names is ignored, because Helm charts use that label for the release name.
	Applications []string
}

func (t Tracking) owners(object map[string]any) []string {
	if t.ArgoCD == nil {
		return nil
	}
	var out []string
	metadata := kubefields.NestedMap(object, "metadata")
	if t.ArgoCD.Method != argocd.ByLabel {
		name, what, _ := strings.Cut(text(kubefields.NestedMap(metadata, "annotations"), argocd.TrackingID), ":")
		if name != "" && what == trackingSuffix(object) {
			out = append(out, name)
		}
	}
	if t.ArgoCD.Method == argocd.ByLabel || t.ArgoCD.Method == "" {
		if name := t.applicationFor(text(kubefields.NestedMap(metadata, "labels"), t.ArgoCD.LabelKey)); name != "" && !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out
}

// applicationFor returns the name of the Application that an instance label refers to, or "".
func (t Tracking) applicationFor(label string) string {
	if t.Applications == nil {
		return label
	}
	i := slices.IndexFunc(t.Applications, func(name string) bool { return argocd.LabelNames(label, name) })
	if i < 0 {
		return ""
	}
	return t.Applications[i]
}

// trackingSuffix returns the part of a tracking ID that identifies the given object. Argo CD ignores an ID that
// identifies another object, because such an ID must have been copied.
func trackingSuffix(object map[string]any) string {
	group, _, grouped := strings.Cut(text(object, "apiVersion"), "/")
	if !grouped {
		group = ""
	}
	metadata := kubefields.NestedMap(object, "metadata")
	return fmt.Sprintf("%s/%s:%s/%s", group, text(object, "kind"), text(metadata, "namespace"), text(metadata, "name"))
}

// label returns the key of the instance label, and reports whether Argo CD set that label on the object. With
// annotation tracking, Argo CD writes no label, so a label with the default key must come from the chart.
func (t Tracking) label(object map[string]any) (key string, names bool) {
	if t.ArgoCD == nil || t.ArgoCD.Method == argocd.ByAnnotation && t.ArgoCD.LabelKey == argocd.DefaultInstanceLabel {
		return "", false
	}
	value := text(kubefields.NestedMap(object, "metadata", "labels"), t.ArgoCD.LabelKey)
	return t.ArgoCD.LabelKey, slices.ContainsFunc(t.owners(object), func(owner string) bool { return argocd.LabelNames(value, owner) })
}

// fluxLabels returns the keys of Flux's ownership labels.
func fluxLabels() []string {
	return []string{"kustomize.toolkit.fluxcd.io/name", "kustomize.toolkit.fluxcd.io/namespace", "helm.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/namespace"}
}

// fluxManagers returns the names of Flux's field managers, the only marker that all Flux versions set.
func fluxManagers() []string {
	return []string{"flux-client-side-apply", "kustomize-controller", "helm-controller"}
}

// appliedByFlux reports whether Flux manages any of the object's fields. Subresources such as status do not count.
func appliedByFlux(object map[string]any) bool {
	return managedBy(object, func(manager map[string]any) bool {
		return text(manager, "subresource") == "" && slices.Contains(fluxManagers(), text(manager, "manager"))
	})
}

// By describes the Application or tool that manages the object, or returns "" if there is none. The file argument is
// the object's path in the values repo. The Application that syncs this file's folder does not count.
func (t Tracking) By(object map[string]any, file string) string {
	folder, _ := argocd.FolderAppOf(file)
	for _, owner := range t.owners(object) {
		if owner != folder || folder == "" {
			return "Argo CD Application " + owner
		}
	}
	if appliedByFlux(object) {
		return "Flux"
	}
	return ""
}

// defaultTracking returns the settings to assume if argocd-cm is unusable.
func defaultTracking() argocd.Tracking {
	return argocd.Tracking{LabelKey: argocd.DefaultInstanceLabel}
}
