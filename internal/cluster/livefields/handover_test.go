//go:build apiserver

package livefields_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
)

const (
	installedSettings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: NAMESPACE}, data: {a: x, b: z}}`
	installedService  = `{apiVersion: v1, kind: Service, metadata: {name: web, namespace: NAMESPACE}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}`
	installedClaim    = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: web, namespace: NAMESPACE},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	installedRole = `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAMESPACE}}`
)

func TestHandOver(t *testing.T) {
	server := newInstaller(t)
	for _, helm := range helms {
		t.Run("fields/"+helm, func(t *testing.T) { testFields(t, server, helm) })
	}
	t.Run("objects", func(t *testing.T) { testObjects(t, server) })
	t.Run("a conflict", func(t *testing.T) { testConflict(t, server) })
	t.Run("permissions", func(t *testing.T) { testPermissions(t, server) })
	t.Run("the annotations of a takeover", func(t *testing.T) { testTakeover(t, server) })
}

// testFields has the removals that TestDrawnRemovals does not draw.
func testFields(t *testing.T, server *installer, helm string) {
	const limits = ", resources: {limits: {cpu: 500m, memory: 1Gi}}"
	for name, tc := range map[string]struct {
		text, old, now string
		// application holds the fields in which the Application differs, and third is what the field manager tuner applies.
		application, third string
		isSynced           bool
		// left is what the object has in place of old after a sync.
		left string
		// stuck is in the cause that is reported after the hand-over, and command in its command.
		stuck, command string
	}{
		"a value for a reference": {old: "value: a", now: "valueFrom: {secretKeyRef: {name: a, key: a}}"},
		"another kind of probe":   {old: "tcpSocket: {port: 80}", now: "httpGet: {port: 80}"},
		"an empty map for another": {
			text: strings.Replace(installedDeployment, "containers:", "volumes: [{name: a, emptyDir: {}}], containers:", 1),
			old:  "emptyDir: {}", now: "configMap: {name: a}",
		},
		"another port":                   {text: installedService, old: "port: 80", now: "port: 81"},
		"a key of a Secret's stringData": {text: installedSecret, old: ", b: z"},
		"that key, after a sync":         {text: installedSecret, old: ", b: z", isSynced: true},
		"three replicas":                 {old: "replicas: 3, ", left: "replicas: 3, "},
		"an ignored field": {
			old: "cpu: 500m, ", left: "cpu: 500m, ",
			application: "spec: {ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/template/spec/containers/0/resources]}]}",
		},
		"a map of which a third manager owns a key too": {
			old: limits, third: "cpu: 500m", left: ", resources: {limits: {cpu: 500m}}",
			stuck: "limits.cpu of Deployment.apps NAMESPACE/web, because the field manager tuner owns that too", command: "/limits/cpu",
		},
		"a map to which a third manager has added": {
			old: limits, third: "ephemeral-storage: 1Gi", left: ", resources: {limits: {ephemeral-storage: 1Gi}}",
		},
		"a value that a third manager has set since": {old: "cpu: 500m, ", third: "cpu: 700m", left: "cpu: 700m, "},
		"no server-side apply": {
			old: "cpu: 500m, ", left: "cpu: 500m, ", application: "spec: {syncPolicy: {syncOptions: []}}",
			stuck: "does not use server-side apply", command: "/limits/cpu",
		},
		"no automated sync": {
			old: "cpu: 500m, ", application: "spec: {syncPolicy: {automated: {enabled: false}}}",
			stuck: "no automated sync", command: `{"operation":{"sync":{"syncOptions":["ServerSideApply=true"]}}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			before := tc.text
			if before == "" {
				before = installedDeployment
			}
			after := strings.Replace(before, tc.old, tc.now, 1)
			r := server.install(t, helm, before)
			if tc.application != "" {
				r.declare(r.namespace, tc.application)
			}
			if tc.isSynced {
				r.sync(before, false)
			}
			if tc.third != "" {
				_, err := r.client.ServerSideApply(t.Context(), r.object(strings.Replace(withLimits, "%s", tc.third, 1)).Tree, cluster.WriteOptions{Manager: "tuner"}, true)
				r.check(err)
			}
			r.handOver(r.removal(before, after))
			r.stuckIs(r.remaining(r.removal(before, after)), tc.stuck, tc.command)
			want := r.created(strings.Replace(before, tc.old, tc.now+tc.left, 1))
			if diff := cmp.Diff(want, content(r.sync(after, false))); diff != "" {
				t.Errorf("after a sync (-want +got):\n%s", diff)
			}
			if cause := r.remaining(r.removal(before, after)).Leaving.Cause(); cause != "" {
				t.Errorf("after a sync, %s", cause)
			}
		})
	}
	t.Run("a field counts until it has left, unless it has its default", func(t *testing.T) {
		before := strings.Replace(installedDeployment, "replicas: 3", "revisionHistoryLimit: 10, minReadySeconds: 5", 1)
		r := server.install(t, helm, before)
		removal := r.removal(before, strings.Replace(installedDeployment, "replicas: 3, ", "", 1))
		r.declare(r.namespace, "status: {sync: {status: Synced, comparedTo: {destination: {}}}}")
		if !r.remaining(removal).NeedsHandOver {
			t.Error("no hand-over is needed")
		}
		r.handOver(removal)
		remaining := r.remaining(removal)
		want := "the cluster still has what git has removed: spec.minReadySeconds of Deployment.apps " + r.namespace + "/web"
		if remaining.NeedsHandOver || remaining.Leaving.Cause() != want {
			t.Errorf("got %+v", remaining)
		}
	})
}

// stuckIs checks that the cause and the command of what needs a person have some texts, or that nothing needs one.
func (r release) stuckIs(remaining livefields.Remaining, cause, command string) {
	r.t.Helper()
	for got, want := range map[string]string{remaining.Stuck.Cause(): cause, remaining.Stuck.Command().String(): command} {
		if want = strings.ReplaceAll(want, "NAMESPACE", r.namespace); !strings.Contains(got, want) || (want == "" && got != "") {
			r.t.Errorf("got %q, want %q", got, want)
		}
	}
}

func testObjects(t *testing.T, server *installer) {
	const listed = "status: {resources: [{kind: ConfigMap, namespace: NAMESPACE, name: web}]}"
	annotated := func(annotation string) string {
		return strings.Replace(installedSettings, "metadata: {", "metadata: {annotations: {"+annotation+"}, ", 1)
	}
	for name, tc := range map[string]struct {
		text string
		// own and other hold fields of the app's Application, and of another one.
		own, other                       string
		tracking, stuck, command, notice string
	}{
		"an object":                    {text: installedSettings, tracking: "NAMESPACE:/ConfigMap:NAMESPACE/web"},
		"a cluster-scoped object":      {text: installedRole, tracking: "NAMESPACE:rbac.authorization.k8s.io/ClusterRole:NAMESPACE/NAMESPACE"},
		"a claim":                      {text: installedClaim, stuck: "may hold data", command: "kubectl delete persistentvolumeclaim web -n NAMESPACE"},
		"one that Helm keeps":          {text: annotated("helm.sh/resource-policy: keep"), stuck: "may hold data", command: "kubectl delete configmap web"},
		"one that is not pruned":       {text: annotated(argocd.SyncOptionsAnnotation + ": Prune=false")},
		"one of another app":           {text: annotated(argocd.TrackingID + ": 'other:id'"), tracking: "other:id"},
		"one of another release":       {text: installedSettings, own: "spec: {source: {helm: {releaseName: other}}}"},
		"one that is still rendered":   {text: installedSettings, own: listed},
		"one that another app renders": {text: installedSettings, other: listed, notice: "renders it too"},
		"one of an app that does not prune": {
			text: installedSettings, own: "spec: {syncPolicy: {automated: {prune: false}}}",
			tracking: "NAMESPACE:/ConfigMap:NAMESPACE/web", stuck: "does not prune", command: "kubectl delete configmap web",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := server.install(t, helms[0], tc.text)
			if tc.own != "" {
				r.declare(r.namespace, tc.own)
			}
			if tc.other != "" {
				r.declare("other", tc.other)
			}
			r.handOver(r.removal(tc.text, ""))
			tracking := kubefields.NestedString(r.live(tc.text), "metadata", "annotations", argocd.TrackingID)
			if want := strings.ReplaceAll(tc.tracking, "NAMESPACE", r.namespace); tracking != want {
				t.Errorf("the tracking annotation is %q, want %q", tracking, want)
			}
			remaining := r.remaining(r.removal(tc.text, ""))
			r.stuckIs(remaining, tc.stuck, tc.command)
			if notices := strings.Join(remaining.Notices, ""); !strings.Contains(notices, tc.notice) || (notices == "") != (tc.notice == "") {
				t.Errorf("the notices are %q, want %q", notices, tc.notice)
			}
		})
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return f(request) }

// testConflict lets another manager write just before the first patch. That manager has to keep its field.
func testConflict(t *testing.T, server *installer) {
	r := server.install(t, helms[0], installedDeployment)
	patches := 0
	config := *server.Config
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(request *http.Request) (*http.Response, error) {
			if request.Method == http.MethodPatch {
				patches++
				tuned := r.object(strings.Replace(withLimits, "%s", "memory: 1Gi", 1)).Tree
				_, err := r.client.ServerSideApply(t.Context(), tuned, cluster.WriteOptions{Manager: "tuner"}, true)
				r.check(err)
			}
			return next.RoundTrip(request)
		})
	})
	racing, err := cluster.New(&config)
	r.check(err)
	after := strings.Replace(installedDeployment, "cpu: 500m, memory: 1Gi", "", 1)
	removals := map[string]livefields.Removals{r.namespace: {Objects: []livefields.Removal{r.removal(installedDeployment, after)}}}
	_, err = livefields.HandOver(t.Context(), racing, "argocd", removals)
	r.check(err)
	want := r.created(strings.Replace(installedDeployment, "cpu: 500m, ", "", 1))
	if diff := cmp.Diff(want, content(r.sync(after, false))); diff != "" || patches != 2 {
		t.Errorf("after %d patches (-want +got):\n%s", patches, diff)
	}
}

// testPermissions hands over as a user who may not get Secrets.
func testPermissions(t *testing.T, server *installer) {
	r := server.install(t, helms[0], installedSecret, installedSettings)
	server.UserKubeconfig(t, "limited",
		rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"list"}},
		rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"get", "patch"}})
	config := *server.Config
	config.Impersonate.UserName = "limited"
	client, err := cluster.New(&config)
	r.check(err)
	limited := *server
	limited.client = client
	var removals []livefields.Removal
	for _, text := range []string{installedSecret, installedSettings} {
		removals = append(removals, r.removal(text, strings.Replace(text, ", b: z", "", 1)))
	}
	handed, err := livefields.HandOver(t.Context(), limited.client, "argocd", map[string]livefields.Removals{r.namespace: {Objects: removals}})
	want := map[string]string{r.namespace: "data.b of ConfigMap " + r.namespace + "/web"}
	if diff := cmp.Diff(want, handed); diff != "" || !strings.Contains(fmt.Sprint(err), "secrets") {
		t.Errorf("got %v, and (-want +got):\n%s", err, diff)
	}
	r.installer = &limited
	if notices := r.remaining(removals...).Notices; len(notices) != 1 || !strings.Contains(notices[0], "Secret "+r.namespace+"/web is not confirmed") {
		t.Errorf("the notices are %q", notices)
	}
}

// testTakeover has the annotations that release b4f57be9 leaves on an Application.
func testTakeover(t *testing.T, server *installer) {
	r := server.install(t, helms[0], installedSettings)
	for record, want := range map[string]string{
		`{"uid":"1","objects":["ConfigMap a/b"],"open":true}`: "",
		`{"uid":"1","objects":["ConfigMap a/b"]}`:             managedfields.HelmManager,
		"damaged": managedfields.HelmManager,
	} {
		r.declare(r.namespace, "metadata: {annotations: {"+argocd.MigrationManager+": helm, "+argocd.TakenOver+": '"+record+"'}}")
		r.handOver()
		a, err := r.client.Application(t.Context(), "argocd", r.namespace)
		r.check(err)
		if a.Annotation(argocd.TakenOver) != "" || a.Annotation(argocd.MigrationManager) != want {
			t.Errorf("%s: the annotations are %v", record, kubefields.NestedMap(a.Object(), "metadata", "annotations"))
		}
	}
}
