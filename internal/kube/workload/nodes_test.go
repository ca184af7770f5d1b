package workload_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

func parse(t *testing.T, text string) manifest.Object {
	t.Helper()
	objects, err := manifest.Objects([]manifest.Text{{Content: text}})
	if err != nil {
		t.Fatal(err)
	}
	return objects[0]
}

func TestNarrowings(t *testing.T) {
	affinity := func(terms ...string) string {
		list := "{matchExpressions: [" + strings.Join(terms, "]}, {matchExpressions: [") + "]}"
		return "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + list + "]}}}"
	}
	const (
		inA       = "{key: pool, operator: In, values: [a]}"
		inB       = "{key: pool, operator: In, values: [b]}"
		inBoth    = "{key: pool, operator: In, values: [a, b]}"
		notInB    = "{key: pool, operator: NotIn, values: [b]}"
		misfits   = "the nodes that do not match its new node affinity"
		gpu       = "tolerations: [{key: gpu, value: a, effect: NoSchedule}]"
		all       = "tolerations: [{operator: Exists}]"
		preferred = "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [" + inA + "]}}]}}"
	)
	for name, tc := range map[string]struct{ before, after, want string }{
		"a new selector":              {"", "nodeSelector: {pool: a}", "the nodes without the label pool=a"},
		"another value":               {"nodeSelector: {pool: a, zone: z}", "nodeSelector: {pool: b, zone: z}", "the nodes without the label pool=b"},
		"a selector goes":             {"nodeSelector: {pool: a}", "", ""},
		"Linux is spelled out":        {"", "nodeSelector: {kubernetes.io/os: linux}", ""},
		"a selector becomes affinity": {"nodeSelector: {pool: a}", affinity(inBoth), ""},
		"and the reverse":             {affinity(inA), "nodeSelector: {pool: a}", ""},
		"a new affinity":              {"", affinity(notInB), misfits},
		"fewer values":                {affinity(inBoth), affinity(inA), misfits},
		"a term goes":                 {affinity(inA, inB), affinity(inA), misfits},
		"a further term":              {affinity(inA), affinity(inB, inA), ""},
		"a wider operator":            {affinity(inA), affinity(notInB), ""},
		"a higher bound":              {affinity("{key: k, operator: Gt, values: ['1']}"), affinity("{key: k, operator: Gt, values: ['2']}"), misfits},
		"a preference":                {"", preferred, ""},
		"a node's name":               {"", "nodeName: a", "all nodes but one"},
		"a toleration goes":           {gpu, "", "the nodes with the taint gpu=a:NoSchedule"},
		"it gets wider":               {gpu, "tolerations: [{key: gpu, operator: Exists}]", ""},
		"a list replaces all taints":  {all, gpu, "the nodes with a taint that it no longer tolerates"},
		"one effect is lost":          {all, "tolerations: [{operator: Exists, effect: NoSchedule}]", "the nodes with a NoExecute taint that it no longer tolerates"},
		"both are spelled out":        {all, "tolerations: [{operator: Exists, effect: NoSchedule}, {operator: Exists, effect: NoExecute}]", ""},
		"a mere preference goes":      {"tolerations: [{key: a, effect: PreferNoSchedule}]", "", ""},
		"the controller adds it":      {"tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}]", "", ""},
	} {
		for _, form := range []string{
			"{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {template: {spec: {containers: [], POD}}}}",
			"{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: a}, spec: {mode: daemonset, POD}}",
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [], POD}}}}",
		} {
			before, after := parse(t, strings.Replace(form, "POD", tc.before, 1)), parse(t, strings.Replace(form, "POD", tc.after, 1))
			want := tc.want
			lacksField := after.ID.Kind == "OpenTelemetryCollector" && strings.HasPrefix(tc.after, "nodeName")
			if after.ID.Kind == "Deployment" || lacksField {
				want = ""
			}
			var got []string
			for _, n := range workload.Narrowings(before, after) {
				got = append(got, n.Nodes)
			}
			if strings.Join(got, "; ") != want {
				t.Errorf("%s of a %s: got %q, want %q", name, after.ID.Kind, got, want)
			}
		}
	}
}
