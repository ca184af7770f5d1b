package ideschema

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	own      = "values.schema.json"
	defaults = "values.yaml"
	draft7   = `"$schema": "http://json-schema.org/draft-07/schema#"`
)

func build(t *testing.T, files map[string]string, managed string) (node, []string) {
	t.Helper()
	folder := fstest.MapFS{"Chart.yaml": {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}")}}
	for name, text := range files {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, folder); err != nil {
		t.Fatal(err)
	}
	c, err := chart.NewFolder(dir).Load(".")
	if err != nil {
		t.Fatal(err)
	}
	s, skipped, err := customSchema(c, fixture.Values(t, managed))
	if err != nil {
		t.Fatal(err)
	}
	return s, skipped
}

func subcharts() map[string]string {
	return map[string]string{
		"Chart.yaml": `{apiVersion: v2, name: web, version: 1.0.0, dependencies: [
			{name: db, version: 1.0.0, alias: store, condition: store.enabled}, {name: cache, version: 1.0.0, tags: [fast]}]}`,
		defaults:                   "store:\n  # Runs the database\n  enabled: false\ntags: {fast: false}\n",
		own:                        `{"properties": {"size": {"$ref": "#/$defs/size"}}, "$defs": {"size": {"type": "string"}}}`,
		"charts/db/Chart.yaml":     "{apiVersion: v2, name: db, version: 1.0.0}",
		"charts/db/" + own:         `{"properties": {"size": {"$ref": "#/$defs/size"}}, "$defs": {"size": {"type": "integer"}}}`,
		"charts/db/" + defaults:    "# In GiB\nsize: 1\nglobal:\n  # For all images\n  registry: a\n",
		"charts/cache/Chart.yaml":  "{apiVersion: v2, name: cache, version: 1.0.0}",
		"charts/cache/" + defaults: "replicas: 1 # How many\nglobal: {registry: {host: a}}\n",
	}
}

func TestVerdicts(t *testing.T) {
	tests := map[string]struct {
		reason           string
		files            map[string]string
		managed          string
		accepts, refuses []string
		skipped          []string
	}{
		"Required": {
			reason: "The keyword goes, but not a property of that name.",
			files: map[string]string{own: `{"type": "object", "required": ["a", "required"], "minProperties": 2, "additionalProperties": false,
				"properties": {"required": {"type": "boolean"}, "a": {"type": "object", "required": ["b"], "dependentRequired": {"c": ["b"]}}}}`},
			accepts: []string{"", "# none", "required: true", "a: {c: 1}"},
			refuses: []string{"required: 5", "b: 1"},
		},
		"Null": {
			reason: "Null deletes a key, whatever its constraints are.",
			files: map[string]string{own: `{"properties": {"a": {"enum": ["p", "q"]}, "b": {"const": 1}, "c": {"type": ["integer", "null"], "minimum": 1},
				"d": {"oneOf": [{"type": "string", "pattern": "^p"}, {"type": "array", "items": {"type": "integer"}}]}}}`},
			accepts: []string{"{a: null, b: null, c: null, d: null}", "{a: p, b: 1, c: 1, d: [1]}"},
			refuses: []string{"a: r", "b: 2", "c: 0", "d: q", "d: [p]"},
		},
		"Conditions": {
			reason: "The other files decide which branch applies, so none may refuse a part of valid values.",
			files: map[string]string{own: `{"not": {"required": ["a", "b"]}, "oneOf": [{"required": ["a"]}, {"required": ["b"]}],
				"if": {"properties": {"tls": {"const": true}}, "required": ["tls"]},
				"then": {"properties": {"port": {"const": 443}}}, "else": {"properties": {"port": {"const": 80}}},
				"allOf": [{"properties": {"a": {"type": "integer"}}}, {"properties": {"a": {"maximum": 3}}}]}`},
			accepts: []string{"", "a: 1", "port: 443", "port: 80"},
			refuses: []string{"a: p", "a: 4"},
		},
		"Refs": {
			reason: "Pointers are followed, once if they recur. Other documents are not fetched.",
			files: map[string]string{own: `{"$id": "https://example.test/web", "$defs": {"a/b c": {"type": "object", "properties": {"next": {"$ref": "#/$defs/a~1b%20c"}}}},
				"properties": {"a": {"$ref": "#/$defs/a~1b%20c", "properties": {"size": {"type": "integer"}}},
				"b": {"$ref": "https://example.test/web#/$defs/a~1b%20c"}, "c": {"$ref": "https://example.test/other.json#/$defs/a~1b%20c"},
				"d": {"$id": "https://example.test/d", "$ref": "#/$defs/a~1b%20c", "$defs": {"a/b c": {"type": "integer"}}}}}`},
			accepts: []string{"a: {next: {next: {}}}", "c: 1", "d: 1"},
			refuses: []string{"a: 1", "a: {size: p}", "b: 1", "d: {}"},
			skipped: []string{"https://example.test/other.json#/$defs/a~1b%20c"},
		},
		"Draft7": {
			reason:  "Keywords next to a $ref do not count.",
			files:   map[string]string{own: `{` + draft7 + `, "definitions": {"n": {"type": "integer"}}, "properties": {"a": {"$ref": "#/definitions/n", "maximum": 1}}}`},
			accepts: []string{"a: 2"},
			refuses: []string{"a: p"},
		},
		"Draft4": {
			reason:  "Its boolean exclusiveMinimum would make the result invalid.",
			files:   map[string]string{own: `{"$schema": "http://json-schema.org/draft-04/schema#", "properties": {"a": {"minimum": 1, "exclusiveMinimum": true}}}`},
			accepts: []string{"a: 2"},
			refuses: []string{"a: 0"},
		},
		"ManagedKeys": {
			reason: "Offering a key does not lift the chart's rule for it.",
			files: map[string]string{own: `{"properties": {"labels": {"additionalProperties": {"type": "string"}}, "closed": {"additionalProperties": false},
				"mixed": {"patternProperties": {"^n": {"type": "integer"}}, "additionalProperties": {"type": "string"}}}}`},
			managed: "{labels: {a: b}, closed: {a: b}, mixed: {number: 1}}",
			accepts: []string{"labels: {a: c}", "mixed: {number: 2}"},
			refuses: []string{"labels: {a: 1}", "closed: {a: b}", "mixed: {number: p}"},
		},
		"Defaults": {
			reason: "Only what is plainly wrong is refused.",
			files: map[string]string{defaults: `{replicas: 1, enabled: true, resources: {cpu: 100m, gpu: 1}, maxSurge: 1, targetPort: 80, tag: "1.2", args: [a],
				none: null, text: "", map: {}, list: [], config: "a: 1\nb: 2", cm: {admin.enabled: true}}`},
			accepts: []string{"", "unknown: 1", "resources: {cpu: 1, gpu: 500m, memory: 1Gi}", "maxSurge: 25%", "targetPort: http", "tag: 1.3",
				`replicas: "3"`, `replicas: "{{ .Values.n }}"`, `enabled: "no"`, "{replicas: null, enabled: null, resources: null, args: null}",
				"{none: [1], text: {a: 1}, map: p, list: p, config: {a: 1}}", `cm: {admin.enabled: "false"}`},
			refuses: []string{"replicas: many", "replicas: true", "enabled: maybe", `enabled: "false"`, "resources: big", "args: a", "tag: {a: 1}"},
		},
		"Subcharts": {
			reason:  "Each is under its alias, with its own definitions, even if it is disabled.",
			files:   subcharts(),
			accepts: []string{"{size: p, store: {size: 2}, cache: {replicas: 2}}", "global: {registry: b}", "global: {registry: {host: b}}", "db: {size: p}"},
			refuses: []string{"size: 2", "store: {size: p}", "store: 1", "cache: {replicas: many}", "global: 1"},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s, skipped := build(t, tc.files, tc.managed)
			if diff := cmp.Diff(tc.skipped, skipped); diff != "" {
				t.Errorf("%s\nskipped $refs: -want, +got:\n%s", tc.reason, diff)
			}
			compiled, err := schema.Compile(name, []byte(phrase.JSON(s)))
			if err != nil {
				t.Fatal(err)
			}
			for i, text := range append(tc.accepts, tc.refuses...) {
				report, err := compiled.Validate(t.Context(), fixture.Values(t, text))
				if want := i < len(tc.accepts); err != nil || want != (len(report.Violations) == 0) {
					t.Errorf("%s\n%s: want valid: %v, got %v, %v", tc.reason, text, want, report.Violations, err)
				}
			}
		})
	}
}

func TestDescriptions(t *testing.T) {
	const comments = `# A heading

# -- From helm-docs,
# on two lines
# @default -- none
docs: 1
# other: 1
# -- After a key that is commented out
later: {}
  # example: 1
bare: 1 # Beside
script: |
  # not a comment
after: "a # b"
## Images
## @param image.tag [string] From Bitnami
##
image:
  tag: a
_internal_defaults_do_not_set:
  # From Istio
  hub: a
`
	commented := map[string]string{"docs": "From helm-docs,\non two lines", "later": "After a key that is commented out", "bare": "Beside",
		"script": "", "after": "", "image": "Images", "image.tag": "From Bitnami", "hub": "From Istio"}
	tests := map[string]struct {
		reason  string
		files   map[string]string
		managed string
		want    map[string]string
	}{
		"Comments": {reason: "A key gets its own comment only.", files: map[string]string{defaults: comments}, want: commented},
		"Windows": {reason: "A BOM and CRLF change nothing.", want: commented,
			files: map[string]string{defaults: "\ufeff" + strings.ReplaceAll(comments, "\n", "\r\n")}},
		"Subcharts": {
			reason: "Disabled subcharts are described, and their globals are at the root.",
			files:  subcharts(),
			want:   map[string]string{"store.enabled": "Runs the database", "store.size": "In GiB", "cache.replicas": "How many", "global.registry": "For all images"},
		},
		"Managed": {
			reason: "Keys that share a definition have their own values, and a long value is cut.",
			files: map[string]string{defaults: "a: 0 # A comment", own: `{"$defs": {"n": {"description": "A count", "markdownDescription": "*A count*"}},
				"properties": {"a": {"$ref": "#/$defs/n"}, "b": {"$ref": "#/$defs/n"}, "c": {"anyOf": [{"type": "string"}]}}}`},
			managed: "{a: 1, b: 12345678901234567890, c: '![a](b)', only: {here: [<a>]}, long: " + strings.Repeat("é", 300) + "}",
			want: map[string]string{"a": "A count\n\nManaged value: 1", "b": "A count\n\nManaged value: 12345678901234567890",
				"c": `Managed value: "![a] (b)"`, "only": `Managed value: {"here":["<a>"]}`, "only.here": `Managed value: ["<a>"]`,
				"long": `Managed value: "` + strings.Repeat("é", 198) + "…"},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s, _ := build(t, tc.files, tc.managed)
			got := map[string]string{}
			for path := range tc.want {
				at, _ := values.ParsePath("properties." + strings.ReplaceAll(path, ".", ".properties."))
				if n, found := values.Lookup(s, at); found {
					got[path], _ = n.(node)["description"].(string)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" || strings.Contains(phrase.JSON(s), "markdownDescription") {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestSecretsAreMasked(t *testing.T) {
	const password, inList, key = "warm-kettle-19", "otter-umbrella-83", "postgres://app:teapot-tulip-4711@db/app"
	s, _ := build(t, nil, fmt.Sprintf(`{auth: {user: ada, password: %[1]s}, note: "uses %[1]s", %[1]s: 1,
		env: [{name: DB_PASSWORD, value: %[2]s}], pools: {"%[3]s": 1}, shards: [{"%[3]s": 1}]}`, password, inList, key))
	text := phrase.JSON(s)
	for _, secret := range []string{password, inList, "teapot-tulip-4711"} {
		if strings.Contains(text, secret) {
			t.Errorf("the schema has %s: %s", secret, text)
		}
	}
	if !strings.Contains(text, `{\"password\":\"***\",\"user\":\"ada\"}`) {
		t.Errorf("a secret's neighbours are not shown: %s", text)
	}
}

func TestRefsThatMultiplyAreCut(t *testing.T) {
	part.LeaveToGate(t)
	definitions := []string{`"d40": {}`}
	for i := range 40 {
		definitions = append(definitions, fmt.Sprintf(`"d%d": {"properties": {"a": {"$ref": "#/$defs/d%d"}, "b": {"$ref": "#/$defs/d%[2]d"}}}`, i, i+1))
	}
	if _, skipped := build(t, map[string]string{own: `{"$ref": "#/$defs/d0", "$defs": {` + strings.Join(definitions, ",") + `}}`}, ""); len(skipped) == 0 {
		t.Error("no $ref is reported as skipped")
	}
}

func TestConfigSchemaIsCurrent(t *testing.T) {
	copied, err := os.ReadFile("../../../docs/schema/apl.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(ConfigSchema()), string(copied)); diff != "" {
		t.Errorf("docs/schema/apl.schema.json is not current; run go generate ./hack/schema (-want +got)\n%s", diff)
	}
}
