package remove_test

import (
	"context"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/remove"
)

// lister is a cluster that lists one Application and finds none by name.
type lister struct {
	remove.Cluster
	app *argocd.Application
	err error
}

func (lister) Application(context.Context, string, string) (*argocd.Application, error) {
	return nil, cluster.ErrNotFound
}

func (l lister) Applications(context.Context, cluster.ListOptions) ([]*argocd.Application, error) {
	if l.err != nil {
		return nil, l.err
	}
	return []*argocd.Application{l.app}, nil
}

func TestSuggestsApp(t *testing.T) {
	a, err := argocd.New(object(t, wiki))
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		typed   string
		listErr error
		want    string
	}{
		{"docs/wikki", nil, "app not found; did you mean docs/wiki?"},
		{"docs-wikki", nil, "app not found; did you mean docs/wiki?"},
		{"mail/relay", nil, "app not found"},
		{"docs/wikki", cluster.ErrForbidden, "app not found"},
	} {
		in := remove.Input{Cluster: lister{app: a, err: tc.listErr}, Repo: repo{}, Namespace: "argocd"}
		plan, err := remove.New(t.Context(), in, remove.Options{App: tc.typed})
		if err != nil || plan.Action != remove.Gone || len(plan.Findings) != 1 || plan.Findings[0].Message != tc.want {
			t.Errorf("%s: got %+v, %v, want %q", tc.typed, plan, err, tc.want)
		}
	}
}
