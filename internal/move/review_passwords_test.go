package move_test

import (
	"testing"
)

// TestRemovedPassword is case RI1: a hold would withhold every other password of the release.
func TestRemovedPassword(t *testing.T) {
	const template = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {motto: "{{ .Values.motto }}"}}
{{- if or .Values.sso (and .Values.extra .Values.extraAllowed) }}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: sso}
spec: {dataFrom: [{sourceRef: {generatorRef: {kind: Password, name: letters}}}]}
{{- end }}
{{- if .Values.disk }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
{{- end }}
`
	for name, tc := range map[string]struct{ before, custom, want string }{
		"no override":                       {before: "sso: true", want: "update password-removed"},
		"an override of something else":     {before: "sso: true", custom: "motto: hello", want: "update password-removed"},
		"an override has made the password": {before: "extraAllowed: true", custom: "extra: true", want: "blocked data-loss"},
		"a claim goes too":                  {before: "{sso: true, disk: true}", want: "blocked data-loss password-removed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": tc.before})
			s.deps.Charts = twoCharts(t, chartVersion{template: template}, chartVersion{})
			s.commit(customFile, "# Ours\n"+tc.custom+"\n")
			s.apps["web"].values = "sso: false"
			s.round(tc.want)
		})
	}
}
