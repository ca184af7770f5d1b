package admission

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// brief are findings as tables have them: rule, place and path.
func brief(list []finding.Finding) []string {
	var out []string
	for _, f := range list {
		out = append(out, strings.TrimSpace(fmt.Sprintf("%s %s %s", f.Rule, f.Place(), f.Path)))
	}
	return out
}

const closed = `{"type":"object","additionalProperties":false,"properties":{"replicas":{"type":"integer"},"host":{"type":"string","minLength":1},"tls":{"type":"object"},
	"auth":{"type":"object"},"tokens":{"type":"array"}}}`

// TestValuesByHelm has values that only Helm 4 accepts: it drops the chart's null, and merges the second document.
func TestValuesByHelm(t *testing.T) {
	for _, tc := range []struct {
		published, flag helmversion.Major
		denied          int
	}{{helmversion.Auto, helmversion.Auto, 3}, {helmversion.V4, helmversion.Auto, 0}, {helmversion.Auto, helmversion.V4, 0}, {helmversion.V4, helmversion.V3, 3}} {
		s := published(t, "host: null\n", closed)
		c := s.charts["v1"]
		c.Helm = tc.published
		s.charts["v1"] = c
		j := &Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), Helm: tc.flag, Budget: time.Minute}
		v := j.Values(t.Context(), Values{
			App: harbor(), Text: "replicas: x\n---\nreplicas: 2\n", Application: application(t, good()), Catalog: s.catalog(t),
		})
		if len(v.Denied) != tc.denied {
			t.Errorf("%+v: denied %q", tc, brief(v.Denied))
		}
	}
}

func TestValues(t *testing.T) {
	const platform = "replicas: 1\nhost: a\n"
	skip := func(t *testing.T) *argocd.Application {
		return application(t, with(good(), func(_, s map[string]any) {
			s["sources"].([]any)[0].(map[string]any)["helm"].(map[string]any)["skipSchemaValidation"] = true
		}))
	}
	for name, test := range map[string]struct {
		reason, text     string
		store            func(t *testing.T) store
		application      func(t *testing.T) *argocd.Application
		policy           Policy
		callerRenders    bool
		denied, warnings []string
		says             string
	}{
		"fine":      {reason: "what the schema takes", text: "replicas: 2\n"},
		"empty":     {reason: "no values are fine"},
		"braces":    {reason: "no values are fine", text: "{}"},
		"comment":   {reason: "no values are fine", text: "# later\n"},
		"null":      {reason: "Helm takes it for no values", text: "null\n"},
		"all":       {reason: "every violation in one verdict", text: "replicas: x\nhosts: a\nauth:\n  password: warm-kettle-19\n", denied: []string{"values-schema values.custom.yaml:1:1 replicas", "values-schema values.custom.yaml:2:1 hosts", "values-secret values.custom.yaml:4:3 auth.password"}, says: `did you mean "host"`},
		"unread":    {reason: "Helm cannot read it", text: "a: 1\n b: 2\n", denied: []string{"values-parse values.custom.yaml:2:2"}},
		"list":      {reason: "values are a map", text: "- a\n", denied: []string{"values-parse values.custom.yaml:1:1"}},
		"twice":     {reason: "Helm reads the last one only", text: "replicas: 1\nreplicas: 2\n", denied: []string{"values-parse values.custom.yaml:2:1"}},
		"documents": {reason: "Helm reads the first one only", text: "replicas: 1\n---\nreplicas: 2\n", denied: []string{"values-parse values.custom.yaml:3:1"}},
		"hidden": {reason: "what Helm does not read is in git all the same", text: "replicas: 1\n---\npassword: warm-kettle-19\n",
			denied: []string{"values-secret values.custom.yaml [1].password", "values-parse values.custom.yaml:3:1"}},
		"behind the end": {reason: "Helm stops where braces close", text: "{}\n# a\npassword: warm-kettle-19\n",
			denied: []string{"values-secret values.custom.yaml .", "values-parse values.custom.yaml:3:1"}},
		"in a comment": {reason: "whoever reads the repo reads comments", text: "replicas: 1\n# password: warm-kettle-19\n", denied: []string{"values-secret values.custom.yaml:2:1"}},
		"accepted": {reason: "CI accepts it too", text: "auth:\n  password: warm-kettle-19\n", store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.config = "secrets:\n- {app: harbor/harbor, path: auth.password, rule: secret-named-key, reason: a demo}\n"
			return s
		}},
		"softened": {reason: "severities of .apl.yaml hold as in CI", text: "replicas: x\n", store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.config = "rules:\n- {rule: values-schema, severity: warning, reason: later}\n- {rule: values-parse, severity: off, reason: no}\n"
			return s
		}, warnings: []string{"values-schema values.custom.yaml:1:1 replicas"}},
		"excluded": {reason: "the app is left alone", text: "replicas: x\n", store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.config = "exclude:\n- {app: harbor/harbor, reason: moves next year}\n"
			return s
		}, denied: []string{"submission values.custom.yaml"}, says: "moves next year"},
		"the chart's": {reason: "Helm refuses it all the same", text: "replicas: 2\n", store: func(t *testing.T) store { return published(t, "replicas: 1\nhost: ''\n", closed) },
			denied: []string{"values-schema Application harbor-harbor host"}, says: "set it in values.custom.yaml"},
		"managed's": {reason: "Helm refuses it all the same", text: "replicas: 2\n", store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.managed = "host: 1\n"
			return s
		}, denied: []string{"values-schema env/values/harbor/harbor/values.managed.yaml:1:1 host"}, says: "override it in values.custom.yaml"},
		"corrected": {reason: "custom values win over what is wrong below", text: "host: b\n", store: func(t *testing.T) store {
			s := published(t, "host: ''\n", closed)
			s.managed = "host: 1\n"
			return s
		}},
		"needed": {reason: "a key without a default that the custom file no longer has", text: "replicas: 2\n", store: func(t *testing.T) store {
			return published(t, "replicas: 1\n", `{"required":["host"]}`)
		}, denied: []string{"values-schema Application harbor-harbor ."}, says: `missing required key "host" set it in values.custom.yaml`},
		"too much": {reason: "a default that the schema does not know", text: "replicas: 2\n", store: func(t *testing.T) store { return published(t, "replicas: 1\nextra: 1\n", closed) },
			denied: []string{"values-schema Application harbor-harbor extra"}, says: "set it to null in values.custom.yaml"},
		"taken away": {reason: "as it is told to", text: "extra: null\n", store: func(t *testing.T) store { return published(t, "replicas: 1\nextra: 1\n", closed) }},
		"needed, and managed": {reason: "the platform sets it", text: "replicas: 2\n", store: func(t *testing.T) store {
			s := published(t, "replicas: 1\n", `{"required":["host"]}`)
			s.managed = "host: a\n"
			return s
		}},
		"with managed": {reason: "both together are refused", text: "tls: {}\n", store: func(t *testing.T) store {
			s := published(t, "", `{"maxProperties":1}`)
			s.managed = "host: a\n"
			return s
		}, denied: []string{"values-schema values.custom.yaml:1:1 ."}},
		"no schema": {reason: "nothing checks them", text: "replicas: x\n", store: func(t *testing.T) store { return published(t, platform, "") },
			warnings: []string{"schema-missing Application harbor-harbor"}},
		"skipped": {reason: "Argo CD has Helm skip it", text: "replicas: x\n", application: skip,
			warnings: []string{"schema-unchecked Application harbor-harbor spec.sources[0].helm.skipSchemaValidation"}},
		"unusable": {reason: "nobody knows", text: "replicas: x\n", store: func(t *testing.T) store { return published(t, platform, `{"type":1}`) },
			warnings: []string{"schema-unusable Application harbor-harbor spec.sources[0].path"}},
		"unusable, strict": {reason: "nobody knows", text: "replicas: x\n", policy: PolicyDeny, store: func(t *testing.T) store { return published(t, platform, `{"type":1}`) },
			denied: []string{"schema-unusable Application harbor-harbor spec.sources[0].path"}},
		"nearest": {reason: "better than none", text: "replicas: x\n", store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.charts = map[string]chart.Interface{"v2": s.charts["v1"]}
			return s
		}, warnings: []string{"chart-missing values.custom.yaml"}, denied: []string{"values-schema values.custom.yaml:1:1 replicas"}, says: "at v2"},
		"nearest, strict": {reason: "no other is to judge", text: "replicas: x\n", policy: PolicyDeny, store: func(t *testing.T) store {
			s := published(t, platform, closed)
			s.charts = map[string]chart.Interface{"v2": s.charts["v1"]}
			return s
		}, denied: []string{"chart-missing values.custom.yaml"}},
		"no chart": {reason: "what can be told is told", text: "auth:\n  password: warm-kettle-19\n", store: func(*testing.T) store { return store{} },
			denied: []string{"chart-missing values.custom.yaml", "values-secret values.custom.yaml:2:3 auth.password"}},
		"no chart, lenient": {reason: "the policy is only for other versions", text: "replicas: 2\n", store: func(*testing.T) store { return store{} },
			policy: PolicyWarn, denied: []string{"chart-missing values.custom.yaml"}, says: "kubectl apl schema publish"},
		"no chart, in collect": {reason: "collect renders the chart itself", text: "replicas: 2\n", store: func(*testing.T) store { return store{} },
			callerRenders: true, warnings: []string{"chart-missing values.custom.yaml"}},
		"no Application": {reason: "nothing tells the chart", application: func(*testing.T) *argocd.Application { return nil }, denied: []string{"chart-missing values.custom.yaml"}},
		"no source": {reason: "nothing tells the chart", application: func(t *testing.T) *argocd.Application {
			return application(t, with(good(), func(_, s map[string]any) { s["sourceHydrator"] = map[string]any{} }))
		}, denied: []string{"chart-missing values.custom.yaml"}},
		"not moved": {reason: "they wait for the move", text: "replicas: x\n", application: func(t *testing.T) *argocd.Application { return application(t, inlineTree()) },
			warnings: []string{"submission values.custom.yaml"}, denied: []string{"values-schema values.custom.yaml:1:1 replicas"}},
		"too large": {reason: "no ConfigMap holds it", text: strings.Repeat("#", maxText+1), denied: []string{"values-parse values.custom.yaml"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, a := published(t, platform, closed), application(t, good())
			if test.store != nil {
				s = test.store(t)
			}
			if test.application != nil {
				a = test.application(t)
			}
			j := judge()
			j.UnknownChart, j.Unevaluable = test.policy, test.policy
			j.CallerRenders = test.callerRenders
			v := j.Values(t.Context(), Values{App: harbor(), Text: test.text, Application: a, Catalog: s.catalog(t)})
			if diff := cmp.Diff([][]string{test.denied, test.warnings}, [][]string{brief(v.Denied), brief(v.Warnings)}); diff != "" {
				t.Errorf("%s (-want +got)\n%s", test.reason, diff)
			}
			for _, f := range append(v.Denied, v.Warnings...) {
				if f.App != "harbor/harbor" || f.Message == "" || f.Next == "" && f.Rule != check.RuleSchemaMissing || strings.Contains(Line(f), "warm-kettle") {
					t.Errorf("%+v", f)
				}
			}
			if all := fmt.Sprint(v); !strings.Contains(all, test.says) {
				t.Errorf("%q is not said: %s", test.says, all)
			}
		})
	}
}
