package cluster

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

type patcher interface {
	Patch(context.Context, string, string, []Operation, WriteOptions) (*argocd.Application, error)
}

// KubectlArguments returns the kubectl arguments that select an Application.
func KubectlArguments(namespace, name string) string {
	return "applications.argoproj.io " + name + " -n " + namespace
}

// PatchApplication returns a Write that patches an Application. It fails if the Application was recreated since it was read.
func PatchApplication(c patcher, live *argocd.Application, operations ...Operation) Write {
	operations = append([]Operation{Test(live.UID(), "metadata", "uid")}, operations...)
	return func(ctx context.Context, options WriteOptions) error {
		_, err := c.Patch(ctx, live.Namespace(), live.Name(), operations, options)
		return err
	}
}

// Annotate returns the patch operation that sets an annotation, creating the map if needed.
func Annotate(live *argocd.Application, key, value string) Operation {
	if kubefields.NestedMap(live.Object(), "metadata", "annotations") == nil {
		return Add(map[string]any{key: value}, "metadata", "annotations")
	}
	return Add(value, "metadata", "annotations", key)
}

// ReplaceMetadata returns patch operations that change a label or an annotation, provided that it still has its old value. The
// field argument is "labels" or "annotations". An empty new value removes the key.
func ReplaceMetadata(field, key, old, value string) []Operation {
	change := Add(value, "metadata", field, key)
	if value == "" {
		change = Remove("metadata", field, key)
	}
	return []Operation{Test(old, "metadata", field, key), change}
}
