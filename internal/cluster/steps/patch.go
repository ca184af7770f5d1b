package steps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

type patcher interface {
	Patch(context.Context, string, string, []cluster.Operation, cluster.WriteOptions) (*argocd.Application, error)
}

// Application returns the kubectl arguments that select an Application.
func Application(namespace, name string) string {
	return "applications.argoproj.io " + name + " -n " + namespace
}

// Patch returns a Write that patches an Application. It fails if the Application was recreated since it was read.
func Patch(c patcher, live *argocd.Application, operations ...cluster.Operation) Write {
	operations = append([]cluster.Operation{cluster.Test(live.UID(), "metadata", "uid")}, operations...)
	return func(ctx context.Context, options cluster.WriteOptions) error {
		_, err := c.Patch(ctx, live.Namespace(), live.Name(), operations, options)
		return err
	}
}

// Annotate returns the patch operation that sets an annotation, creating the map if needed.
func Annotate(live *argocd.Application, key, value string) cluster.Operation {
	if kubefields.NestedMap(live.Object(), "metadata", "annotations") == nil {
		return cluster.Add(map[string]any{key: value}, "metadata", "annotations")
	}
	return cluster.Add(value, "metadata", "annotations", key)
}

// Replace returns patch operations that change a label or an annotation, provided that it still has its old value. The
// field argument is "labels" or "annotations". An empty new value removes the key.
func Replace(field, key, old, value string) []cluster.Operation {
	change := cluster.Add(value, "metadata", field, key)
	if value == "" {
		change = cluster.Remove("metadata", field, key)
	}
	return []cluster.Operation{cluster.Test(old, "metadata", field, key), change}
}
