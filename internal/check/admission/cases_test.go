package admission

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// TestSchemaCases are cases D1 to D15 of schemas that went wrong elsewhere, as admission answers them; D13 is in TestHostileSchemas.
func TestSchemaCases(t *testing.T) {
	const closed = `{"$schema":"http://json-schema.org/draft-07/schema#","type":"object","additionalProperties":false,"properties":{"size":{"type":"integer"}}}`
	for name, test := range map[string]struct {
		reason, schema, text string
		below                bool     // the schema is a subchart's, db
		denied, warned       []string // parts of what is said, in order
	}{
		"D1": {reason: "a chart by itself gets no global", schema: closed, text: "size: 1\n"},
		"D1 subchart": {reason: "Helm puts global into a subchart's values", schema: closed, below: true, text: "db: {size: 1}\n",
			denied: []string{`db.global: the chart's default values do not match its schema: the schema does not allow this key; allow "global"`, "disable the subchart"}},
		"D3": {reason: "drafts changed under old schemas", schema: `{"properties":{"size":{"minimum":1,"exclusiveMinimum":true}}}`, text: "size: 2\n", warned: []string{"set $schema to draft-04", "schema-unusable"}},
		"D5": {reason: "nothing is fetched, and nothing counts as valid", schema: `{"properties":{"pod":{"$ref":"https://schemas.example.test/pod.json"}}}`, text: "size: 1\n", warned: []string{"remote schemas are not downloaded"}},
		"D7": {reason: "Helm lets it pass", schema: `{"$schema":"http://json-schema.org/draft-07/schema#","properties":{"a":{"$ref":"urn:acme:a"}}}`, text: "a: {b: 1}\n", warned: []string{"part of the schema was not checked"}},
		"D9": {reason: "numbers are what Helm reads", schema: `{"properties":{"a":{"type":"integer"},"b":{"type":"integer"},"port":{"type":"integer","maximum":65535},"e":{"enum":[1,2]}}}`,
			text: "a: 1.0\nb: 1e6\nport: 0177777\ne: 1.0\n"},
		"D9 bad": {reason: "each with its line", schema: `{"properties":{"a":{"type":"integer"},"b":{"type":"integer"}}}`, text: "a: \"1\"\nb: 1.5\n",
			denied: []string{"values.custom.yaml:1:1: a: expected integer, but got string", "values.custom.yaml:2:1: b: expected integer, but got number"}},
		"D11": {reason: "said in words that people know", schema: `{"$schema":"https://json-schema.org/draft/2019-09/schema","allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false}`, text: "a: 1\nl: [1]\n",
			denied: []string{"values.custom.yaml:2:1: l: not allowed here"}},
		"D11 items": {reason: "items have places", schema: `{"$schema":"https://json-schema.org/draft/2020-12/schema","properties":{"l":{"prefixItems":[{"type":"string"}]}}}`, text: "l: [1]\n",
			denied: []string{"values.custom.yaml:1:5: l[0]: expected string, but got number"}},
		"D15":          {reason: "a word of OpenAPI", schema: `{"properties":{"a":{"type":"string","nullable":true}}}`, text: "a: null\n", denied: []string{`OpenAPI's "nullable"`}},
		"D15 required": {reason: "a habit of draft 3", schema: `{"properties":{"a":{"type":"string","required":true}}}`, text: "a: x\n", warned: []string{"schema-unusable"}},
		"D15 type":     {reason: "no such type", schema: `{"properties":{"a":{"type":"int"}}}`, text: "a: 1\n", warned: []string{"schema-unusable"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := published(t, "", test.schema)
			if test.below {
				s = published(t, "", "")
				i := s.charts["v1"]
				i.Subcharts = []chart.Interface{{Name: "db", Version: "1", Schema: []byte(test.schema)}}
				s.charts["v1"] = i
			}
			v := judge().Values(t.Context(), Values{App: harbor(), Text: test.text, Application: application(t, good()), Catalog: s.catalog(t)})
			denied, warned := v.Message(1<<20), Verdict{Denied: v.Warnings}.Message(1<<20)
			for _, said := range []struct {
				text  string
				parts []string
			}{{denied, test.denied}, {warned, test.warned}} {
				rest := said.text
				for _, part := range said.parts {
					_, after, found := strings.Cut(rest, part)
					if rest = after; !found {
						t.Errorf("%s: %q is not said: %q", test.reason, part, said.text)
					}
				}
				if len(said.parts) == 0 && said.text != "" {
					t.Errorf("%s: got %q", test.reason, said.text)
				}
			}
		})
	}
}
