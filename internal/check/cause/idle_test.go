package cause_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestIdle(t *testing.T) {
	c := load(t, map[string]string{
		"values.yaml": "{replicas: 1, debug: false, tag: a, unread: a, autoscaling: {enabled: false}, ingress: {enabled: false}, registry: a, global: {mirror: ''}}\n",
		"templates/map.yaml": `apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  image: {{ .Values.global.mirror | default .Values.registry }}/web:{{ .Values.tag }}
  debug: "{{ .Values.debug }}"
  {{- if not .Values.autoscaling.enabled }}
  replicas: "{{ .Values.replicas }}"
  {{- end }}
  {{- if .Values.ingress.enabled }}
  host: "{{ .Values.ingress.host }}"
  {{- end }}
`,
	})
	for name, tc := range map[string]struct {
		managed, custom string
		want            string // why the first key is idle, or ""
		isDead          bool
	}{
		"a text arrives":          {custom: "tag: b"},
		"a number arrives":        {custom: "replicas: 2"},
		"a default is repeated":   {custom: "debug: false"},
		"a switch is on":          {managed: "autoscaling: {enabled: true}", custom: "replicas: 2", want: "this value affects no object while autoscaling.enabled is true"},
		"a switch is off":         {custom: "ingress: {host: a}", want: "this value affects no object while ingress.enabled is false"},
		"a global wins":           {managed: "global: {mirror: m}", custom: "registry: b", want: "this value affects no object, because global.mirror overrides it"},
		"a typo behind a switch":  {custom: "ingress: {hots: a}", want: "this value currently affects no object", isDead: true},
		"no template has the key": {custom: "unread: b", want: "this value currently affects no object", isDead: true},
	} {
		a := newApp(t, c, tc.managed+"\n", tc.custom+"\n")
		key := values.Leaves(a.Custom.Values, nil)[0].Path
		got := ""
		if idle := a.Idle(t.Context(), []values.Path{key}); len(idle) > 0 {
			got, _ = idle[0].Explain(secret.New())
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
		if dead := a.Dead(t.Context(), []finding.Finding{{Rule: "unknown-key", Path: key.String()}}); tc.want != "" && len(dead) > 0 != tc.isDead {
			t.Errorf("%s: the dead keys are %v", name, dead)
		}
	}
}
