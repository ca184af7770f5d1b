package export

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// Declared returns the declared form of an object of any kind: argocd.DeclaredForm, less what a controller has added to its metadata
// and what API types leave in those of the templates in it. Nothing is left out for being empty. The tree shares nothing with the object,
// and is its own declared form.
//
// Of its finalizers those stay that somebody declared; the instance label goes where it names the Application that tracks the object, as do Flux's. Of Kubernetes' own kinds
// withoutAssigned takes more.
func Declared(object map[string]any, tracking Tracking) map[string]any {
	out := argocd.DeclaredForm(object)
	metadata := at(out, "metadata")
	if list, there := metadata["finalizers"].([]any); there {
		if list = declaredFinalizers(object, list); len(list) > 0 {
			metadata["finalizers"] = list
		} else {
			delete(metadata, "finalizers")
		}
	}
	records := fluxLabels()
	if key, there := tracking.label(object); there {
		records = append(records, key)
	}
	dropFrom(metadata, "labels", records...)
	if served(object) {
		withoutAssigned(out, object)
	}
	withoutInjectedCA(out, object)
	cleanTemplates(out["spec"])
	return out
}

// served tells whether an API server has had the object. What none has had was declared whole.
func served(object map[string]any) bool { return kube.FromCluster(at(object, "metadata")) }

// declaredFinalizers returns those of the list that somebody declared, by what kubectl apply noted or by who owns them. The one by which
// an Application takes along what it deploys, and a project outlives its Applications, is declared on any: Argo CD adds none by itself.
// An object that no server has seen holds declared ones only.
func declaredFinalizers(object map[string]any, list []any) []any {
	if !served(object) {
		return list
	}
	declared, _ := at(applied(object), "metadata")["finalizers"].([]any)
	return slices.DeleteFunc(slices.Clone(list), func(finalizer any) bool {
		name, _ := finalizer.(string)
		switch {
		case strings.HasPrefix(text(object, "apiVersion"), argoGroup+"/") && (name == argocd.ResourcesFinalizer || strings.HasPrefix(name, argocd.ResourcesFinalizer+"/")):
			return false
		case slices.Contains(declared, finalizer):
			return false
		}
		return !managedBy(object, func(manager map[string]any) bool {
			_, owns := at(manager, "fieldsV1", "f:metadata", "f:finalizers")[`v:"`+name+`"`]
			return owns && text(manager, "operation") == "Apply"
		})
	})
}

// cleanTemplates drops creationTimestamp: null from the metadata of the object templates in a spec, where Go's API types write it. Such a
// key elsewhere, and all that Helm is given, is somebody's data.
func cleanTemplates(value any) {
	switch x := value.(type) {
	case []any:
		for _, item := range x {
			cleanTemplates(item)
		}
	case map[string]any:
		for key, child := range x {
			switch {
			case key == "valuesObject", key == "values":
				continue
			case isTemplate(key):
				cleanMetadata(child)
			}
			cleanTemplates(child)
		}
	}
}

// isTemplate tells by its key whether a field holds a template of objects, or a list of them: template, jobTemplate, volumeClaimTemplates.
func isTemplate(key string) bool {
	key = strings.TrimSuffix(strings.ToLower(key), "s")
	return strings.HasSuffix(key, "template")
}

func cleanMetadata(template any) {
	list, ok := template.([]any)
	if !ok {
		list = []any{template}
	}
	for _, item := range list {
		object, _ := item.(map[string]any)
		metadata := at(object, "metadata")
		if value, there := metadata["creationTimestamp"]; there && value == nil {
			delete(metadata, "creationTimestamp")
		}
	}
}
