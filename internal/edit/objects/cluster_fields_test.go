package objects

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestRefusalOfClusterFields(t *testing.T) {
	t.Parallel()
	const revision = "{metadata: {annotations: {deployment.kubernetes.io/revision: '7'}}}"
	for name, tc := range map[string]struct{ before, after, want string }{
		"a status is named once":    {"{}", "{status: {replicas: 1, readyReplicas: 1}}", "status"},
		"all fields are named":      {"{}", "{metadata: {uid: a, generation: 2}, status: {replicas: 1}}", "metadata.generation, metadata.uid, status"},
		"a controller's annotation": {"{}", revision, `metadata.annotations["deployment.kubernetes.io/revision"]`},
		"Argo CD's annotation":      {"{}", "{metadata: {annotations: {argocd.argoproj.io/tracking-id: a}}}", `metadata.annotations["argocd.argoproj.io/tracking-id"]`},
		"a user's annotation":       {"{}", "{metadata: {annotations: {argocd.argoproj.io/sync-wave: '1'}}}", ""},
		"git has it already":        {revision, revision, ""},
		"it leaves git":             {revision, "{metadata: {}}", ""},
		"an empty time":             {"{}", "{metadata: {creationTimestamp: null}}", ""},
	} {
		want := keysearch.Want{Before: fixture.Tree(t, tc.before), After: fixture.Tree(t, tc.after)}
		fields, _, _ := strings.Cut(strings.TrimPrefix(refusalOfClusterFields(want.Fields()), "the cluster sets "), ", which")
		fixture.Same(t, name, fields, tc.want)
	}
}

func TestWithoutBlankStatus(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		status, rendered string
		stays            bool
	}{
		"kubectl create pdb":          {status: "{currentHealthy: 0, expectedPods: 0}", rendered: "{}"},
		"kubectl create service":      {status: "{loadBalancer: {}}", rendered: "{}"},
		"kubectl autoscale":           {status: "{currentMetrics: null, desiredReplicas: 0}", rendered: "{}"},
		"the status of a live object": {status: "{currentHealthy: 0, expectedPods: 2}", rendered: "{}", stays: true},
		"git has a status too":        {status: "{acceptedNames: {kind: ''}}", rendered: "{status: {}}", stays: true},
	} {
		_, stays := withoutBlankStatus(fixture.Values(t, "status: "+tc.status), fixture.Tree(t, tc.rendered))["status"]
		fixture.Same(t, name, stays, tc.stays)
	}
}
