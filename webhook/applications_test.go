package webhook

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// edit changes an Application.
type edit func(metadata, spec map[string]any)

// application is what migrate writes for the app NAMESPACE/web, with changes.
func application(namespace string, edits ...edit) map[string]any {
	metadata := map[string]any{
		"name": namespace + "-web", "namespace": argocd.Namespace, "labels": map[string]any{"otomi.io/app": "managed"},
		"annotations": map[string]any{argocd.SyncOptionsAnnotation: "Prune=false,Delete=false"},
	}
	spec := map[string]any{
		"project": "default", "destination": map[string]any{"server": argocd.InCluster, "namespace": namespace},
		"sources": []any{
			map[string]any{"repoURL": "https://git.example.com/apl/core.git", "path": "charts/web", "targetRevision": "v1",
				"helm": map[string]any{"releaseName": "web", "valueFiles": []any{managedOf(namespace), customOf(namespace)}}},
			map[string]any{"repoURL": "https://git.example.com/values.git", "targetRevision": "main", "ref": "values"},
		},
	}
	for _, e := range edits {
		e(metadata, spec)
	}
	return map[string]any{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": metadata, "spec": spec}
}

func managedOf(namespace string) string {
	return "$values/env/values/" + namespace + "/web/values.managed.yaml"
}

func customOf(namespace string) string {
	return "$values/env/values/" + namespace + "/web/values.custom.yaml"
}

func sourceOf(spec map[string]any, i int) map[string]any {
	return spec["sources"].([]any)[i].(map[string]any)
}

// files has the Application read other value files; M and C stand for the two that it should read.
func files(list ...string) edit {
	return func(_, spec map[string]any) {
		namespace := spec["destination"].(map[string]any)["namespace"].(string)
		out := []any{}
		for _, name := range list {
			name = strings.ReplaceAll(strings.ReplaceAll(name, "M", managedOf(namespace)), "C", customOf(namespace))
			out = append(out, name)
		}
		sourceOf(spec, 0)["helm"].(map[string]any)["valueFiles"] = out
	}
}

func inSpec(key string, value any) edit { return func(_, spec map[string]any) { spec[key] = value } }

func label(value string) edit {
	return func(metadata, _ map[string]any) { metadata["labels"] = map[string]any{"otomi.io/app": value} }
}

// leftover puts back spec.source beside sources, as the operator does.
func leftover(_, spec map[string]any) {
	spec["source"] = map[string]any{"repoURL": "https://git.example.com/apl/core.git", "path": "charts/web", "targetRevision": "v1",
		"helm": map[string]any{"releaseName": "web", "values": "a: " + planted}}
}

// inline is an Application that is not moved.
func inline(metadata, spec map[string]any) {
	leftover(metadata, spec)
	delete(spec, "sources")
}

func generated(metadata, _ map[string]any) {
	metadata["ownerReferences"] = []any{map[string]any{"apiVersion": argocd.APIVersion, "kind": "ApplicationSet", "name": "apps", "uid": "u1"}}
}
