//go:build apiserver

package compare_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestImmutable has a real API server say which fields cannot be changed: OLD of each object is there, and NEW is to take its place.
func TestImmutable(t *testing.T) {
	const (
		pod   = `template: {metadata: {labels: {app: a, tier: b}}, spec: {containers: [{name: a, image: a}]}}`
		claim = `volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]`

		definition = `spec: {group: a.test, scope: Namespaced, names: {kind: A, plural: scopes}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`
	)
	kinds := strings.NewReplacer("plural: scopes", "plural: kinds", "kind: A", "kind: K").Replace(definition)
	c := testcluster.Start(t)
	c.Namespace(t, "web")
	client, err := cluster.New(c.Config)
	if err != nil {
		t.Fatal(err)
	}
	object := func(content string) manifest.Object {
		t.Helper()
		objects, err := manifest.Objects([]manifest.Text{{Content: content}})
		if err != nil || len(objects) != 1 {
			t.Fatal(content, err)
		}
		return objects[0]
	}
	for name, tc := range map[string]struct {
		object, before, after string
		want                  bool
	}{
		"Selector":        {"apps/v1 Deployment", "spec: {selector: {matchLabels: {app: a}}, " + pod + "}", "spec: {selector: {matchLabels: {app: a, tier: b}}, " + pod + "}", true},
		"Replicas":        {"apps/v1 Deployment", "spec: {replicas: 1, selector: {matchLabels: {app: a}}, " + pod + "}", "spec: {replicas: 2, selector: {matchLabels: {app: a}}, " + pod + "}", false},
		"DaemonSet":       {"apps/v1 DaemonSet", "spec: {selector: {matchLabels: {app: a}}, " + pod + "}", "spec: {selector: {matchLabels: {tier: b}}, " + pod + "}", true},
		"Claims":          {"apps/v1 StatefulSet", "spec: {serviceName: a, selector: {matchLabels: {app: a}}, " + pod + ", " + claim + "}", "spec: {serviceName: a, selector: {matchLabels: {app: a}}, " + pod + ", " + strings.Replace(claim, "1Gi", "2Gi", 1) + "}", true},
		"ServiceName":     {"apps/v1 StatefulSet", "spec: {serviceName: a, selector: {matchLabels: {app: a}}, " + pod + "}", "spec: {serviceName: b, selector: {matchLabels: {app: a}}, " + pod + "}", true},
		"Revisions":       {"apps/v1 StatefulSet", "spec: {revisionHistoryLimit: 1, selector: {matchLabels: {app: a}}, " + pod + "}", "spec: {revisionHistoryLimit: 2, minReadySeconds: 3, selector: {matchLabels: {app: a}}, " + pod + "}", false},
		"Job":             {"batch/v1 Job", "spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}", "spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: b}]}}}", true},
		"JobTime":         {"batch/v1 Job", "spec: {ttlSecondsAfterFinished: 1, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}", "spec: {ttlSecondsAfterFinished: 2, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}", false},
		"ClusterIP":       {"v1 Service", "spec: {clusterIP: None, ports: [{port: 80}]}", "spec: {clusterIP: 10.0.0.77, ports: [{port: 80}]}", true},
		"Port":            {"v1 Service", "spec: {clusterIP: None, ports: [{port: 80}]}", "spec: {clusterIP: None, ports: [{port: 81}]}", false},
		"ClusterIPGone":   {"v1 Service", "spec: {clusterIP: None, ports: [{port: 80}]}", "spec: {ports: [{port: 80}]}", false},
		"StorageClass":    {"v1 PersistentVolumeClaim", "spec: {storageClassName: a, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}", "spec: {storageClassName: b, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}", true},
		"SecretType":      {"v1 Secret", "type: a", "type: b", true},
		"Immutable":       {"v1 ConfigMap", "immutable: true\ndata: {a: b}", "immutable: true\ndata: {a: c}", true},
		"Data":            {"v1 ConfigMap", "data: {a: b}", "data: {a: c}", false},
		"Role":            {"rbac.authorization.k8s.io/v1 RoleBinding", "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}", "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: b}", true},
		"Subjects":        {"rbac.authorization.k8s.io/v1 RoleBinding", "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}", "subjects: [{kind: ServiceAccount, name: a, namespace: a}]\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}", false},
		"Provisioner":     {"storage.k8s.io/v1 StorageClass", "provisioner: a", "provisioner: b", true},
		"Expansion":       {"storage.k8s.io/v1 StorageClass", "provisioner: a\nallowVolumeExpansion: false", "provisioner: a\nallowVolumeExpansion: true", false},
		"Priority":        {"scheduling.k8s.io/v1 PriorityClass", "value: 1", "value: 2", true},
		"IngressClass":    {"networking.k8s.io/v1 IngressClass", "spec: {controller: a.test/a}", "spec: {controller: a.test/b}", true},
		"scopes.a.test":   {"apiextensions.k8s.io/v1 CustomResourceDefinition", definition, strings.Replace(definition, "Namespaced", "Cluster", 1), true},
		"kinds.a.test":    {"apiextensions.k8s.io/v1 CustomResourceDefinition", kinds, strings.Replace(kinds, "kind: K", "kind: L", 1), true},
		"DisruptionScope": {"policy/v1 PodDisruptionBudget", "spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}", "spec: {minAvailable: 1, selector: {matchLabels: {a: c}}}", false},
	} {
		t.Run(name, func(t *testing.T) {
			version, kind, _ := strings.Cut(tc.object, " ")
			head := "apiVersion: " + version + "\nkind: " + kind + "\nmetadata: {name: " + strings.ToLower(name) + ", namespace: web}\n"
			if slices.Contains([]string{"StorageClass", "PriorityClass", "IngressClass", "CustomResourceDefinition"}, kind) {
				head = strings.Replace(head, ", namespace: web", "", 1)
			}
			before, after := object(head+tc.before), object(head+tc.after)
			if _, err := client.ServerSideApply(t.Context(), before.Tree, cluster.WriteOptions{Manager: "argocd-controller"}, true); err != nil {
				t.Fatal(err)
			}
			_, err := client.ServerSideApply(t.Context(), after.Tree, cluster.WriteOptions{Manager: "argocd-controller", DryRun: true}, true)
			if err == nil && tc.want {
				await.Until(t, "a refusal, which a definition gives once it is established", func() bool {
					_, err = client.ServerSideApply(t.Context(), after.Tree, cluster.WriteOptions{Manager: "argocd-controller", DryRun: true}, true)
					return err != nil
				})
			}
			if refused := errors.Is(err, cluster.ErrRefused); refused != tc.want {
				t.Errorf("the API server says %v", err)
			}
			got := slices.ContainsFunc(values.Differences(before.Tree, after.Tree, 10), func(path values.Path) bool {
				return manifest.Immutable(before.ID, before.Tree, after.Tree, path)
			})
			if got != tc.want {
				t.Errorf("got %t", got)
			}
		})
	}
}
