//go:build apiserver

package apitypes_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Each object goes to a real API server too, by server-side apply as Argo CD sends it.
func TestObject(t *testing.T) {
	client, err := cluster.New(testcluster.Start(t).Config)
	if err != nil {
		t.Fatal(err)
	}
	const (
		metadata  = "metadata: {name: a, namespace: default}, "
		configMap = "apiVersion: v1, kind: ConfigMap, "
		service   = "apiVersion: v1, kind: Service, " + metadata
		quota     = "apiVersion: v1, kind: ResourceQuota, " + metadata
	)
	for name, tc := range map[string]struct{ object, refusedAt string }{
		"Strings":         {configMap + metadata + `data: {a: "3", b: null}`, ""},
		"Number":          {configMap + metadata + `data: {a: x, b: 3}`, "data.b"},
		"Boolean":         {configMap + metadata + `data: {a: yes}`, "data.a"},
		"NotBase64":       {configMap + metadata + `binaryData: {a: "!"}`, "binaryData.a"},
		"Key":             {configMap + metadata + `data: {"a b": x}`, `data["a b"]`},
		"FieldCase":       {configMap + metadata + `Data: {a: x}`, "Data"},
		"Name":            {configMap + "metadata: {name: My_Map, namespace: default}", "metadata.name"},
		"Label":           {configMap + "metadata: {name: a, namespace: default, labels: {a: b c}}", "metadata.labels.a"},
		"NameOfRole":      {`apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: "my:Role"}`, ""},
		"KindCase":        {metadata + "apiVersion: v1, kind: Configmap", "kind"},
		"OtherGroup":      {metadata + "apiVersion: v1, kind: Deployment", "kind"},
		"RemovedVersion":  {metadata + "apiVersion: batch/v1beta1, kind: CronJob", "apiVersion"},
		"NamedPort":       {service + "spec: {ports: [{port: 80, targetPort: http}]}", ""},
		"QuotedPort":      {service + `spec: {ports: [{name: a, port: 80}, {name: b, port: "81"}]}`, "spec.ports[1].port"},
		"MapForList":      {service + "spec: {ports: {port: 80}}", "spec.ports"},
		"Quantities":      {quota + "spec: {hard: {cpu: 0.5, memory: 1Gi}}", ""},
		"UnitOfAQuantity": {quota + "spec: {hard: {memory: 1GB}}", "spec.hard.memory"},
		"CustomResource":  {metadata + "apiVersion: argoproj.io/v1alpha1, kind: AppProject, spec: {}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			object, err := values.DecodeObject(name, []byte("{"+tc.object+"}"))
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			for _, p := range apitypes.Object(object) {
				got += p.At.String()
			}
			if got != tc.refusedAt {
				t.Errorf("refused at %q, want %q", got, tc.refusedAt)
			}
			_, err = client.ServerSideApply(t.Context(), object, cluster.WriteOptions{Manager: "test", DryRun: true}, true)
			if (err != nil) != (tc.refusedAt != "") {
				t.Errorf("the API server disagrees: %v", err)
			}
		})
	}
}
