package cluster

import (
	"bytes"
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// ListOptions configures a list request.
type ListOptions struct {
	// Namespace limits the list to one namespace. Empty means all namespaces.
	Namespace string
	// Progress is called after each chunk with the number of objects read so far. It may be nil.
	Progress func(done int)
}

func (o ListOptions) reportProgress(done int) {
	if o.Progress != nil {
		o.Progress(done)
	}
}

// Applications lists Applications in chunks. The result is a consistent snapshot: the list restarts if its continue
// token expires. Numbers, nulls and unknown fields are preserved exactly.
//
// The error can wrap ErrForbidden, ErrNoKind or ErrUnreachable, and suggests a next step.
func (c *Client) Applications(ctx context.Context, options ListOptions) ([]*argocd.Application, error) {
	path := "/apis/" + argocd.APIVersion
	if options.Namespace != "" {
		path += "/namespaces/" + options.Namespace
	}
	var apps []*argocd.Application
	err := c.readList(ctx, listing{
		path:  path + "/applications",
		begin: func() { apps = nil },
		take: func(body []byte) (err error) {
			if apps, err = readChunk(body, apps); err == nil {
				options.reportProgress(len(apps))
			}
			return err
		},
	})
	if err != nil {
		what := call{verb: "list", resource: "applications.argoproj.io", namespace: options.Namespace}
		return nil, c.explain(ctx, what, err)
	}
	return apps, nil
}

// Everywhere lists the Applications of all namespaces. If that is forbidden, it lists only the given namespace, usually
// Argo CD's, and returns the first attempt's error as its second result. The last result is as for Client.Applications.
func (c *Client) Everywhere(ctx context.Context, namespace string, progress func(done int)) (apps []*argocd.Application, denied, err error) {
	apps, err = c.Applications(ctx, ListOptions{Progress: progress})
	if !errors.Is(err, ErrForbidden) {
		return apps, nil, err
	}
	denied = err
	apps, err = c.Applications(ctx, ListOptions{Namespace: namespace, Progress: progress})
	if err != nil {
		return nil, nil, err
	}
	return apps, denied, nil
}

func readChunk(body []byte, apps []*argocd.Application) ([]*argocd.Application, error) {
	_, err := argocd.Read("the cluster's list", bytes.NewReader(body), func(a *argocd.Application) error {
		a.File, a.Line = "", 0 // a position in the server's response is useless to the user
		apps = append(apps, a)
		return nil
	})
	return apps, err
}
