package move_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// claimChart has the given defaults. It renders a claim if the key's enabled is true.
func claimChart(key, defaults string) chartVersion {
	const template = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {motto: "{{ (.Values.%[1]s).motto }}"}}
{{- if (.Values.%[1]s).enabled }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Values.%[1]s.name | default "data" }}
  annotations: {argocd.argoproj.io/sync-options: "{{ .Values.options }}"}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
`
	return chartVersion{defaults: "options: ''\n" + defaults, template: fmt.Sprintf(template, key)}
}

func TestUpgradeThatEndsAnOverride(t *testing.T) {
	const (
		off, on = ": {enabled: false, motto: none}\n", ": {enabled: true, motto: none}\n"
		dead    = "blocked custom-without-effect"
		held    = "blocked upgrade-loses-data"
		enabled = "disk: {enabled: true}"
	)
	old, renamed := claimChart("disk", "disk"+off), claimChart("storage", "storage"+off)
	for name, tc := range map[string]struct {
		old, next                  chartVersion
		custom, spec, config, want string
	}{
		"the key still works":                       {next: old, custom: enabled, want: "update"},
		"the key has never worked":                  {custom: "typo: 1", want: "update"},
		"no data depends on the key":                {custom: "disk: {motto: hello}", want: dead},
		"the claim would go":                        {custom: enabled, want: held},
		"the claim would get its name":              {old: claimChart("disk", "disk"+on), next: claimChart("storage", "storage"+on), custom: "disk: {name: ours}", want: held},
		"the key repeated a default":                {old: claimChart("disk", "disk"+on), custom: enabled, want: held},
		"only the templates drop it":                {next: claimChart("storage", "disk"+off), custom: enabled, want: held},
		"the new key is there too":                  {custom: enabled + "\nstorage: {enabled: true}", want: "update custom-without-effect"},
		"a key with the same value is no successor": {custom: "disk: {motto: hello}\noptions: hello", old: claimChart("disk", "disk"+on), next: claimChart("storage", "storage"+on), want: dead},
		"the claim is never pruned":                 {custom: enabled + "\noptions: Prune=false", want: dead},
		"the app does not prune":                    {custom: enabled, spec: "syncPolicy: {automated: {prune: false}}", want: "blocked data-loss custom-without-effect"},
		"the platform drops its claim":              {old: claimChart("disk", "disk"+on), next: old, custom: "disk: {motto: hello}", want: "blocked data-loss"},
		"the config lets the data go":               {custom: enabled, config: "rules: [{rule: upgrade-loses-data, severity: warning, reason: a cache}]\n", want: "update upgrade-loses-data"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, files{".apl.yaml": tc.config}, files{"web": "a: 1"})
			s.deps.Charts = twoCharts(t, cmp.Or(tc.old, old), cmp.Or(tc.next, renamed))
			s.commit(customFile, "# Ours\n"+tc.custom+"\n")
			s.apps["web"].revision = "v2.0.0"
			s.apps["web"].spec = tc.spec
			findings := appOf(s.round(tc.want), "web").Findings
			for _, f := range findings {
				isAtKey := f.File == customFile && f.Line == 2 && strings.HasPrefix(f.Path, "disk")
				if !isAtKey && f.Rule != "data-loss" {
					t.Errorf("want the key disk in line 2 of the custom file: %+v", f)
				}
			}
			if upgraded := strings.Contains(s.server.File(t, webFile), "v2.0.0"); upgraded == finding.HasError(findings) {
				t.Errorf("upgraded is %t, with %+v", upgraded, findings)
			}
		})
	}
}
