package objects

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const objectsWithFields = `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {a: b}}, spec: {replicas: 1, template: {
  metadata: {labels: {a: c}, annotations: {kubectl.kubernetes.io/default-container: app, sidecar.opentelemetry.io/inject: otel/traces}},
  spec: {containers: [{name: proxy, image: p, resources: {limits: {memory: 1Gi, cpu: 1}}}, {name: app, image: a, resources: {limits: {memory: 2Gi}}}]}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: prune}, spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: prune}]}}}}}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 1, imageName: pg}}
---
{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: po}, spec: {containers: [{name: auth, image: a}]}}
---
{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: logs}, spec: {
  livenessProbe: {periodSeconds: 1}, targetAllocator: {enabled: true, resources: {limits: {memory: 1Gi}}}}}
---
{apiVersion: operator.knative.dev/v1beta1, kind: KnativeServing, metadata: {name: serving}, spec: {workloads: [
  {name: activator, resources: [{container: activator, limits: {memory: 1Gi}}]}, {name: webhook, resources: [{container: webhook, limits: {memory: 1Gi}}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: ClusterIP, ports: [{name: a, port: 1}, {name: b, port: 2}]}}
`

func TestFindField(t *testing.T) {
	t.Parallel()
	const (
		pod      = "-6d5f7c9b8-x2x4q"
		template = "spec.template."
		proxy    = template + "spec.containers[name=proxy]."
		own      = template + "spec.containers[name=app]."
		inJob    = "spec.jobTemplate.spec.template.spec.containers"
	)
	all := fixture.Must(manifest.Objects([]manifest.Text{{Content: objectsWithFields}}))
	for name, tc := range map[string]struct{ object, typed, want, wantError string }{
		"the path as typed wins":            {object: "web" + pod, typed: "metadata.labels.a", want: "metadata.labels.a"},
		"a missing field of the object":     {object: "web" + pod, typed: "spec.strategy.type", want: "spec.strategy.type"},
		"a typo stays":                      {object: "deploy/web", typed: "sepc.replicas", want: "sepc.replicas"},
		"a pod's container":                 {object: "web" + pod, typed: "spec.containers[1].image", want: template + "spec.containers[1].image"},
		"a pod's missing field":             {object: "deploy/web", typed: "spec.nodeSelector", want: template + "spec.nodeSelector"},
		"a pod's missing annotation":        {object: "web" + pod, typed: "metadata.annotations.x", want: template + "metadata.annotations.x"},
		"a workload's missing annotation":   {object: "deploy/web", typed: "metadata.annotations.x", want: "metadata.annotations.x"},
		"the pod of a CronJob":              {object: "cj/prune", typed: "spec.containers[0].image", want: inJob + "[0].image"},
		"the Job of a CronJob":              {object: "job/prune-29123456", typed: template + "spec.containers[0].image", want: inJob + "[0].image"},
		"a unique last name":                {object: "svc/shop", typed: "type", want: "spec.type"},
		"unique last names":                 {object: "deploy/web", typed: "limits.cpu", want: proxy + "resources.limits.cpu"},
		"last names with an item":           {object: "svc/shop", typed: "ports[name=b].port", want: "spec.ports[name=b].port"},
		"several fields":                    {object: "deploy/web", typed: "image", want: proxy + "image " + own + "image"},
		"resources of several containers":   {object: "deploy/web", typed: "resources.limits.memory", want: own + "resources.limits.memory"},
		"resources of no container":         {object: "web" + pod, typed: "requests.cpu", want: own + "resources.requests.cpu"},
		"the last name of a missing field":  {object: "deploy/web", typed: "tolerations", want: template + "spec.tolerations"},
		"an operator's container":           {object: "db-1", typed: "spec.containers[0].resources.limits.memory", want: "spec.resources.limits.memory"},
		"a field with another name":         {object: "db-1", typed: "spec.containers[name=postgres].image", want: "spec.imageName"},
		"an operator's pod":                 {object: "db-1", typed: "spec.nodeSelector.pool", want: "spec.affinity.nodeSelector.pool"},
		"an operator's replicas":            {object: "cluster/db", typed: "replicas", want: "spec.instances"},
		"a resource's own missing field":    {object: "db-1", typed: "spec.resources.limits.cpu", want: "spec.resources.limits.cpu"},
		"a field that the operator sets":    {object: "db-1", typed: "spec.containers[0].command", wantError: `it has no field "command"`},
		"an operator's order is not known":  {object: "db-1", typed: "spec.containers[1].image", wantError: "as in spec.containers[name=postgres]"},
		"a listed container":                {object: "prometheus-po-0", typed: "spec.containers[name=auth].args", want: "spec.containers[name=auth].args"},
		"a sidecar of the operator":         {object: "prometheus-po-0", typed: "spec.containers[name=thanos-sidecar].image", want: "spec.thanos.image"},
		"an operator's StatefulSet":         {object: "sts/prometheus-po", typed: template + "spec.containers[0].resources", want: "spec.resources"},
		"a field that the table lacks":      {object: "logs-collector" + pod, typed: "spec.containers[0].livenessProbe", want: "spec.livenessProbe"},
		"a collector is not its allocator":  {object: "logs-collector" + pod, typed: "limits.memory", want: "spec.resources.limits.memory"},
		"a collector's sidecar":             {object: "web" + pod, typed: "spec.containers[name=otc-container].image", wantError: "name opentelemetrycollector/traces instead"},
		"a target allocator":                {object: "logs-targetallocator" + pod, typed: "memory", want: "spec.targetAllocator.resources.limits.memory"},
		"a part of Knative":                 {object: "webhook" + pod, typed: "resources.limits.memory", want: "spec.workloads[name=webhook].resources[0].limits.memory"},
		"a part of Knative without entries": {object: "controller" + pod, typed: "limits.memory", wantError: `it has no field "resources"`},
	} {
		t.Run(name, func(t *testing.T) {
			typed := workload.ParseName(tc.object)
			o := slices.MaxFunc(all, func(a, b manifest.Object) int { return typed.Match(a) - typed.Match(b) })
			fields, err := newFieldFinder(o, typed.Part(o), typed.Name != o.ID.Name).find(fixture.Must(itempath.Parse(tc.typed)))
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			var paths []string
			for _, field := range fields {
				paths = append(paths, itempath.String(field))
			}
			fixture.Same(t, "the fields", strings.Join(paths, " "), tc.want)
		})
	}
}
