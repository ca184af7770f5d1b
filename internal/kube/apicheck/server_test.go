//go:build apiserver

package apicheck_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

func claimTemplate(head, size string) string {
	return "volumeClaimTemplates: [{" + head + "metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: " + size + "}}}}]"
}

// restored returns a claim that names a snapshot in each of the fields.
func restored(snapshot string, fields ...string) string {
	spec := "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}"
	for _, field := range fields {
		spec += ", " + field + ": {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: " + snapshot + "}"
	}
	return "apiVersion: v1, kind: PersistentVolumeClaim, " + named + "spec: {" + spec + "}"
}

// barePod returns a Pod whose container and init container have the image.
func barePod(image string) string {
	return "apiVersion: v1, kind: Pod, " + named + "spec: {containers: [{name: a, image: " + image + "}], initContainers: [{name: b, image: " + image + "}]}"
}

// labelled returns a Namespace with one label of Pod Security.
func labelled(label string) string {
	return "apiVersion: v1, kind: Namespace, metadata: {name: NAME, labels: {pod-security.kubernetes.io/" + label + "}}"
}

// Each case goes to a real API server too, by server-side apply.
func TestDryRun(t *testing.T) {
	server := testcluster.Start(t)
	server.Install(t, []byte(cacheDefinition))
	served := func(context.Context) (bool, error) {
		_, err := server.Client.Discovery().ServerResourcesForGroupVersion("example.test/v1")
		return err == nil, nil
	}
	if err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, served); err != nil {
		t.Fatal(err)
	}
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	apply := func(object map[string]any, dryRun bool) error {
		_, err := client.ServerSideApply(t.Context(), object, cluster.WriteOptions{Manager: "test", DryRun: dryRun}, true)
		return err
	}
	var definitions crdTexts
	definitions.Add(cacheDefinition)
	for name, tc := range map[string]struct{ before, object, want string }{
		"Valid":      {"", workload("Deployment", "", "securityContext: {privileged: true}"), ""},
		"Units":      {"", workload("Deployment", `replicas: "2"`, "resources: {limits: {memory: 1GB}}"), "spec.replicas, " + container0 + ".resources.limits.memory"},
		"Unknown":    {"", workload("Deployment", "replica: 2", ""), "dropped spec.replica"},
		"Request":    {"", workload("Deployment", "", "resources: {limits: {cpu: 1}, requests: {cpu: 2}}"), container0 + ".resources.requests.cpu"},
		"Probe":      {"", workload("Deployment", "", "livenessProbe: {periodSeconds: 5}"), container0 + ".livenessProbe"},
		"SameEnv":    {"", workload("Deployment", "", "env: [{name: A}, {name: A}]"), container0 + ".env[1].name"},
		"SamePort":   {"", workload("Deployment", "", "ports: [{containerPort: 1}, {containerPort: 1, protocol: TCP}]"), container0 + ".ports[1].containerPort"},
		"PodLabel":   {"", strings.Replace(workload("Deployment", "", ""), "{labels: {", "{labels: {a.b/c: x y, ", 1), `spec.template.metadata.labels["a.b/c"]`},
		"Port":       {"", service + "spec: {ports: [{port: 70000}]}", "spec.ports[0].port"},
		"PortName":   {"", service + "spec: {ports: [{port: 1, name: a}, {port: 2}]}", "spec.ports[1].name"},
		"LocalLB":    {"", service + "spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 1}]}", ""},
		"SecretKey":  {"", secret + "type: kubernetes.io/tls, stringData: {tls.crt: a}", `data["tls.key"]`},
		"Job":        {"", job("", "a"), ""},
		"CustomName": {"", strings.Replace(cache, "NAME", "x86_64", 1) + "spec: {size: 1}", "metadata.name"},
		"Level":      {"", labelled("warn: restricted"), ""},
		"LevelCase":  {"", labelled("warn: Restricted"), `metadata.labels["pod-security.kubernetes.io/warn"]`},
		"LevelPin":   {labelled("enforce: baseline"), labelled(`enforce-version: "1.33"`), `metadata.labels["pod-security.kubernetes.io/enforce-version"]`},
		"Defaulted":  {"", cache + "spec: {size: 10}", ""},
		"CELRule":    {"", cache + "spec: {size: 11}", "spec"},
		"Required":   {"", cache + "spec: {limit: 1}", "spec.size"},
		"CustomType": {"", cache + `spec: {size: "1"}`, "spec.size"},
		"Pruned":     {"", cache + "spec: {size: 1, sizes: 2}", "dropped spec.sizes"},
		"RoleV2":     {"", "apiVersion: rbac.authorization.k8s.io/v2, kind: Role, " + named, "apiVersion"},
		"NullField":  {"", cache + "spec: {size: 1, limit: null, zone: null}", "spec.zone"},
		"Overflow":   {"", workload("Deployment", "replicas: 4294967297", ""), ""},
		"NullLimit":  {"", workload("Deployment", "", "resources: {limits: {cpu: null}, requests: {cpu: 1}}"), container0 + ".resources.requests.cpu"},
		"NoKey":      {"", "apiVersion: v1, kind: ServiceAccount, " + named + "secrets: [{namespace: a}]", "secrets[0].name"},
		"NoSize":     {"", "apiVersion: v1, kind: PersistentVolumeClaim, " + named + "spec: {accessModes: [ReadWriteOnce]}", "spec.resources.requests.storage"},
		"NoSuchPath": {"", "apiVersion: v1, kind: LimitRange, " + named + "spec: {limits: [{type: PersistentVolumeClaim}]}", "spec.limits[0]"},
		"Preserved":  {"", cache + "spec: {size: 1, extra: {log: {b: x}}}", ""},
		"Managed":    {"", strings.Replace(configMap, "default", "default, managedFields: [{}]", 1), "metadata.managedFields"},
		"Version":    {"", strings.Replace(cache, "v1", "v2", 1) + "spec: {size: 1}", "apiVersion"},

		"NoImage":    {job("", "a"), job("", `""`), container0 + ".image"},
		"StringData": {secret + "immutable: true, stringData: {a: x}", secret + "immutable: true", ""},
		"Emptied": {
			workload("Deployment", "", "securityContext: {seccompProfile: {type: Unconfined}}"),
			workload("Deployment", "", "securityContext: {seccompProfile: {}}"), "",
		},
		"NullMap":     {cache + "spec: {size: 1, tuning: {mode: a}}", cache + "spec: {size: 1, tuning: null}", ""},
		"Deleted":     {configMap, strings.Replace(configMap, "default", "default, deletionGracePeriodSeconds: 1", 1), "metadata.deletionGracePeriodSeconds"},
		"Transition":  {cache + "spec: {size: 1, zone: a}", cache + "spec: {size: 2, zone: b}", "immutable spec.zone"},
		"JobImage":    {job("", "a"), job("", "b"), "immutable " + container0 + ".image"},
		"KeptDefault": {job("", "a"), job("parallelism: 2", "a"), ""},
		"Recreate":    {workload("Deployment", "", ""), workload("Deployment", "strategy: {type: Recreate}", ""), "immutable spec.strategy"},
		"ClaimSize": {
			workload("StatefulSet", claimTemplate("", "1Gi"), ""), workload("StatefulSet", "replicas: 2, "+claimTemplate("", "2Gi"), ""),
			"immutable spec.volumeClaimTemplates[0].spec.resources.requests.storage",
		},
		"ClaimKind": {
			workload("StatefulSet", claimTemplate("", "1Gi"), ""),
			workload("StatefulSet", claimTemplate("apiVersion: v1, kind: PersistentVolumeClaim, ", "1024Mi"), ""), "",
		},
		"NoSource":    {restored("a", "dataSource"), restored("a"), ""},
		"NoSourceRef": {restored("a", "dataSourceRef"), restored("a"), ""},
		"SourceToRef": {restored("a", "dataSource"), restored("a", "dataSourceRef"), ""},
		"NoSources":   {restored("a", "dataSource", "dataSourceRef"), restored("a"), "immutable spec"},
		"OtherSource": {restored("a", "dataSource"), restored("b", "dataSource"), "immutable spec.dataSource.name"},
		"PodToLatest": {barePod("a:1"), barePod("a:latest"), ""},
		"PodToPinned": {barePod("a"), barePod("a:1"), ""},
		"DaemonImage": {workload("DaemonSet", "", ""), workload("DaemonSet", "", "args: [a]"), ""},
		"NFSServer":   {volume("a"), volume("b"), "immutable spec.nfs.server"},
		"ToHeadless":  {service + "spec: {ports: [{port: 1}]}", service + "spec: {clusterIP: None, ports: [{port: 1}]}", "immutable spec.clusterIP"},
		"NoHeadless":  {service + "spec: {clusterIP: None, ports: [{port: 1}]}", service + "spec: {ports: [{port: 1}]}", ""},
		"OldType": {
			service + "spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 1}]}",
			service + "spec: {externalTrafficPolicy: Local, ports: [{port: 1}]}", "",
		},
		"Sealed": {configMap + "immutable: true, data: {a: x, b: x}", configMap + "immutable: true, data: {a: x, b: z}", "immutable data.b"},
	} {
		t.Run(name, func(t *testing.T) {
			request := dryrun.Request{Object: decodeFlow(t, name, tc.object), Before: decodeFlow(t, name, tc.before), ServerSide: true, Definitions: &definitions}
			result := (&apicheck.Server{}).DryRun(t.Context(), request)
			if summary(result) != tc.want || result.Unchecked != "" {
				t.Errorf("got %q, want %q: %+v", summary(result), tc.want, result)
			}
			if request.Before != nil {
				if err := apply(request.Before, false); err != nil {
					t.Fatal(err)
				}
			}
			err := apply(request.Object, true)
			if (err != nil) != (tc.want != "") {
				t.Errorf("the API server disagrees: %v", err)
			}
		})
	}
}
