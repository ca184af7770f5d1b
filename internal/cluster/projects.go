package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Projects holds the AppProjects of an Argo CD installation.
type Projects struct {
	// List is sorted by name.
	List []argocd.Project
	// Inherited is true if argocd-cm sets globalProjects, so a project may permit more than its own spec does.
	Inherited bool
	// Unknown is the reason why the projects could not be read, if any.
	Unknown string
}

// Projects reads the AppProjects of a namespace. A forbidden request or a missing CRD is reported in Unknown, not as an
// error.
func (c *Client) Projects(ctx context.Context, namespace string) (Projects, error) {
	out, err := c.projects(ctx, namespace)
	if err == nil {
		out.Inherited, err = c.inheritsProjects(ctx, namespace)
	}
	switch {
	case err == nil:
		return out, nil
	case errors.Is(err, ErrForbidden), errors.Is(err, ErrNoKind):
		return Projects{Unknown: err.Error()}, nil
	}
	return Projects{}, err
}

func (c *Client) projects(ctx context.Context, namespace string) (Projects, error) {
	what := call{verb: "list", resource: "appprojects.argoproj.io", namespace: namespace}
	ctx, cancel := c.request(ctx)
	defer cancel()
	body, err := c.argoproj.Get().NamespaceIfScoped(namespace, namespace != "").Resource("appprojects").Do(ctx).Raw()
	if err != nil {
		return Projects{}, c.explain(ctx, what, err)
	}
	var list struct {
		Items []struct {
			Metadata struct{ Name string }
			Spec     struct {
				SourceRepos []string
				SyncWindows []json.RawMessage
			}
		}
	}
	if err := json.Unmarshal(body, &list); err != nil {
		return Projects{}, fmt.Errorf("%s: the response is not an AppProject list", what)
	}
	var out Projects
	for _, item := range list.Items {
		out.List = append(out.List, argocd.Project{Name: item.Metadata.Name, SourceRepos: item.Spec.SourceRepos, SyncWindows: len(item.Spec.SyncWindows)})
	}
	slices.SortFunc(out.List, func(a, b argocd.Project) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

func (c *Client) inheritsProjects(ctx context.Context, namespace string) (bool, error) {
	settings, err := c.settings(ctx, namespace)
	if errors.Is(err, ErrNotFound) {
		return false, nil
	}
	return strings.TrimSpace(settings["globalProjects"]) != "", err
}
