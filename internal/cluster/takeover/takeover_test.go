package takeover_test

import (
	"context"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/takeover"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, uid: first, annotations: {a: b}},
  spec: {syncPolicy: {automated: {}, syncOptions: [ServerSideApply=true]}},
  status: {operationState: {phase: Succeeded}, resources: [
    {group: apps, kind: Deployment, namespace: shop, name: web}, {group: apps, kind: Deployment, namespace: shop, name: worker}]}}`
	migrationManager = "argocd.argoproj.io/client-side-apply-migration-manager: "
	recorded         = `apl.io/taken-over: '{"uid":"first","objects":["Deployment.apps shop/web"]}'`
	opened           = `apl.io/taken-over: '{"uid":"first","open":true}'`
	ourSync          = `operation: {info: [{name: Reason, value: "Take over Helm's fields, so that removed fields leave the cluster"}]}`
)

// takeoverOf returns the takeover of the Deployment web, for the Application with some replacements.
func takeoverOf(t *testing.T, replacements ...string) takeover.Takeover {
	t.Helper()
	object, err := values.DecodeObject("application", []byte(strings.NewReplacer(replacements...).Replace(application)))
	if err != nil {
		t.Fatal(err)
	}
	a, err := argocd.New(object)
	if err != nil {
		t.Fatal(err)
	}
	web := manifest.Object{ID: manifest.ID{Group: "apps", Kind: "Deployment", Name: "web"}}
	return takeover.Takeover{Application: a, Removals: takeover.Removals{Objects: []livefields.Removal{{After: web}}}}
}

func TestObstacle(t *testing.T) {
	for name, tc := range map[string]struct {
		old, now, version     string
		losesReplicas, isHeld bool
		want                  string
	}{
		"the platform's app":        {version: "v3.4.3"},
		"the user's own annotation": {old: "a: b", now: migrationManager + "helm"},
		"paused":                    {old: "a: b", now: `argocd.argoproj.io/skip-reconcile: "true"`, want: "paused or suspended"},
		"no automated sync":         {old: "automated: {}", now: "automated: {enabled: false}", want: "no automated sync"},
		"held":                      {isHeld: true, want: "holds the app back"},
		"being deleted":             {old: "uid: first", now: `deletionTimestamp: "2027-01-01T00:00:00Z"`, want: "being deleted"},
		"an old Argo CD":            {version: "v3.3.1", want: "3.3.1 cannot"},
		"another manager":           {old: "a: b", now: migrationManager + "flux", want: "names another manager"},
		"migration turned off":      {old: "[Server", now: "[ClientSideApplyMigration=false, Server", want: "sync option"},
		"client-side apply":         {old: "ServerSideApply=true", want: "server-side apply"},
		"a replace":                 {old: "[Server", now: "[Replace=true, Server", want: "server-side apply"},
		"an autoscaled workload":    {losesReplicas: true, want: "one replica"},
	} {
		current := takeoverOf(t, tc.old, tc.now)
		current.ArgoCD, _ = argoversion.Parse(tc.version) // An empty version is unknown.
		current.IsHeld = tc.isHeld
		if tc.losesReplicas {
			current.WithoutReplicas = []manifest.ID{current.Objects[0].After.ID}
		}
		if got := current.Obstacle(); !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestPending(t *testing.T) {
	web := []string{"Deployment.apps shop/web"}
	for name, tc := range map[string]struct{ replacements, want []string }{
		"no record":               {want: web},
		"a damaged record":        {[]string{"a: b", "apl.io/taken-over: x"}, web},
		"a record":                {replacements: []string{"a: b", recorded}},
		"a restored copy":         {[]string{"a: b", recorded, "uid: first", "uid: second"}, web},
		"our sync has failed":     {[]string{"a: b", recorded, "phase: Succeeded", "phase: Failed, " + ourSync}, web},
		"another sync has failed": {replacements: []string{"a: b", recorded, "Succeeded", "Failed"}},
	} {
		if diff := cmp.Diff(tc.want, phrase.Strings(takeoverOf(t, tc.replacements...).Pending())); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// patches records the operations that it gets, as JSON.
type patches string

func (p *patches) Patch(_ context.Context, _, _ string, patch []cluster.Operation, _ cluster.WriteOptions) (*argocd.Application, error) {
	*p += patches(phrase.JSON(patch))
	return new(argocd.Application), nil
}

func TestClose(t *testing.T) {
	for name, tc := range map[string]struct {
		replacements      []string
		isClosed, removes bool
	}{
		"our annotation":            {[]string{"a: b", opened + ", " + migrationManager + "helm"}, true, true},
		"while a sync runs":         {[]string{"a: b", opened + ", " + migrationManager + "helm", "Succeeded", "Running"}, false, false},
		"the user's own annotation": {[]string{"a: b", recorded + ", " + migrationManager + "helm"}, true, false},
		"one that the user changed": {[]string{"a: b", opened + ", " + migrationManager + "flux"}, true, false},
	} {
		var sent patches
		isClosed, err := takeoverOf(t, tc.replacements...).Close(t.Context(), &sent)
		if err != nil || isClosed != tc.isClosed || strings.Contains(string(sent), `"remove"`) != tc.removes {
			t.Errorf("%s: closed %t with %s: %v", name, isClosed, sent, err)
		}
	}
}
