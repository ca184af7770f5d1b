package livefields_test

import (
	"context"
	"maps"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// onlyWorkload is a cluster with one workload, in which no other kind may be listed.
type onlyWorkload cluster.Metadata

func (w onlyWorkload) ListMetadata(_ context.Context, _, kind string) ([]cluster.Metadata, error) {
	if kind != w.Kind {
		return nil, cluster.ErrForbidden
	}
	return []cluster.Metadata{cluster.Metadata(w)}, nil
}

func TestFindUntracked(t *testing.T) {
	id := app.ID{Namespace: "shop", Release: "web"}
	form := argocd.Form{ID: id, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main"}
	object, _, err := argocd.Made(id, "https://git.example.test/core.git", "charts/web", "v1").Build(form)
	fixture.Check(t, err)
	object["status"] = fixture.Tree(t, "{sync: {status: Synced}, resources: [{group: apps, kind: Deployment, namespace: shop, name: web}]}")
	applications := []*argocd.Application{fixture.ApplicationOf(t, object)}

	for scenario, c := range map[string]struct {
		name        string
		annotations map[string]string
		want        string
	}{
		"no longer rendered": {name: "worker", want: "kubectl delete deployment worker -n shop"},
		"still rendered":     {name: "web"},
		"Argo CD prunes it":  {name: "worker", annotations: map[string]string{argocd.TrackingID: "shop-web:apps/Deployment:shop/worker"}},
		"kept on purpose":    {name: "worker", annotations: map[string]string{argocd.SyncOptionsAnnotation: "Prune=false"}},
		"another release":    {name: "worker", annotations: map[string]string{"meta.helm.sh/release-name": "other"}},
	} {
		workload := onlyWorkload{Group: "apps", Kind: "Deployment", Namespace: "shop", Name: c.name}
		workload.Annotations = map[string]string{"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "shop"}
		maps.Copy(workload.Annotations, c.annotations)
		found := fixture.Must(livefields.FindUntracked(t.Context(), workload, applications))
		fixture.Same(t, scenario, found[id.Name()].Command().String(), c.want)
	}
}
