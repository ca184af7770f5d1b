package migrate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
)

// TestIntegerParameters holds that an app moves only if its chart renders the int64 of a parameter like the float64 of a
// file.
func TestIntegerParameters(t *testing.T) {
	const (
		differs = "into float64, and the render has 1 difference, the first in ConfigMap c at data.v"
		fails   = "into float64, and the chart fails with float64: "
	)
	for name, tc := range map[string]struct {
		reason     string
		template   string
		parameter  map[string]any // the default is size=4
		managed    string
		noChart    bool
		rule, says string // of the error; "" if the app moves
	}{
		"Printed":   {reason: "both types print as 4", template: `{{ .Values.size }}`},
		"Converted": {reason: "int makes them alike", template: `{{ printf "%d" (int .Values.size) }}`},
		"Formatted": {reason: "%d prints no float64", template: `{{ printf "%d" .Values.size }}`, rule: "application-parameter", says: "parameter size " + differs},
		"Compared":  {reason: "gt compares no float64 with 1", template: `{{ gt .Values.size 1 }}`, rule: "application-parameter", says: fails},
		"InList": {reason: "Helm also parses the items of a list", template: `{{ printf "%d" (last .Values.ports) }}`,
			parameter: map[string]any{"name": "ports", "value": "{http,80}"}, rule: "application-parameter", says: "parameter ports[1] " + differs},
		"BehindAnAPI": {reason: "the cluster may serve it", rule: "application-parameter", says: differs,
			template: `{{ if .Capabilities.APIVersions.Has "example.test/v1" }}{{ printf "%d" .Values.size }}{{ end }}`},
		"BehindAnAcceptedKey": {reason: "to accept a key is not to accept a broken number", managed: "more: true", rule: "application-parameter", says: differs,
			template: `{{ if .Values.more }}{{ printf "%d" .Values.size }}{{ end }}`},
		"Broken":  {reason: "a chart that does not render proves nothing", template: `{{ fail "no" }}`, rule: "proof-missing", says: "parameter size"},
		"NoChart": {reason: "nor do equal values", noChart: true, rule: "chart-missing"},
		"String":  {reason: "a string keeps its type, whatever the chart", template: `{{ printf "%d" .Values.size }}`, parameter: map[string]any{"name": "size", "value": "4", "forceString": true}},
	} {
		for _, verify := range []migrate.Verify{migrate.VerifyValues, migrate.VerifyManifests} {
			t.Run(name+"/"+string(verify), func(t *testing.T) {
				w := newWorld()
				if !tc.noChart {
					w.files(t, t.TempDir(), map[string]string{
						"charts/web/Chart.yaml":       "apiVersion: v2\nname: web\nversion: 1.0.0\n",
						"charts/web/values.yaml":      "size: 1\n",
						"charts/web/templates/c.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {v: 'x" + tc.template + "'}\n",
					})
				}
				parameter := tc.parameter
				if parameter == nil {
					parameter = map[string]any{"name": "size", "value": "4"}
				}
				application := w.add(t, "web/web", "web", "a: 1\n", "a: 1\n"+tc.managed)
				at(application, "spec", "source", "helm")["parameters"] = []any{parameter}
				in := w.input(t)
				if verify == migrate.VerifyManifests {
					in.Capabilities = &migrate.Capabilities{KubeVersion: "1.34.0"}
				}
				plan, err := migrate.New(t.Context(), in, migrate.Options{
					Verify: verify, AcceptAll: true, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main",
				})
				if err != nil {
					t.Fatal(err)
				}
				got := plan.Apps[0]
				proven := got.Proof != nil && got.Proof.Result == migrate.Equal
				if moves := tc.rule == ""; proven != moves || (got.Action == migrate.Migrate) != moves {
					t.Fatalf("%s: got %s, proven %t: %+v", tc.reason, got.Action, proven, got.Findings)
				}
				if !strings.Contains(fmt.Sprint(got.Findings), tc.rule) || !strings.Contains(got.Reason, tc.says) {
					t.Errorf("%s: got %+v", tc.reason, got.Findings)
				}
			})
		}
	}
}
