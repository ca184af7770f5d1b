package admission

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// fromCatalog finds charts for check.Run where the webhook does.
type fromCatalog struct{ *catalog.Catalog }

func (c fromCatalog) Chart(_ context.Context, source chart.Source) (*chart.Chart, error) {
	found, ok := c.Catalog.Chart(source)
	if !ok {
		return nil, chart.ErrNotFound
	}
	return found.Chart, nil
}

// validated is what validate says of a repo that has the values as the app's custom file, as a verdict: told as admission tells it.
func validated(t fataler, s store, c *catalog.Catalog, text string) Verdict {
	t.Helper()
	id := harbor()
	object, err := yaml.Marshal(good())
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{layout.ManagedFile(id): []byte(s.managed), layout.CustomFile(id): []byte(text), layout.ApplicationFile(id): object}
	in := check.Input{Config: c.Config(), Charts: fromCatalog{c}, Detector: judge().Detector, Schemas: &schema.Cache{},
		Read: func(path string) ([]byte, error) {
			if data, ok := files[path]; ok {
				return data, nil
			}
			return nil, os.ErrNotExist
		}}
	for path := range files {
		in.Files = append(in.Files, check.File{Path: path})
	}
	slices.SortFunc(in.Files, func(a, b check.File) int { return cmp.Compare(a.Path, b.Path) })
	result, err := check.Run(context.Background(), in, check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var out Verdict
	for _, f := range result.Findings {
		judged := []string{check.RuleParse, check.RuleSecret, check.RuleSchema, check.RuleSchemaUnusable, check.RuleSchemaUnchecked, check.RuleSchemaMissing}
		custom := f.File == layout.CustomFile(id)
		switch {
		case !slices.Contains(judged, f.Rule), f.File == layout.ManagedFile(id) && f.Rule != check.RuleSchema:
			continue
		case f.File == layout.ApplicationFile(id):
			f.File, f.Line, f.Column = "Application harbor-harbor", 0, 0
		}
		shorten := strings.NewReplacer(layout.CustomFile(id), "values.custom.yaml").Replace
		f.File, f.Message, f.Next = shorten(f.File), shorten(f.Message), f.Next.Map(shorten)
		switch {
		case custom && f.Rule == check.RuleParse && !strings.HasPrefix(f.Message, "Helm reads this key as "), f.Severity == finding.Error && (custom || f.Rule == check.RuleSchema):
			f.Severity = finding.Error
			out.Denied = append(out.Denied, f)
		case f.Severity != finding.Info, f.Rule == check.RuleSchemaMissing:
			f.Severity = finding.Warning
			out.Warnings = append(out.Warnings, f)
		}
	}
	slices.SortFunc(out.Denied, finding.Compare)
	slices.SortFunc(out.Warnings, finding.Compare)
	return out
}

func same(t fataler, j *Judge, s store, text string) {
	t.Helper()
	c := s.catalog(t)
	a, err := argocd.New(good())
	if err != nil {
		t.Fatal(err)
	}
	got := j.Values(context.Background(), Values{App: harbor(), Text: text, Application: a, Catalog: c})
	if diff := gocmp.Diff(validated(t, s, c, text), got); diff != "" {
		t.Fatal("admission differs from validate (-validate +admission)\n" + diff + "\n" + text)
	}
}

// What admission says is what validate says in CI, word for word.
func TestSameAsValidate(t *testing.T) {
	j := judge()
	for name, text := range map[string]string{
		"keys of other names": "n: 1\non: {1.10: 2}\n",
		"nothing":             "", "comment": "# password: warm-kettle-19", "values": "replicas: 1", "wrong": "replicas: x\nhosts: 1",
		"crlf": "replicas: x\r\n# password: warm-kettle-19\r\n", "bom": "\ufeffreplicas: x\n", "latin": "replicas: caf\xe9\n", "flow": `{"replicas": "x", "auth": {"password": "warm-kettle-19"}}`,
		"merge": "tls: &a {x: 1}\nauth:\n  <<: *a\n  password: warm-kettle-19\n", "number key": "8080: x\nreplicas: 1\n", "both keys": "8080: x\n\"8080\": y\n",
		"twice": "replicas: x\nreplicas: 1\n", "twice within": "tls: {a: 1, a: 2}\n", "documents": "replicas: 1\n--- \npassword: warm-kettle-19\n", "end": "replicas: 1\n...\n# password: warm-kettle-19\n",
		"start": "---\nreplicas: x\n", "directive": "%YAML 1.1\n---\nreplicas: x\n", "tab": "replicas:\t1\nauth:\n\ta: 1\n", "null key": "~: 1\n", "nan": "replicas: .nan\n", "octal": "replicas: 0777\n",
		"block": "auth:\n  script: |\n    # password: warm-kettle-19\n  # token: ghp_0123456789abcdefghijABCDEFGHIJ012345\n", "quoted": "host: \"a # password: warm-kettle-19\"\n",
		"subchart": "db: 1\n", "global": "global: 1\n", "null": "replicas: null\n", "tagged": "replicas: !!str 1\n",
	} {
		t.Run(name, func(t *testing.T) {
			s := published(t, "replicas: 1\nhost: a\n", closed)
			same(t, j, s, text)
			s.managed, s.config = "host: 1\nauth: {password: x}\n", "secrets:\n- {app: harbor/harbor, path: auth.password, rule: secret-named-key, reason: a demo}\n"
			same(t, j, s, text)
		})
	}
}

// The same for drawn charts, schemas and values.
func TestSameAsValidateDrawn(t *testing.T) {
	j := judge()
	rapid.Check(t, func(t *rapid.T) {
		s := published(t, drawText(t, "defaults"), drawSchema(t, "schema"))
		if rapid.Bool().Draw(t, "subchart") {
			i := s.charts["v1"]
			i.Subcharts = []chart.Interface{{Name: "db", Version: "1", Values: defaults(t, drawText(t, "subchart's")), Schema: []byte(drawSchema(t, "subchart's schema"))}}
			i.Dependencies = []chart.Dependency{{Name: "db", Version: "1", Condition: rapid.SampledFrom([]string{"", "db.a"}).Draw(t, "condition")}}
			if len(i.Subcharts[0].Schema) == 0 {
				i.Subcharts[0].Schema = nil
			}
			s.charts["v1"] = i
		}
		s.managed = drawText(t, "managed")
		text := drawText(t, "custom")
		if rapid.Bool().Draw(t, "more") {
			text += rapid.SampledFrom([]string{"a: 1\n", "# password: warm-kettle-19\n", "---\nb: 1\n", "x: |\n  # password: warm-kettle-19\n", "y: 'a' # b\n", "z: [\"#\", # token\n 1]\n"}).Draw(t, "end")
		}
		same(t, j, s, text)
	})
}

func drawText(t *rapid.T, name string) string {
	out, err := yaml.Marshal(drawTree(t, name, 0))
	if err != nil {
		t.Fatal(err)
	}
	if string(out) == "{}\n" {
		return ""
	}
	return string(out)
}

func drawTree(t *rapid.T, name string, depth int) map[string]any {
	out := map[string]any{}
	for range rapid.IntRange(0, 3).Draw(t, name) {
		key := rapid.SampledFrom([]string{"a", "b", "db", "db", "global", "password"}).Draw(t, "key")
		if depth < 3 && rapid.IntRange(0, 2).Draw(t, "map") > 0 {
			out[key] = drawTree(t, name, depth+1)
			continue
		}
		out[key] = rapid.SampledFrom([]any{nil, true, 1, 2.5, 1e6, "x", "warm-kettle-19", []any{1, "x"}}).Draw(t, "value")
	}
	return out
}

func drawSchema(t *rapid.T, name string) string {
	if !rapid.Bool().Draw(t, name+"?") {
		return ""
	}
	s := drawPart(t, name, 0)
	if rapid.Bool().Draw(t, "draft 7") {
		s["$schema"] = "http://json-schema.org/draft-07/schema#"
	}
	out, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

func drawPart(t *rapid.T, name string, depth int) map[string]any {
	out := map[string]any{}
	keys := rapid.SampledFrom([]string{"a", "b", "db", "global"})
	for range rapid.IntRange(0, 3).Draw(t, name) {
		switch keyword := rapid.SampledFrom([]string{"properties", "properties", "required", "additionalProperties", "type", "maxProperties", "anyOf", "oneOf", "enum", "minimum"}).Draw(t, "keyword"); keyword {
		case "required":
			out[keyword] = rapid.SliceOfNDistinct(keys, 1, 2, rapid.ID[string]).Draw(t, "required")
		case "additionalProperties":
			out[keyword] = rapid.SampledFrom([]any{false, map[string]any{"type": "integer"}}).Draw(t, "others")
		case "maxProperties", "minimum":
			out[keyword] = rapid.IntRange(0, 3).Draw(t, "most")
		case "type":
			if depth > 0 {
				out[keyword] = rapid.SampledFrom([]any{"string", "integer", "object", []any{"boolean", "null"}}).Draw(t, "type")
			}
		case "enum":
			if depth > 0 {
				out[keyword] = []any{1, "x", nil}
			}
		case "anyOf", "oneOf":
			if depth < 3 {
				out[keyword] = []any{drawPart(t, name, depth+1), drawPart(t, name, depth+1)}
			}
		default:
			if depth < 3 {
				out["properties"] = map[string]any{keys.Draw(t, "key"): drawPart(t, name, depth+1), keys.Draw(t, "key"): drawPart(t, name, depth+1)}
			}
		}
	}
	return out
}
