package apicheck_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The manifests of these tests are YAML in flow style, without the outer braces. NAME stands for the name of the case.
const (
	named      = "metadata: {name: NAME, namespace: default}, "
	service    = "apiVersion: v1, kind: Service, " + named
	configMap  = "apiVersion: v1, kind: ConfigMap, " + named
	secret     = "apiVersion: v1, kind: Secret, " + named
	cache      = "apiVersion: example.test/v1, kind: Cache, " + named
	autoscaler = "apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, " + named
	container0 = "spec.template.spec.containers[0]"
	password   = "Hunter2-hunter2"

	cacheDefinition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: caches.example.test}
spec:
  group: example.test
  scope: Namespaced
  names: {kind: Cache, plural: caches}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [size]
              x-kubernetes-validations:
                - {rule: self.size <= self.limit, message: size exceeds limit}
                - {rule: "!has(self.token)", messageExpression: "'no token, but got ' + self.token"}
              properties:
                size: {type: integer}
                tuning: {type: object, properties: {level: {type: integer, default: 1}, mode: {type: string}}}
                extra: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {log: {type: object, properties: {a: {type: string}}}}}
                limit: {type: integer, default: 10}
                token: {type: string, maxLength: 100}
                since: {type: string, format: date}
                zone: {type: string, maxLength: 10, x-kubernetes-validations: [{rule: self == oldSelf, message: zone is fixed}]}
`
)

// workload returns a workload with more fields in its spec, and in its container.
func workload(kind, spec, container string) string {
	return "apiVersion: apps/v1, kind: " + kind + ", " + named + "spec: {selector: {matchLabels: {app: a}}, " +
		"template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a, " + container + "}]}}, " + spec + "}"
}

func job(spec, image string) string {
	return "apiVersion: batch/v1, kind: Job, " + named +
		"spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: " + image + "}]}}, " + spec + "}"
}

func volume(server string) string {
	return "apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, " +
		"spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, nfs: {path: /a, server: " + server + "}}"
}

func decodeFlow(t *testing.T, name, text string) map[string]any {
	t.Helper()
	if text == "" {
		return nil
	}
	object, err := values.DecodeObject(name, []byte("{"+strings.ReplaceAll(text, "NAME", strings.ToLower(name))+"}"))
	if err != nil {
		t.Fatal(err)
	}
	return object
}

// summary lists the problems as "path", "immutable path" or "dropped path".
func summary(result dryrun.Result) string {
	prefixes := map[apitypes.Type]string{dryrun.Immutable: "immutable ", dryrun.Dropped: "dropped "}
	var parts []string
	for _, p := range result.Problems {
		parts = append(parts, prefixes[p.Type]+p.At.String())
	}
	return strings.Join(parts, ", ")
}

func TestUnchecked(t *testing.T) {
	const hpa = "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 2, minReplicas: 0, " +
		"metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}]}"
	const policy = "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, " + named + "spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.1/8}}]}]}"
	const mount = "apiVersion: v1, kind: Pod, " + named + "spec: {securityContext: {seLinuxChangePolicy: MountOption}, containers: [{name: a, image: a}]}"
	const flowSchema = "apiVersion: flowcontrol.apiserver.k8s.io/v1beta3, kind: FlowSchema, metadata: {name: a}"
	const application = "apiVersion: argoproj.io/v1alpha1, kind: Application, " + named + "spec: {project: a, destination: {}, source: {repoURL: a, helm: {skipCrds: x}}}"
	const webhook = "apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: a}, " +
		"webhooks: [{name: a.example.test, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {name: a, namespace: a}}, timeoutSeconds: 60}]"
	const binding = "apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: a}, spec: {policyName: a, validationActions: [deny]}"
	for name, tc := range map[string]struct{ object, kubeVersion, unchecked, want string }{
		"NoCRD":        {cache + "spec: {size: x}", "", "no CRD", ""},
		"NameOfAny":    {strings.Replace(cache, "NAME", "x86_64", 1), "", "no CRD", "metadata.name"},
		"Aggregated":   {"apiVersion: user.openshift.io/v1, kind: Group, metadata: {name: Team_A}", "", "no CRD", ""},
		"LabelOfAny":   {strings.Replace(cache, "default", "default, labels: {a: b c}", 1), "", "no CRD", "metadata.labels.a"},
		"Application":  {application, "", "", "spec.source.helm.skipCrds"},
		"ScaleToZero":  {autoscaler + hpa, "", "depends on a feature gate", ""},
		"SELinuxMount": {mount, "", "depends on a feature gate", ""},
		"LooseCIDR":    {policy, "", "depends on a feature gate", ""},
		"MaybeServed":  {flowSchema, "", "no rules for the kind", ""},
		"StillServed":  {flowSchema, "v1.31.4+lke1", "no rules for the kind", ""},
		"Webhook":      {webhook, "", "no rules for the kind", "webhooks[0].timeoutSeconds"},
		"Binding":      {binding, "", "no rules for the kind", "spec.validationActions[0]"},
		"ParamRef":     {strings.Replace(binding, "[deny]", "[Deny], paramRef: {parameterNotFoundAction: Deny}", 1), "", "no rules for the kind", "spec.paramRef"},
		"Removed":      {flowSchema, "1.32", "", "apiVersion"},
		"RemovedCRD":   {"apiVersion: apiextensions.k8s.io/v1beta1, kind: CustomResourceDefinition, metadata: {name: a}", "", "", "apiVersion"},
		"HugeQuantity": {workload("Deployment", "", `resources: {limits: {cpu: "1e999999999"}, requests: {cpu: "1e-999999999"}}`), "", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			result := (&apicheck.Server{}).DryRun(t.Context(), dryrun.Request{Object: decodeFlow(t, name, tc.object), KubeVersion: tc.kubeVersion})
			if summary(result) != tc.want || result.Unchecked != tc.unchecked {
				t.Errorf("got %+v, want %q and unchecked %q", result, tc.want, tc.unchecked)
			}
		})
	}
}

// An earlier manifest that the API server refuses was never applied, so the change that mends it is no update.
func TestMendedObject(t *testing.T) {
	request := dryrun.Request{Before: decodeFlow(t, "a", job("backoffLimit: -1", "a")), Object: decodeFlow(t, "a", job("", "b"))}
	result := (&apicheck.Server{}).DryRun(t.Context(), request)
	if len(result.Problems) > 0 {
		t.Errorf("got %+v", result)
	}
}

// Each of these mistakes is gone before the API server validates the object.
func TestClientSideApply(t *testing.T) {
	const port = "{name: a, containerPort: 1}"
	for name, tc := range map[string]struct{ before, object string }{
		"NullLimit": {"", workload("Deployment", "", "resources: {limits: {cpu: null}, requests: {cpu: 1}}")},
		"Overflow":  {workload("Deployment", "", ""), workload("Deployment", "replicas: 4294967297", "")},
		"Namespace": {"", strings.Replace(configMap, "default", "123", 1)},
		"SamePort":  {workload("Deployment", "", "ports: ["+port+"]"), workload("Deployment", "", "ports: ["+port+", "+port+"]")},
	} {
		t.Run(name, func(t *testing.T) {
			request := dryrun.Request{Object: decodeFlow(t, name, tc.object), Before: decodeFlow(t, name, tc.before)}
			result := (&apicheck.Server{}).DryRun(t.Context(), request)
			if result.Refused() || result.Unchecked != "" {
				t.Errorf("got %+v", result)
			}
		})
	}
}

// The patch lets the integer overflow, but it would not help to create the object again.
func TestOverflowIsNotImmutable(t *testing.T) {
	const class = "apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: "
	request := dryrun.Request{Object: decodeFlow(t, "high", class+"4294967297"), Before: decodeFlow(t, "high", class+"1000")}
	problems := (&apicheck.Server{}).DryRun(t.Context(), request).Problems
	if len(problems) != 1 || problems[0].Type != dryrun.Invalid || problems[0].At.String() != "value" {
		t.Errorf("got %+v, want an invalid value", problems)
	}
}

func TestWebhooksOfOneName(t *testing.T) {
	const (
		configuration = "apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: a}, webhooks: "
		hook          = "{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: a, name: a}}}"
	)
	request := dryrun.Request{Object: decodeFlow(t, "twice", configuration+"["+hook+", "+hook+"]")}
	created := (&apicheck.Server{}).DryRun(t.Context(), request)
	if summary(created) != "webhooks[1].name" {
		t.Errorf("a creation got %+v, want a duplicate name", created)
	}
	request.Before = decodeFlow(t, "once", configuration+"["+hook+"]")
	updated := (&apicheck.Server{}).DryRun(t.Context(), request)
	if updated.Refused() {
		t.Errorf("a client-side update got %+v, although its patch merges the two", updated)
	}
}

func TestSeveralDefinitions(t *testing.T) {
	var definitions crdTexts
	definitions.Add(cacheDefinition)
	definitions.Add(strings.Replace(cacheDefinition, "default: 10", "default: 20", 1))
	for size, refused := range map[int]bool{15: false, 25: true} {
		object := decodeFlow(t, "a", cache+fmt.Sprintf("spec: {size: %d}", size))
		result := (&apicheck.Server{}).DryRun(t.Context(), dryrun.Request{Object: object, Definitions: &definitions})
		if result.Refused() != refused {
			t.Errorf("size %d: got %+v", size, result)
		}
	}
}

// The API server's message has the password in each of these cases.
func TestMessagesQuoteNoValue(t *testing.T) {
	const cronJob = "apiVersion: batch/v1, kind: CronJob, " + named +
		"spec: {jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}, "
	var definitions crdTexts
	definitions.Add(cacheDefinition)
	for name, tc := range map[string]struct{ before, object, want string }{
		"Enum":       {"", workload("Deployment", "", "imagePullPolicy: "+password), `supported values: "Always"`},
		"Name":       {"", workload("Deployment", "", "volumeMounts: [{mountPath: /a, name: "+password+"}]"), "not found"},
		"Schedule":   {"", cronJob + "schedule: '" + password + " * * * *'}", "failed to parse int"},
		"TimeZone":   {"", cronJob + "schedule: '@daily', timeZone: " + password + "}", "unknown time zone"},
		"Format":     {"", cache + "spec: {size: 1, since: " + password + "}", "must be of type date"},
		"Expression": {"", cache + "spec: {size: 1, token: " + password + "}", "failed rule"},
		"Difference": {volume("a"), volume(password), "immutable after creation"},
	} {
		t.Run(name, func(t *testing.T) {
			request := dryrun.Request{Object: decodeFlow(t, name, tc.object), Before: decodeFlow(t, name, tc.before), Definitions: &definitions}
			got := fmt.Sprintf("%+v", (&apicheck.Server{}).DryRun(t.Context(), request))
			if !strings.Contains(got, tc.want) || strings.Contains(strings.ToLower(got), "hunter") {
				t.Errorf("got %s, want %q and no password", got, tc.want)
			}
		})
	}
}

// crdTexts finds the CRDs in the texts that were added before the first search for their kind.
type crdTexts struct {
	texts []manifest.Text
	found concurrent.Cache[[2]string, []*dryrun.Definition]
}

func (c *crdTexts) Add(text string) { c.texts = append(c.texts, manifest.Text{Content: text}) }

func (c *crdTexts) Find(_ context.Context, group, kind string) []*dryrun.Definition {
	return c.found.Get([2]string{group, kind}, func() []*dryrun.Definition { return dryrun.FindIn(c.texts, group, kind) })
}
