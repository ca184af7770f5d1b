package assume_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

const monitorCRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: monitors.a.example.test}
spec:
  group: a.example.test
  names: {kind: Monitor, plural: monitors}
  scope: Namespaced
  versions: [{name: v1, served: true, storage: true}]
`

// has returns the condition of a template that the cluster has an API.
func has(api string) string { return `(.Capabilities.APIVersions.Has "` + api + `")` }

// In each case, the change edits the value size of the app web.
func TestAPIs(t *testing.T) {
	const a, b = "a.example.test/v1", "b.example.test/v1"
	sizeIf := func(condition string) string {
		return "{{ if " + condition + " }}\n" + configMap("web", "{{ .Values.size }}") + "{{ end }}\n---\n" + configMap("fixed", "1")
	}
	lacks := func(apis, flag string) result.Assumption {
		detail := "the cluster lacks " + apis + " (with that API, the change has a different effect)"
		return result.Assumption{Kind: result.AssumedAPI, Detail: detail, Flag: "--api-versions " + flag}
	}
	needs := func(apis, flag string) result.Assumption {
		return result.Assumption{Kind: result.AssumedAPI, Detail: "the cluster has " + apis + ", which this change uses", Flag: "--api-versions " + flag}
	}
	offers := func(api string) result.Assumption {
		detail := "the cluster has " + api + ", since the repo renders the CRD"
		return result.Assumption{Kind: result.AssumedAPI, Detail: detail, Flag: "--api-versions " + api}
	}
	crds := files{"crds.yaml": app("crds", "path: crds"), "crds/monitor.yaml": monitorCRD}
	type outcome struct {
		Differs     bool
		Assumptions []result.Assumption
	}
	assuming := func(differs bool, assumptions ...result.Assumption) outcome { return outcome{differs, assumptions} }
	for scenario, tc := range map[string]struct {
		template string
		others   files
		want     outcome
	}{
		"a change that does not depend on the answer": {
			template: configMap("web", "{{ .Values.size }}") + "{{ if " + has(a) + " }}\n---\n" + configMap("monitor", "1") + "{{ end }}",
			want:     assuming(true),
		},
		"an API that Helm has by itself": {template: sizeIf(has("apps/v1")), want: assuming(true)},
		"an API that hides the change":   {template: sizeIf(has(a)), want: assuming(true, needs(a, a))},
		"an API that hides a part of the change": {
			template: sizeIf(has(a)) + "---\n" + configMap("shown", "{{ .Values.size }}"),
			want:     assuming(true, lacks(a, a)),
		},
		"an API that hides an object which the change adds": {
			template: configMap("shown", "{{ .Values.size }}") + "{{ if and " + has(a) + " (gt .Values.size 1.0) }}\n---\n" + configMap("monitor", "1") + "{{ end }}",
			want:     assuming(true, needs(a, a)),
		},
		"only the API that matters is named": {
			template: sizeIf(has(a)) + "{{ if " + has(b) + " }}\n---\n" + configMap("route", "1") + "{{ end }}",
			want:     assuming(true, needs(a, a)),
		},
		"two APIs that only matter together": {
			template: sizeIf("and " + has(a) + " " + has(b)),
			want:     assuming(true, needs(a+", "+b, a+","+b)),
		},
		"an API with which only the new side fails": {
			template: configMap("web", "{{ .Values.size }}") + "{{ if and " + has(a) + " (gt .Values.size 1.0) }}{{ fail `too large` }}{{ end }}",
			want:     assuming(true, lacks(a, a)),
		},
		"an API with which both sides fail": {
			template: configMap("web", "{{ .Values.size }}") + "{{ if " + has(a) + " }}{{ fail `not here` }}{{ end }}",
			want:     assuming(true),
		},
		"an app renders the CRD":             {template: sizeIf(has(a)), others: crds, want: assuming(true, offers(a))},
		"an app renders the CRD of the kind": {template: sizeIf(has(a + "/Monitor")), others: crds, want: assuming(true, offers(a+"/Monitor"))},
		"the CRD is of another kind":         {template: sizeIf(has(a + "/Probe")), others: crds, want: assuming(true, needs(a+"/Probe", a+"/Probe"))},
		"the CRD has another version": {
			template: sizeIf(has(a)),
			others:   join(crds, files{"crds/monitor.yaml": strings.Replace(monitorCRD, "name: v1", "name: v1beta1", 1)}),
			want:     assuming(true, needs(a, a)),
		},
		"the CRD goes to another cluster": {
			template: sizeIf(has(a)),
			others:   join(crds, files{"crds.yaml": strings.Replace(crds["crds.yaml"], "in-cluster", "other", 1)}),
			want:     assuming(true, needs(a, a)),
		},
		"no app renders the CRD": {template: sizeIf(has(a)), others: files{"crds/monitor.yaml": monitorCRD}, want: assuming(true, needs(a, a))},
		"the flag for a missing API keeps the present one": {
			template: sizeIf("and " + has(a) + " " + has(b)),
			others:   crds,
			want:     assuming(true, needs(b, a+","+b)),
		},
		"the Application names the APIs": {
			template: sizeIf(has(a)),
			others:   files{"web.yaml": app("web", "path: web, helm: {apiVersions: ["+a+"]}")},
			want:     assuming(true),
		},
	} {
		t.Run(scenario, func(t *testing.T) {
			base := join(chart("web", "size: 1", tc.template), files{"web.yaml": app("web", "path: web")}, tc.others)
			apps := graphOf(t, base, files{"web/values.yaml": "size: 2"})
			pairs := previewtest.Pairs(t, apps)
			web := previewtest.Pair(t, pairs, "web")

			assumed := assume.FindAPIs(t.Context(), apps, pairs, []*graph.Pair{web})
			comparison := rendered.Compare(t.Context(), web)
			if !comparison.HasObjects() {
				t.Fatalf("web fails: %v, %v", comparison.Before.Failed, comparison.After.Failed)
			}
			assumptions, needed := assumed[0].Decisive(t.Context(), comparison)
			if needed != nil {
				assumed[0].Give(needed)
				comparison = rendered.Compare(t.Context(), web)
			}
			got := outcome{len(comparison.Differences) > 0, assumptions}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
