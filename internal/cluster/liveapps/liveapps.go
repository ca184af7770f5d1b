// Package liveapps looks up Applications in a cluster, and finds other controllers that write to those Applications,
// such as apl-operator.
package liveapps

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Getter reads one Application.
type Getter interface {
	Application(ctx context.Context, namespace, name string) (*argocd.Application, error)
}

// Get returns an Application. It returns nil and no error if the Application does not exist.
func Get(ctx context.Context, c Getter, namespace, name string) (*argocd.Application, error) {
	live, err := c.Application(ctx, namespace, name)
	if errors.Is(err, cluster.ErrNotFound) {
		return nil, nil
	}
	return live, err
}

// Named reports whether any of the given names refers to the app, either by its ID or by its Application's name.
func Named(id app.ID, names ...string) bool {
	return slices.Contains(names, id.String()) || slices.Contains(names, id.Name())
}

// Lister lists Applications.
type Lister interface {
	Applications(ctx context.Context, options cluster.ListOptions) ([]*argocd.Application, error)
}

// Suggest returns a "did you mean" hint from the live platform apps. It returns "" if they cannot be listed.
func Suggest(ctx context.Context, client Lister, namespace, typed string) string {
	return inventory.SimilarNames(typed, Known(ctx, client, namespace))
}

// Known returns the live platform apps whose Applications are named after them.
func Known(ctx context.Context, client Lister, namespace string) []app.ID {
	list, _ := client.Applications(ctx, cluster.ListOptions{Namespace: namespace}) // After an error, no app is known.
	return inventory.PlatformApps(slices.DeleteFunc(list, func(a *argocd.Application) bool {
		id, err := a.ID()
		return err != nil || id.Name() != a.Name()
	}))
}
