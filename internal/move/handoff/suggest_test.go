package handoff_test

import (
	"context"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
)

// lister is a cluster that lists one Application and finds none by name.
type lister struct {
	handoff.Cluster
	app *argocd.Application
	err error
}

func (lister) Live(context.Context, map[string]any) (map[string]any, error) {
	return nil, cluster.ErrNotFound
}

func (l lister) Applications(context.Context, cluster.ListOptions) ([]*argocd.Application, error) {
	if l.err != nil {
		return nil, l.err
	}
	return []*argocd.Application{l.app}, nil
}

func TestSuggestsApp(t *testing.T) {
	a, err := argocd.New(tree(t, moved))
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		typed   string
		listErr error
		want    string
	}{
		{"app/docs/wikki", nil, "did you mean docs/wiki?"},
		{"app/wikki", nil, "did you mean docs/wiki?"},
		{"app/mail/relay", nil, "lists all apps"},
		{"app/docs/wikki", cluster.ErrForbidden, "lists all apps"},
	} {
		options := handoff.Options{Component: tc.typed, Namespace: "argocd"}
		_, err := handoff.New(t.Context(), lister{app: a, err: tc.listErr}, options)
		if err == nil || !strings.HasSuffix(err.Error(), tc.want) {
			t.Errorf("%s: got %v, want %q", tc.typed, err, tc.want)
		}
	}
}
