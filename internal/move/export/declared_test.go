package export_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// tracked is a cluster whose argocd-cm names a method.
func tracked(method argocd.Method, applications ...string) export.Tracking {
	return export.Tracking{ArgoCD: &argocd.Tracking{Method: method, LabelKey: argocd.DefaultInstanceLabel}, Applications: applications}
}

func TestDeclared(t *testing.T) {
	// What a server adds to an object, and kubectl and Argo CD note.
	const live = `uid: u, resourceVersion: "9", generation: 3, selfLink: /x, creationTimestamp: "2026-01-01T00:00:00Z"`
	for name, tc := range map[string]struct {
		reason   string
		tracking export.Tracking
		in, want string
	}{
		"F1/NetworkPolicy": {"an empty rule allows all, and no rule allows nothing", export.Tracking{},
			`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: n, namespace: x, creationTimestamp: "2026-01-01T00:00:00Z"},
			  spec: {podSelector: {}, egress: [{}], policyTypes: [Egress]}}`,
			`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: n, namespace: x}, spec: {podSelector: {}, egress: [{}], policyTypes: [Egress]}}`},
		"F1/Issuer": {"an empty map chooses a kind of issuer", export.Tracking{},
			`{apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: i, namespace: x}, spec: {selfSigned: {}}, status: {conditions: []}}`,
			`{apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: i, namespace: x}, spec: {selfSigned: {}}}`},
		"F1/VirtualMachine": {"and a network", export.Tracking{},
			`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: v, namespace: x}, spec: {template: {spec: {networks: [{name: default, pod: {}}]}}}}`,
			`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: v, namespace: x}, spec: {template: {spec: {networks: [{name: default, pod: {}}]}}}}`},
		"F3": {"a time that API types leave in templates goes; the same key elsewhere is somebody's", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, creationTimestamp: null, managedFields: [], uid: u, resourceVersion: "9", generation: 3, selfLink: /x},
			  spec: {template: {metadata: {creationTimestamp: null, labels: {a: b}}, spec: {creationTimestamp: null}}}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x}, spec: {template: {metadata: {labels: {a: b}}, spec: {creationTimestamp: null}}}}`},
		"F3/Lists": {"templates stand in lists, and in templates; Helm's values hold none", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w},
			  spec: {volumeClaimTemplates: [{metadata: {creationTimestamp: null}}], jobTemplate: {spec: {template: {metadata: {creationTimestamp: null}}}},
			         helm: {valuesObject: {template: {metadata: {creationTimestamp: null}}}}}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w},
			  spec: {volumeClaimTemplates: [{metadata: {}}], jobTemplate: {spec: {template: {metadata: {}}}},
			         helm: {valuesObject: {template: {metadata: {creationTimestamp: null}}}}}}`},
		"F7": {"every digit counts", export.Tracking{},
			`{"apiVersion":"acme.test/v1","kind":"W","metadata":{"name":"w","namespace":"x"},"spec":{"id":9007199254740993,"ttl":31000777,"ratio":1.0,"q":0.1}}`,
			`{"apiVersion":"acme.test/v1","kind":"W","metadata":{"name":"w","namespace":"x"},"spec":{"id":9007199254740993,"ttl":31000777,"ratio":1.0,"q":0.1}}`},
		"NoSpec": {"what has no spec gets none", export.Tracking{}, `{apiVersion: v1, kind: W, metadata: {name: w}}`, `{apiVersion: v1, kind: W, metadata: {name: w}}`},
		"Rules": {"and says in other fields what it is; the group of Pods has an empty name", export.Tracking{},
			`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {` + live + `, name: r}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}], status: {}}`,
			`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: r}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}`},
		"Service": {"an address that the API server has chosen is one of this cluster; a port of the nodes is known outside", export.Tracking{},
			`{apiVersion: v1, kind: Service, metadata: {` + live + `, name: s}, spec: {clusterIP: 10.0.0.17, clusterIPs: [10.0.0.17], ports: [{port: 80, nodePort: 30680}]}, status: {loadBalancer: {}}}`,
			`{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {ports: [{port: 80, nodePort: 30680}]}}`},
		"Headless": {"no address is a choice", export.Tracking{},
			`{apiVersion: v1, kind: Service, metadata: {` + live + `, name: s}, spec: {clusterIP: None, clusterIPs: [None]}}`, `{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {clusterIP: None, clusterIPs: [None]}}`},
		"EmptyIP": {"an empty address leaves the choice to the API server", export.Tracking{},
			`{apiVersion: v1, kind: Service, metadata: {` + live + `, name: s, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"clusterIP":""}}'}}, spec: {clusterIP: 10.0.0.76}}`,
			`{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {}}`},
		"ClaimTemplates": {"a template has no status, though an API server shows one", export.Tracking{},
			`{apiVersion: apps/v1, kind: StatefulSet, metadata: {` + live + `, name: s}, spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {}, status: {phase: Pending}}]}}`,
			`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]}}`},
		"FixedIP": {"so is one that somebody has asked for", export.Tracking{},
			`{apiVersion: v1, kind: Service, metadata: {` + live + `, name: s, managedFields: [{manager: kubectl-create, operation: Update, fieldsV1: {"f:spec": {"f:clusterIP": {}}}}]}, spec: {clusterIP: 10.0.0.77}}`,
			`{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {clusterIP: 10.0.0.77}}`},
		"Job": {"its selector is made for it alone, and no other cluster takes it", export.Tracking{},
			`{apiVersion: batch/v1, kind: Job, metadata: {` + live + `, name: j, labels: {a: b, job-name: j, batch.kubernetes.io/job-name: j}},
			  spec: {manualSelector: false, selector: {matchLabels: {batch.kubernetes.io/controller-uid: u}}, template: {metadata: {labels: {controller-uid: u, batch.kubernetes.io/controller-uid: u}}}}}`,
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j, labels: {a: b}}, spec: {manualSelector: false, template: {metadata: {}}}}`},
		"Claim": {"a volume that a controller has bound is one of this cluster", export.Tracking{},
			`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {` + live + `, name: p, finalizers: [kubernetes.io/pvc-protection],
			  annotations: {pv.kubernetes.io/bind-completed: "yes", pv.kubernetes.io/bound-by-controller: "yes"}}, spec: {volumeName: pvc-1, accessModes: [ReadWriteOnce]}}`,
			`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p}, spec: {accessModes: [ReadWriteOnce]}}`},
		"OwnVolume": {"and one that somebody has named is his", export.Tracking{},
			`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {` + live + `, name: p, annotations: {pv.kubernetes.io/bind-completed: "yes"}}, spec: {volumeName: data}}`,
			`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p}, spec: {volumeName: data}}`},
		"Account": {"a token is made for each account", export.Tracking{},
			`{apiVersion: v1, kind: ServiceAccount, metadata: {` + live + `, name: a}, secrets: [{name: a-token-x7k2p}], imagePullSecrets: [{name: pull}]}`,
			`{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, imagePullSecrets: [{name: pull}]}`},
		"Revision": {"a counter would be a difference after the next rollout", export.Tracking{},
			`{apiVersion: apps/v1, kind: Deployment, metadata: {` + live + `, name: d, annotations: {deployment.kubernetes.io/revision: "7"}}, spec: {replicas: 1}}`,
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {replicas: 1}}`},
		"Copies": {"some tools keep all that they applied, which can hold what was a secret since", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, annotations: {objectset.rio.cattle.io/applied: H4sIAAAAAAAA, kapp.k14s.io/original: "{}", banzaicloud.com/last-applied: UEsDBBQACA, who: us}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, annotations: {who: us}}, spec: {}}`},
		"Finalizers": {"those stay that somebody declared: noted by kubectl apply, or applied", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {` + live + `, name: w, finalizers: [noted.test/a, applied.test/b, added.test/c, resources-finalizer.argocd.argoproj.io],
			  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"metadata":{"finalizers":["noted.test/a"]}}'},
			  managedFields: [{manager: me, operation: Apply, fieldsV1: {"f:metadata": {"f:finalizers": {'v:"applied.test/b"': {}}}}},
			                  {manager: controller, operation: Update, fieldsV1: {"f:metadata": {"f:finalizers": {'v:"added.test/c"': {}}}}}]}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, finalizers: [noted.test/a, applied.test/b]}, spec: {}}`},
		"Application": {"Argo CD adds the resources finalizer to no Application by itself", export.Tracking{},
			`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {` + live + `, name: a, finalizers: [resources-finalizer.argocd.argoproj.io/background, x.test/y]}, spec: {}, operation: {}}`,
			`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a, finalizers: [resources-finalizer.argocd.argoproj.io/background]}, spec: {}}`},
		"Project": {"nor to a project, which has to outlive its Applications", export.Tracking{},
			`{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {` + live + `, name: a, finalizers: [resources-finalizer.argocd.argoproj.io]}, spec: {}}`,
			`{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a, finalizers: [resources-finalizer.argocd.argoproj.io]}, spec: {}}`},
		"Tokens": {"a sync would bring back an issued token after it was revoked; one that kubectl applied is declared", export.Tracking{},
			`{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {` + live + `, name: a, annotations: {kubectl.kubernetes.io/last-applied-configuration:
			  '{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject","spec":{"roles":[{"name":"ci","jwtTokens":[{"iat":1600000000}]}]}}'}},
			  spec: {roles: [{name: ci, jwtTokens: [{iat: 1750000000, id: new}, {iat: 1600000000, id: old}]}, {name: bot, jwtTokens: [{iat: 1600000000}]}, {name: view}]}}`,
			`{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a},
			  spec: {roles: [{name: ci, jwtTokens: [{iat: 1600000000, id: old}]}, {name: bot}, {name: view}]}}`},
		"File": {"what no server has seen was declared whole", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, finalizers: [x.test/y]}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, finalizers: [x.test/y]}, spec: {}}`},
		"Records": {"how it got here is nobody's declaration; a label that names its Application is Argo CD's", tracked(argocd.ByBoth),
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, ownerReferences: [{name: o}], labels: {app.kubernetes.io/instance: web},
			  annotations: {argocd.argoproj.io/tracking-id: "web:acme.test/W:x/w", kubectl.kubernetes.io/last-applied-configuration: "{}"}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x}, spec: {}}`},
		"OtherLabel": {"one that names something else is a chart's", tracked(argocd.ByBoth),
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, labels: {app.kubernetes.io/instance: release},
			  annotations: {argocd.argoproj.io/tracking-id: "web:acme.test/W:x/w"}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, labels: {app.kubernetes.io/instance: release}}, spec: {}}`},
		"ByAnnotation": {"Argo CD writes no label then: that of a chart can have the Application's name", tracked(argocd.ByAnnotation),
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, labels: {app.kubernetes.io/instance: web},
			  annotations: {argocd.argoproj.io/tracking-id: "web:acme.test/W:x/w"}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, labels: {app.kubernetes.io/instance: web}}, spec: {}}`},
		"Flux": {"it notes whose an object is in labels; what it is told by annotations is somebody's", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, labels: {kustomize.toolkit.fluxcd.io/name: infra, kustomize.toolkit.fluxcd.io/namespace: flux-system},
			  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}}, spec: {}}`},
		"NoArgoCD": {"without Argo CD the label is somebody's", export.Tracking{},
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, labels: {app.kubernetes.io/instance: web}}, spec: {}}`,
			`{apiVersion: acme.test/v1, kind: W, metadata: {name: w, labels: {app.kubernetes.io/instance: web}}, spec: {}}`},
	} {
		t.Run(name, func(t *testing.T) {
			in := tree(t, tc.in)
			before := argocd.Copy(in)
			got := export.Declared(in, tc.tracking)
			if diff := cmp.Diff(tree(t, tc.want), got); diff != "" {
				t.Errorf("%s (-want +got)\n%s", tc.reason, diff)
			}
			if diff := cmp.Diff(before, in); diff != "" {
				t.Errorf("the object was changed (-before +after)\n%s", diff)
			}
		})
	}
}

// TestUndeclared holds which objects are nobody's declaration although they name no owner.
func TestUndeclared(t *testing.T) {
	for object, want := range map[string]bool{
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: web}, data: {ca.crt: x}}`:                                          true,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: ca, namespace: web}, data: {ca.crt: x}}`:                                                        false,
		`{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: web}, secrets: [{name: default-token-x7k2p}]}`:                         true,
		`{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: web}, imagePullSecrets: [{name: pull}]}`:                               false,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: lock, annotations: {control-plane.alpha.kubernetes.io/leader: "{}"}}}`:                          true,
		`{apiVersion: v1, kind: Service, metadata: {name: kubernetes, namespace: default}, spec: {}}`:                                                       true,
		`{apiVersion: v1, kind: Endpoints, metadata: {name: web, annotations: {endpoints.kubernetes.io/last-change-trigger-time: "2026-01-01T00:00:00Z"}}}`: true,
		`{apiVersion: v1, kind: Endpoints, metadata: {name: outside}, subsets: [{addresses: [{ip: 192.0.2.7}]}]}`:                                           false,
	} {
		if why := export.Undeclared(tree(t, object)); (why != "") != want {
			t.Errorf("%s: %q", object, why)
		}
	}
}

func TestBy(t *testing.T) {
	object := func(metadata string) string {
		return "{apiVersion: acme.test/v1, kind: W, metadata: {name: w, namespace: x, " + metadata + "}}"
	}
	const own, label = `annotations: {argocd.argoproj.io/tracking-id: "web:acme.test/W:x/w"}`, `labels: {app.kubernetes.io/instance: web}`
	for name, tc := range map[string]struct {
		reason   string
		tracking export.Tracking
		object   string
		want     string
	}{
		"Annotation":      {"the default since Argo CD 3.0", tracked(argocd.ByAnnotation), object(own), "Argo CD Application web"},
		"NotByLabel":      {"the method says that the label says nothing", tracked(argocd.ByAnnotation), object(label), ""},
		"Label":           {"the default before", tracked(argocd.ByLabel), object(label), "Argo CD Application web"},
		"NotByAnnotation": {"it is left over from another method", tracked(argocd.ByLabel), object(own), ""},
		"UnsetAnnotation": {"no method is named: both are looked at", tracked(""), object(own), "Argo CD Application web"},
		"UnsetLabel":      {"no method is named: both are looked at", tracked("", "web"), object(label), "Argo CD Application web"},
		"NoSuch":          {"charts label their objects too; there is no such Application", tracked("", "other"), object(label), ""},
		"Copied":          {"a controller copied the annotation to what it makes", tracked(argocd.ByAnnotation), object(`annotations: {argocd.argoproj.io/tracking-id: "web:acme.test/V:x/v"}`), ""},
		"Folder": {"the Application that applies the file's own folder is no other owner", tracked(argocd.ByAnnotation),
			object(`annotations: {argocd.argoproj.io/tracking-id: "gitops-ns-x:acme.test/W:x/w"}`), ""},
		"NoArgoCD": {"nobody installed it", export.Tracking{}, object(own), ""},
		"Flux":     {"it applies by its own name", export.Tracking{}, object("managedFields: [{manager: kustomize-controller, operation: Apply}]"), "Flux"},
		"Status":   {"who writes a status keeps nothing", export.Tracking{}, object("managedFields: [{manager: helm-controller, operation: Update, subresource: status}]"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got := tc.tracking.By(tree(t, tc.object), "env/manifests/namespaces/x/w/w.yaml"); got != tc.want {
				t.Errorf("%s: %q; want %q", tc.reason, got, tc.want)
			}
		})
	}
}

func tree(t testing.TB, text string) map[string]any {
	t.Helper()
	return fixture.Tree(t, strings.ReplaceAll(text, "\t", "  "))
}
