package inventory_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

func platform(t *testing.T) []app.ID {
	t.Helper()
	ids, err := inventory.IDs(strings.Fields(`harbor/harbor harbor/harbor-otomi-db harbor/harbor monitoring/prometheus-operator
		shop/cache mail/cache a-b/c a/b-c other/harbor-harbor gitea/gitea-otomi-db`), nil)
	if err != nil {
		t.Fatal(err)
	}
	return ids
}

func TestIDs(t *testing.T) {
	for name, tc := range map[string]struct{ reason, want, problem string }{
		"harbor":        {reason: "a release name wins over a namespace and longer names", want: "harbor/harbor"},
		"harbor-harbor": {reason: "an Application's name wins over a release name", want: "harbor/harbor"},
		"new/app":       {reason: "a full name needs no list", want: "new/app"},
		"cache":         {reason: "two namespaces have this release", problem: "matches 2 apps; use one of mail/cache, shop/cache"},
		"a-b-c":         {reason: "two apps would share this Application", problem: "use one of a/b-c, a-b/c"},
		"gitea":         {reason: "a removed app's name must not select its database", problem: "did you mean gitea/gitea-otomi-db?"},
		"habror":        {reason: "a typo gets a suggestion", problem: "did you mean harbor/harbor?"},
		"grafana":       {reason: "the console's app is a subchart", problem: "a part of monitoring/prometheus-operator, below the key grafana"},
		"tekton":        {reason: "a release that is not installed is not suggested", problem: "the known apps are a/b-c, "},
		"":              {reason: "an empty variable selects nothing", problem: "no known app is named"},
	} {
		t.Run(name, func(t *testing.T) {
			ids, err := inventory.IDs([]string{name}, platform(t))
			if tc.want != "" && (err != nil || ids[0].String() != tc.want) {
				t.Errorf("%s: got %v, %v; want %s", tc.reason, ids, err, tc.want)
			}
			if tc.problem != "" && !strings.Contains(fmt.Sprint(err), tc.problem) {
				t.Errorf("%s: got %v, %v; want an error with %q", tc.reason, ids, err, tc.problem)
			}
		})
	}
}

func TestAnApplicationKeepsItsName(t *testing.T) {
	foreign, err := argocd.New(map[string]any{
		"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": map[string]any{"name": "harbor"}, "spec": map[string]any{},
	})
	if err != nil {
		t.Fatal(err)
	}
	got, err := inventory.ExpandLiveNames([]string{"harbor", "harbor-otomi-db", "none"}, []*argocd.Application{foreign}, platform(t)...)
	want := []string{"harbor", "harbor/harbor-otomi-db", "none"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
