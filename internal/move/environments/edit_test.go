package environments_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// TestEditsEveryForm changes, extends and removes a request's pin, as formatters write it, between other documents.
func TestEditsEveryForm(t *testing.T) {
	const (
		before = "%YAML 1.1\n---\n# After the ApplicationEnvironment.\n---\nkind: Bucket\nspec: {chart: {targetRevision: v1}}\n--- # prod\n"
		after  = "---\nkind: ApplicationEnvironment\nspec: {appName: shop, env: qa, chart: {targetRevision: v1}}\n---\n"
		block  = "  appName: shop\n  env: prod\n  chart:"
	)
	forms := map[string]string{
		"Block":         block + "\n    targetRevision: v1 # why",
		"Folded":        block + "\n    targetRevision: >- # why\n      v1",
		"Literal":       block + "\n    targetRevision: |-\n      v1\n    path: web",
		"NextLine":      block + "\n    targetRevision:\n      v1 # why",
		"PlainWrapped":  block + "\n    targetRevision: 1.2 -\n      1.4",
		"QuotedWrapped": block + "\n    targetRevision: \"1.2 - \\\n      1.4\"",
		"Tagged":        block + "\n    targetRevision: !!str 1.10",
		"FlowBelow":     block + "\n    { targetRevision: v1, path: web }",
		"FlowWrapped":   block + " {path: web,\n    targetRevision: v1}",
		"FlowLines":     block + "\n    {\n      path: web,\n      targetRevision: v1, # why\n    }",
		"FlowInFlow":    "  {\n    appName: shop,\n    chart:\n      {\n        targetRevision:\n          v1, # why\n      },\n    env: prod,\n  }",
		"CommaFirst":    "  { appName: shop\n  , env: prod\n  , chart: { targetRevision: v1\n    , path: web\n    }\n  }",
		"JSON":          "  {\n    \"appName\": \"shop\",\n    \"env\": \"prod\",\n    \"chart\": {\n      \"targetRevision\": \"v1\"\n    }\n  }",
	}
	t.Chdir(t.TempDir())
	put(t, defaultsFile, "defaultChart: {repoURL: shared, path: web, targetRevision: v0}")
	for name, spec := range forms {
		for _, end := range []string{"\n", "\r\n"} {
			for _, fields := range []environments.Reference{{"targetRevision": "v2"}, {"chart": "api", "targetRevision": "v2"}, {}} {
				ends := strings.NewReplacer("\n", end)
				put(t, "tenants/shop/xr-requests/all.yaml", ends.Replace(before+"kind: ApplicationEnvironment\nspec:\n"+spec+"\n"+after))
				fleet, err := environments.Read(environments.Inputs{Tenants: []string{"."}, Defaults: defaultsFile})
				fixture.Check(t, err)
				plan, err := fleet.Set("shop/prod", fields, environments.Cluster{})
				if err != nil || plan.Refused() {
					t.Errorf("%s, set %s: %v %v", name, fields, err, plan)
					continue
				}
				change := plan.Changes[0]
				fleet, err = fleet.With(map[string][]byte{change.File: change.After})
				fixture.Check(t, err)
				got, text := fleet.List(nil, false).Requested[0].Overrides(), string(change.After)
				if fields["chart"] == "" && len(fields) > 0 {
					delete(got, "path")
				}
				if !maps.Equal(got, fields) || !strings.HasPrefix(text, ends.Replace(before)) || !strings.HasSuffix(text, ends.Replace(after)) ||
					strings.Contains(text, "# why") != strings.Contains(spec, "# why") || strings.Count(text, "\n") != strings.Count(text, end) {
					t.Errorf("%s, set %s: the pin is %s in\n%s", name, fields, got, text)
				}
			}
		}
	}
}
