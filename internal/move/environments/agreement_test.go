package environments_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// charts holds the chart of each Ground environment, by name.
type charts map[string]environments.Reference

// TestReadersAgree gives the same cicd.yaml to Read, the Helm chart of the Ground ApplicationSet, and the JSON Schema.
func TestReadersAgree(t *testing.T) {
	const (
		dev   = "environments:\n- name: dev\n  tier: ground\n  "
		prod  = "environments:\n- name: prod\n  tier: flight\n  "
		other = "chart: {repoURL: other, chart: api, targetRevision: v3}\n"
	)
	devOn := func(url, field, name, revision string) charts {
		return charts{"dev": {"repoURL": url, field: name, "targetRevision": revision}}
	}
	standard := devOn("shared", "path", "web", "v1")
	cases := map[string]struct {
		deploy string // begins on line 3
		want   charts
		cloud  bool // valid, but no chart may be set
		line   int
		cause  string // of a mistake
		// beyondSchema is why a JSON Schema cannot judge the case.
		beyondSchema string
	}{
		"NullDeploy":        {want: standard},
		"EmptyList":         {deploy: "environments: []", want: standard},
		"NullKeys":          {deploy: "target:\nchart:\nenvironments:", want: standard},
		"EmptyBlocks":       {deploy: "chart: {}\n" + dev + "chart: {}", want: standard},
		"NotProduction":     {deploy: "target: k8s-rollout\n" + dev + "production: false", want: standard},
		"AppRevision":       {deploy: "chart: {targetRevision: '1.10'}", want: devOn("shared", "path", "web", "1.10")},
		"EnvironmentWins":   {deploy: "chart: {path: a}\n" + dev + "chart: {path: b}", want: devOn("shared", "path", "b", "v1")},
		"FieldByField":      {deploy: "chart: {path: a}\n" + dev + "chart: {targetRevision: v2}", want: devOn("shared", "path", "a", "v2")},
		"ChartReplacesPath": {deploy: dev + "chart: {chart: a}", want: devOn("shared", "chart", "a", "v1")},
		"PathReplacesChart": {deploy: other + dev + "chart: {path: a}", want: devOn("other", "path", "a", "v3")},
		"OwnRepo":           {deploy: "chart: {path: a}\n" + dev + other, want: devOn("other", "chart", "api", "v3")},
		"NullBlockInherits": {deploy: other + dev + "chart:", want: devOn("other", "chart", "api", "v3")},
		"NullFieldsInherit": {deploy: dev + "chart: {path: null, targetRevision: null}", want: standard},
		"NullRepoInherits":  {deploy: dev + "chart: {repoURL: null}", want: standard},
		"NullPathWithChart": {deploy: dev + "chart: {path: null, chart: a}", want: devOn("shared", "chart", "a", "v1")},
		"NullChartWithPath": {deploy: dev + "chart: {path: a, chart: null}", want: devOn("shared", "path", "a", "v1")},
		"SameRepoInherits":  {deploy: "chart: {repoURL: shared}", want: standard, beyondSchema: "it does not know the default"},
		"FlightOnly":        {deploy: prod + "production: true", want: charts{}},
		"CloudTarget":       {deploy: "target: lambda\n" + dev, want: charts{}, cloud: true},

		"PathAndChart":        {deploy: "chart:\n  path: a\n  chart: b", line: 5, cause: "both path and chart"},
		"PathAndChartGround":  {deploy: dev + "chart: {path: a, chart: b}", line: 6, cause: "both path and chart"},
		"PathAndChartFlight":  {deploy: prod + "chart: {path: a, chart: b}", line: 6, cause: "both path and chart"},
		"RepoWithoutPath":     {deploy: "chart: {repoURL: other, targetRevision: v2}", line: 3, cause: "inherits nothing"},
		"RepoWithoutRevision": {deploy: dev + "chart: {repoURL: other, path: a}", line: 6, cause: "inherits nothing"},
		"RepoWithNullRest":    {deploy: dev + "chart: {repoURL: other, path: a, targetRevision: null}", line: 6, cause: "inherits nothing"},
		"BackToDefaultRepo":   {deploy: other + dev + "chart: {repoURL: shared}", line: 7, cause: "inherits nothing"},
		"CloudApp":            {deploy: "target: lambda\nchart: {path: a}", line: 4, cause: "cloud target"},
		"CloudEnvironment":    {deploy: "target: lambda\n" + dev + "chart: {path: a}", line: 7, cause: "cloud target"},
		"NameTwice":           {deploy: dev + "\n- {name: dev, tier: flight}", line: 7, cause: "twice", beyondSchema: "it has no unique keys"},
		"InvalidName":         {deploy: "environments:\n- {name: Dev, tier: ground}", line: 4, cause: "invalid name"},
		"UnknownTier":         {deploy: "environments:\n- name: dev\n  tier: orbit", line: 5, cause: "unknown tier"},
		"MissingTier":         {deploy: "environments:\n- name: dev", line: 4, cause: "tier"},
		"GroundProduction":    {deploy: dev + "production: true", line: 6, cause: "cannot be production"},
		"LowerEnvironments":   {deploy: "lowerEnvironments: [dev]", line: 3, cause: "no longer read"},
		"UpperEnvironments":   {deploy: "upperEnvironments: []", line: 3, cause: "no longer read"},
		"UnknownField":        {deploy: dev + "chart: {version: v2}", line: 6, cause: "unknown key"},
		"NumberAsRevision":    {deploy: dev + "chart: {targetRevision: 1.10}", line: 6, cause: "expected a string"},
		"StringAsBlock":       {deploy: dev + "chart: web", line: 6, cause: "expected a map"},
		"NamesAsList":         {deploy: "environments: [dev]", line: 3, cause: "expected a map"},
		"MapAsList":           {deploy: "environments: {dev: {name: dev, tier: ground}}", line: 3, cause: "expected a list"},
	}
	ground, err := chart.NewFolder("../../../config/charts").Load("ground")
	fixture.Check(t, err)
	text, err := os.ReadFile("../../../docs/schema/cicd.schema.json")
	fixture.Check(t, err)
	editors, err := schema.Compile("cicd.schema.json", text)
	fixture.Check(t, err)
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			dir, mistake := t.TempDir(), tc.cause != ""
			cicd := write(t, dir, "cicd.yaml",
				"platformIdentity: {appName: shop, appRepoUrl: shop}\ndeploy:"+strings.ReplaceAll("\n"+tc.deploy, "\n", "\n  "))
			defaults := write(t, dir, "defaults.yaml", "defaultChart: {repoURL: shared, path: web, targetRevision: v1}\ndeployRBAC: {enabled: false}")

			report, err := editors.Validate(t.Context(), cicd.Values)
			fixture.Check(t, err)
			if rejected := len(report.Violations) > 0; rejected != mistake && tc.beyondSchema == "" {
				t.Errorf("schema: rejected is %t, want %t: %v", rejected, mistake, report.Violations)
			}
			documents, err := ground.Render(t.Context(), chart.Rendering{
				Release: "shop", Namespace: "argocd", KubeVersion: "1.33.0", Values: values.Merge(cicd.Values, defaults.Values),
			})
			if (err != nil) != mistake {
				t.Errorf("Helm chart: error is %v, want one: %t", err, mistake)
			}
			fleet, err := environments.Read(environments.Inputs{Apps: dir, Defaults: defaults.Name})
			fixture.Check(t, err)
			plan, err := fleet.Set("shop", environments.Reference{environments.Revision: "v9"}, environments.Cluster{})
			fixture.Check(t, err)
			if plan.Refused() != (mistake || tc.cloud) || (len(plan.Changes) == 0) != mistake {
				t.Errorf("Set: refused is %t with %d changes: %v", plan.Refused(), len(plan.Changes), plan.Findings)
			}
			if mistake {
				f := fleet.Findings
				if len(f) != 1 || f[0].File != cicd.Name || f[0].Line != tc.line || !strings.Contains(f[0].Message, tc.cause) || f[0].Next == "" {
					t.Errorf("Read: want only %q on line %d, with a fix; got %+v", tc.cause, tc.line, f)
				}
				return
			}
			read := charts{}
			for _, e := range fleet.Existing() {
				read[e.Name] = e.Chart
			}
			for reader, got := range map[string]charts{"Read": read, "Helm chart": generated(t, documents)} {
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s", reader, diff)
				}
			}
		})
	}
}

// generated returns the first source of each element of a rendered ApplicationSet.
func generated(t *testing.T, documents []chart.Document) charts {
	t.Helper()
	type element struct {
		Env     string
		Sources []map[string]any
	}
	type generator struct{ List struct{ Elements []element } }
	got := charts{}
	for _, document := range documents {
		var set struct {
			Spec struct{ Generators []generator }
		}
		fixture.Check(t, yaml.Unmarshal([]byte(document.Text), &set))
		for _, e := range set.Spec.Generators[0].List.Elements {
			got[e.Env] = environments.Reference{}
			for key, value := range e.Sources[0] {
				if key != "helm" {
					got[e.Env][key], _ = value.(string)
				}
			}
		}
	}
	return got
}

func write(t *testing.T, dir, name, text string) *values.Document {
	t.Helper()
	name, data := filepath.Join(dir, name), []byte(text+"\n")
	fixture.Check(t, os.WriteFile(name, data, 0o644))
	doc, err := values.Parse(name, data)
	fixture.Check(t, err)
	return doc
}
