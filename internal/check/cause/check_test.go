package cause_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func claimOf(size string) string {
	return "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\n" +
		"spec:\n  accessModes: [ReadWriteOnce]\n  resources:\n    requests:\n      storage: " + size + "\n"
}

func TestCheck(t *testing.T) {
	const badClaim = "apiVersion: v1\nkind: PersistentVolumeClaim\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1GB}}}\n"
	for name, c := range map[string]struct {
		template, managed, custom string
		want                      []string
	}{
		"valid values have no problem": {custom: "resources: {limits: {memory: 1Gi}}"},
		"a value inside a block":       {custom: "replicas: 2\nresources: {limits: {cpu: 1, memory: 1GB}}", want: []string{"resources.limits.memory"}},
		"a value inside a list": {custom: "env: [{name: A, value: a}, {name: B, value: '1'}, {name: C, value: 1}]",
			want: []string{"env[2].value"}},
		"several mistakes in one object": {
			custom: "env: [{name: A, value: 1}, {name: B, value: 1}]\nports: [{containerPort: 80}, {containerPort: 80000}]\nlabels: {a: b, c: d e}",
			want:   []string{"env[0].value", "env[1].value", "labels.c", "ports[1].containerPort"}},
		"the later of two equal names": {custom: "ports: [{name: a, containerPort: 80}, {name: a, containerPort: 81}]", want: []string{"ports[1].name"}},
		"a missing field":              {custom: "ports: [{containerPort: 80}, {name: a}]", want: []string{"ports[1]"}},
		"an unknown field":             {custom: "probe: {tcpSocket: {port: 80}, period: 5}", want: []string{"probe.period"}},
		"the same mistake as the chart's, in another container": {managed: "resources: {limits: {memory: 1GB}}",
			custom: "sidecars: [{name: proxy, image: proxy, resources: {limits: {memory: 1GB}}}]", want: []string{"chart", "sidecars[0].resources.limits.memory"}},
		"a managed value is not the custom file's fault": {managed: "resources: {limits: {memory: 1GB}}", custom: "replicas: 2", want: []string{"chart"}},
		"nor is it after a new name and another index": {managed: "resources: {limits: {memory: 1GB}}",
			custom: "name: other\nsidecars: [{name: proxy, image: proxy}]", want: []string{"chart"}},
		"a switch that turns on a refused object": {template: "{{ if .Values.data.enabled }}\n" + badClaim + "metadata: {name: data}\n{{ end }}",
			managed: "data: {enabled: false}", custom: "replicas: 2\ndata: {enabled: true, note: x}", want: []string{"data.enabled"}},
		"a value that a template changes comes before its switch": {
			template: "{{ if .Values.data.enabled }}\n" + claimOf("{{ .Values.data.size }}i") + "{{ end }}",
			managed:  "data: {size: 1G}", custom: "data: {enabled: true, size: 1Gi}", want: []string{"data.size"}},
		"a null": {template: claimOf("{{ .Values.size }}Gi{{ if not .Values.size }}B{{ end }}"), managed: "size: 1", custom: "size: null",
			want: []string{"size"}},
		"a key that the chart requires": {template: claimOf(`{{ required "a size" .Values.size }}`), custom: "replicas: 2\nsize: 1GB",
			want: []string{"size"}},
		"a chart that requires a key and has its own problem": {template: badClaim + `metadata: {name: {{ required "a name" .Values.claim }}}`,
			custom: "claim: data", want: []string{"chart"}},
		"a random name":                {template: badClaim + "metadata: {name: data-{{ randAlpha 5 | lower }}}", custom: "replicas: 2", want: []string{"chart"}},
		"a Helm test is never applied": {template: badClaim + "metadata: {name: data, annotations: {helm.sh/hook: test}}"},
		"nor is a skipped hook":        {template: badClaim + "metadata: {name: data, annotations: {argocd.argoproj.io/hook: Skip}}"},
		"a document that is no object": {template: "{{ range .Values.extra }}\n---\n{{ toYaml . }}\n{{ end }}",
			custom: "extra: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}, {apiVersion: v1, metadata: {name: b}}]", want: []string{"extra[1]"}},
		"an old API that the chart takes only because the cluster is unknown": {custom: "budget: true", template: `{{ if .Values.budget }}
apiVersion: policy/{{ .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" | ternary "v1" "v1beta1" }}
kind: PodDisruptionBudget
metadata: {name: web}
{{ end }}`},
	} {
		t.Run(name, func(t *testing.T) {
			loaded := load(t, map[string]string{"templates/a.yaml": cmp.Or(c.template, deployment)})
			result, err := cause.Checker{Server: &apicheck.Server{}}.Check(t.Context(), newApp(t, loaded, c.managed, c.custom))
			if err != nil {
				t.Fatal(err)
			}
			if got := slices.Sorted(slices.Values(causes(result.Problems))); !slices.Equal(got, c.want) {
				t.Errorf("the causes are %q, want %q: %+v", got, c.want, result.Problems)
			}
		})
	}
}

// countingServer counts the objects that it is asked about.
type countingServer struct {
	apicheck.Server
	requests int
}

func (s *countingServer) DryRun(ctx context.Context, request dryrun.Request) dryrun.Result {
	s.requests++
	return s.Server.DryRun(ctx, request)
}

func TestSearchInATooLargeTable(t *testing.T) {
	part.LeaveToGate(t)
	const maxRequests = 2*8 + 4 // two for each halving of 200 entries, and a few to reach the table
	table := func(entries, size int) string {
		var text strings.Builder
		for i := range entries {
			fmt.Fprintf(&text, "  k%d: %s\n", i, strings.Repeat("a", size))
		}
		return text.String()
	}
	for name, c := range map[string]struct{ entries, want string }{
		"no entry is at fault alone": {table(200, 6000), "conf"},
		"one entry is too large":     {table(200, 1) + "  large: " + strings.Repeat("a", 1_100_000), "conf.large"},
	} {
		t.Run(name, func(t *testing.T) {
			loaded := load(t, map[string]string{"templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {{ toJson .Values.conf }}"})
			app := newApp(t, loaded, "", "conf:\n"+c.entries)
			app.Application = application(t, true)
			server := &countingServer{}
			result, err := cause.Checker{Server: server}.Check(t.Context(), app)
			if err != nil {
				t.Fatal(err)
			}
			if got := causes(result.Problems); !slices.Equal(got, []string{c.want}) {
				t.Errorf("the causes are %q, want %s", got, c.want)
			}
			if server.requests > maxRequests {
				t.Errorf("the search tried %d objects, want at most %d", server.requests, maxRequests)
			}
		})
	}
}

func TestCheckChange(t *testing.T) {
	const wrong = "resources: {limits: {memory: 1GB}}\n"
	for name, c := range map[string]struct {
		template, before, after string
		want                    []string
	}{
		"a new mistake":                          {after: wrong, want: []string{"resources.limits.memory"}},
		"an old mistake":                         {before: wrong, after: wrong + "replicas: 2", want: []string{"old resources.limits.memory"}},
		"a mended mistake":                       {before: wrong, after: "resources: {limits: {memory: 1G}}"},
		"one wrong value in place of another":    {before: wrong, after: "resources: {limits: {memory: 2GB}}", want: []string{"resources.limits.memory"}},
		"an immutable field":                     {before: "replicas: 2", after: "replicas: 2\napp: other", want: []string{"app"}},
		"an immutable field, by a removed key":   {before: "app: other", want: []string{"app"}},
		"a new name makes a new object":          {after: "app: other\nname: other"},
		"so does a random name":                  {template: strings.Replace(deployment, `.Values.name | default "web"`, "randAlpha 5 | lower", 1), after: "app: other"},
		"and a hook":                             {template: strings.Replace(deployment, "{token:", "{helm.sh/hook: pre-upgrade, token:", 1), after: "app: other"},
		"the cluster never got a refused object": {before: "app: a b", after: "app: a-b"},
		"mending one mistake reveals another": {before: "replicas: many\n" + wrong, after: "replicas: 2\n" + wrong,
			want: []string{"old resources.limits.memory"}},
		"mending the render reveals a mistake": {template: `{{ $_ := required "a name" .Values.name }}` + deployment, before: wrong,
			after: wrong + "name: web", want: []string{"old resources.limits.memory"}},
	} {
		t.Run(name, func(t *testing.T) {
			loaded := load(t, map[string]string{"templates/a.yaml": cmp.Or(c.template, deployment)})
			g := cause.Checker{Server: &apicheck.Server{}}
			result, err := g.CheckChange(t.Context(), newApp(t, loaded, "", c.before), newApp(t, loaded, "", c.after))
			if err != nil {
				t.Fatal(err)
			}
			if got := causes(result.Problems); !slices.Equal(got, c.want) {
				t.Errorf("the causes are %q, want %q: %+v", got, c.want, result.Problems)
			}
		})
	}
}

func TestOnlyChanged(t *testing.T) {
	const (
		definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: disks.example.test}
spec:
  group: example.test
  names: {kind: Disk, plural: disks}
  scope: Namespaced
  versions:
  - name: v1
    served: {{ not .Values.retired }}
    schema: {openAPIV3Schema: {type: object}}
`
		disk  = "{apiVersion: example.test/v1, kind: Disk, metadata: {name: disk}}"
		wrong = "resources: {limits: {memory: 1GB}}"
	)
	loaded := load(t, map[string]string{"templates/a.yaml": deployment, "templates/crd.yaml": definition, "templates/disk.yaml": disk})
	for name, c := range map[string]struct {
		before, after string
		want          []string
	}{
		"a changed object":              {after: wrong, want: []string{"resources.limits.memory"}},
		"an unchanged object":           {before: wrong, after: wrong},
		"an unchanged object's new CRD": {after: "retired: true", want: []string{"chart"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := cause.Checker{Server: &apicheck.Server{}, OnlyChanged: true}
			result, err := g.CheckChange(t.Context(), newApp(t, loaded, "", c.before), newApp(t, loaded, "", c.after))
			if got := causes(result.Problems); err != nil || !slices.Equal(got, c.want) {
				t.Errorf("the causes are %q, want %q: %v", got, c.want, err)
			}
		})
	}
}

func TestUpdateThatTheManagedValuesBreak(t *testing.T) {
	loaded := load(t, map[string]string{"templates/a.yaml": deployment})
	g := cause.Checker{Server: &apicheck.Server{}}
	result, err := g.CheckChange(t.Context(), newApp(t, loaded, "", "replicas: 2"), newApp(t, loaded, "app: other", "replicas: 2"))
	if got := causes(result.Refusals()); err != nil || !slices.Equal(got, []string{"chart"}) {
		t.Errorf("the causes are %q: %v", got, err)
	}
}

func TestServerSideApply(t *testing.T) {
	for name, c := range map[string]struct {
		app     bool
		option  string
		refused bool
	}{
		"client-side":             {},
		"by the Application":      {app: true, refused: true},
		"by the object":           {option: "ServerSideApply=true", refused: true},
		"the object turns it off": {app: true, option: "ServerSideApply=false"},
	} {
		template := strings.Replace(deployment, "{token:", "{argocd.argoproj.io/sync-options: '"+c.option+"', token:", 1)
		a := newApp(t, load(t, map[string]string{"templates/a.yaml": template}), "", "env: [{name: A, value: a}, {name: A, value: b}]")
		a.Application = application(t, c.app)
		result, err := cause.Checker{Server: &apicheck.Server{}}.Check(t.Context(), a)
		if err != nil || (len(result.Refusals()) > 0) != c.refused {
			t.Errorf("%s: %+v, %v", name, result.Problems, err)
		}
	}
}

func TestOnlyAChangeIsRefusedForBeingTooLongToApply(t *testing.T) {
	loaded := load(t, map[string]string{"templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: '{{ .Values.text }}'}"})
	long := newApp(t, loaded, "", "text: "+strings.Repeat("x", 300_000))
	checker := cause.Checker{Server: &apicheck.Server{}}
	alone, err := checker.Check(t.Context(), long)
	if err != nil || len(alone.Problems) != 1 || alone.Problems[0].Refuses() {
		t.Errorf("want one warning for an object that may run already, got %d problems and %v", len(alone.Problems), err)
	}
	changed, err := checker.CheckChange(t.Context(), newApp(t, loaded, "", "text: short"), long)
	if err != nil || len(changed.Problems) != 1 || !changed.Problems[0].Refuses() {
		t.Errorf("want one refusal of the change, got %d problems and %v", len(changed.Problems), err)
	}
}
