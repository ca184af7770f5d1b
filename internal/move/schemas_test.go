package move_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// published reports whether the webhook gets an app's managed values, from the clone or else from spec.source.
func (s *site) published(name string, fromRepo bool) bool {
	s.Helper()
	request := move.SchemasRequest{EncodeOnly: true}
	if fromRepo {
		s.sync()
		repo, err := s.clone.Open()
		if err != nil {
			s.Fatal(err)
		}
		request.Tree = func() (*repotree.Tree, error) { return repotree.Open(repo.Root()) }
	}
	result, err := move.PublishSchemas(s.Context(), s.deps, request)
	if err != nil {
		s.Fatal(err)
	}
	store := &catalog.Store{}
	for _, object := range result.Objects {
		store.Put(object)
	}
	_, found := store.Catalog().Managed(app.ID{Namespace: "shop", Release: name})
	return found
}

func TestPlaceholdersArePublished(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "mailer: {password: CHANGE_ME}", "db": "a: 1"})
	s.apps["db"].values = "password: warm-kettle-19"
	if !s.published("web", true) || !s.published("web", false) {
		t.Error("a placeholder keeps the values from the webhook")
	}
	if s.published("db", false) {
		t.Error("a secret is published")
	}
}
