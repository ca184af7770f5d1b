package schema_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	jsonschema6 "github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// served are documents as a server has them. They refer to each other by relative names, one by a name of its own.
func served() map[string]string {
	return map[string]string{
		"/pod.json":        `{"$schema":"http://json-schema.org/draft-07/schema#","definitions":{"port":{"type":"integer","maximum":65535},"name":{"$ref":"more/name.json"}}}`,
		"/more/name.json":  `{"$schema":"http://json-schema.org/draft-04/schema#","type":"string","minLength":1,"maxLength":5}`,
		"/named.json":      `{"$id":"https://elsewhere.example.test/x.json","$defs":{"a":{"const":"1"}},"properties":{"a":{"$ref":"#/$defs/a"}},"additionalProperties":false}`,
		"/plain.json":      `{"format":"ipv4","enum":["1.2.3.4","x",7]}`,
		"/loop.json":       `{"$schema":"http://json-schema.org/draft-07/schema#","properties":{"again":{"$ref":"loop.json"},"num":{"type":"integer"}},"additionalProperties":false}`,
		"/wrong.json":      `{"$schema":"http://json-schema.org/draft-07/schema#","type":"int"}`,
		"/no.json":         `{`,
		"/true.json":       `true`,
		"/a%20b/c%25.json": `{"type":"null"}`,
	}
}

const serverURL = "http://schemas.example.test:8080"

// servedLoader stands in for the loader with which Argo CD's Helm fetches documents. The Helms that we link have none.
type servedLoader struct{}

func (servedLoader) Load(address string) (any, error) {
	return jsonschema6.UnmarshalJSON(strings.NewReader(served()[strings.TrimPrefix(address, serverURL)]))
}

// validateWithServed validates values as Helm does, with its library.
func validateWithServed(text []byte, tree map[string]any) error {
	const name = "file:///values.schema.json"
	compiler := jsonschema6.NewCompiler()
	compiler.UseLoader(servedLoader{})
	if err := compiler.AddResource(name, fixture.Must(jsonschema6.UnmarshalJSON(bytes.NewReader(text)))); err != nil {
		return err
	}
	compiled, err := compiler.Compile(name)
	if err != nil {
		return err
	}
	return compiled.Validate(tree)
}

// TestMirrorAgreesWithHelm holds schemas with local copies to a Helm that fetches the documents.
func TestMirrorAgreesWithHelm(t *testing.T) {
	const host = "schemas.example.test_8080"
	copies := fstest.MapFS{}
	for path, text := range served() {
		plain, err := url.PathUnescape(path)
		if err != nil {
			t.Fatal(err)
		}
		copies[host+plain] = &fstest.MapFile{Data: []byte(text)}
	}
	for name, c := range map[string]struct {
		reason string
		schema string // URL stands for the server
		values []string
	}{
		"a part":            {"a pointer into another document", `{"properties":{"a":{"$ref":"URL/pod.json#/definitions/port"}}}`, []string{"a: 80", "a: 65536", "a: x", "b: x"}},
		"further":           {"that refers to a third, of another draft", `{"properties":{"a":{"$ref":"URL/pod.json#/definitions/name"}}}`, []string{"a: web", "a: ''", "a: website", "a: 1"}},
		"twice":             {"one document is read once", `{"properties":{"a":{"$ref":"URL/pod.json#/definitions/port"},"b":{"$ref":"URL/pod.json#/definitions/port"}}}`, []string{"{a: 1, b: 2}", "{a: 1, b: 70000}"}},
		"a name of its own": {"references in it are by its $id", `{"properties":{"a":{"$ref":"URL/named.json"}}}`, []string{"a: {a: '1'}", "a: {a: 1}", "a: {a: 2}", "a: {b: 1}"}},
		"no draft":          {"it is of the latest, whatever refers to it: formats are not asserted", `{"$schema":"http://json-schema.org/draft-07/schema#","properties":{"a":{"$ref":"URL/plain.json"}}}`, []string{"a: x", "a: 1.2.3.4", "a: 7", "a: y"}},
		"a loop":            {"documents may be recursive", `{"properties":{"a":{"$ref":"URL/loop.json"}}}`, []string{"a: {again: {again: {num: 1}}}", "a: {again: {again: {num: x}}}", "a: {b: 1}"}},
		"wrong":             {"a document that is no schema is no schema", `{"properties":{"a":{"$ref":"URL/wrong.json"}}}`, []string{"a: 1", "b: 1"}},
		"no JSON":           {"nor is one that is no JSON", `{"properties":{"a":{"$ref":"URL/no.json"}}}`, []string{"a: 1"}},
		"true":              {"all is taken", `{"properties":{"a":{"$ref":"URL/true.json"}}}`, []string{"a: 1"}},
		"missing":           {"what nobody has is not fine", `{"properties":{"a":{"$ref":"URL/missing.json"}}}`, []string{"a: 1", "b: 1"}},
		"a missing part":    {"nor is a part that is not there", `{"properties":{"a":{"$ref":"URL/pod.json#/definitions/none"}}}`, []string{"a: 1", "b: 1"}},
		"encoded":           {"a path is read as it means", `{"properties":{"a":{"$ref":"URL/a%20b/c%25.json"}}}`, []string{"a: null", "a: 1"}},
		"beside":            {"what stands beside a reference counts by draft", `{"properties":{"a":{"$ref":"URL/pod.json#/definitions/port","minimum":10}}}`, []string{"a: 5", "a: 15"}},
		"a base":            {"an $id is what relative names are resolved by", `{"$id":"URL/here.json","properties":{"a":{"$ref":"pod.json#/definitions/port"}}}`, []string{"a: 5", "a: x"}},
	} {
		t.Run(name, func(t *testing.T) {
			text := []byte(strings.ReplaceAll(c.schema, "URL", serverURL))
			s, err := schema.Compile("chart", text, schema.WithDocuments(copies))
			for _, v := range c.values {
				isValid, report := ours(s, err, fixture.Values(t, v))
				if want := validateWithServed(text, fixture.Values(t, v)); isValid != (want == nil) {
					t.Errorf("%s: %s gives %v, and in Helm %v", c.reason, v, report, want)
				}
			}
		})
	}
}

// TestReferencesToOtherDocuments is case D5, and what comes near it.
func TestReferencesToOtherDocuments(t *testing.T) {
	copies := fstest.MapFS{
		"schemas.example.test/pod.json": {Data: []byte(`{"definitions":{"x":{"type":"object","properties":{"num":{"type":"integer"}}}}}`)},
		"beside.json":                   {Data: []byte(`{"type":"string","minLength":3}`)},
		"folder/index.json":             {Data: []byte(`true`)},
		"bad.json":                      {Data: []byte(`{"type":`)},
		"long.json":                     {Data: make([]byte, schema.MaxSize+1)},
	}
	for name, c := range map[string]struct {
		reason  string
		ref     string
		kind    error
		message string // part of it
		next    string // part of it
		values  string
		want    []told
	}{
		"a copy": {
			reason: "the copy judges", ref: "https://schemas.example.test/pod.json#/definitions/x", values: "a: {num: x}",
			want: []told{{"a.num", "type", "expected integer, but got string", ""}},
		},
		"a file": {
			reason: "a relative name is a name in the folder", ref: "beside.json", values: "a: x",
			want: []told{{"a", "minLength", "length must be >= 3", ""}},
		},
		"no copy": {
			reason: "the next step says where to put one", ref: "https://schemas.example.test/more/x.json", kind: schema.ErrReference,
			message: "remote schemas are not downloaded", next: "save a copy as DIR/schemas.example.test/more/x.json and",
		},
		"a port":       {reason: "a port is part of the folder's name", ref: "http://h.example.test:81/x.json", kind: schema.ErrReference, message: "remote schemas are not downloaded", next: "as DIR/h.example.test_81/x.json and"},
		"out of it":    {reason: "dots end at the root", ref: "../../../../beside.json", values: "a: long"},
		"encoded dots": {reason: "nothing leads out of the folder", ref: "https://schemas.example.test/%2e%2e/%2e%2e/etc/passwd", kind: schema.ErrReference, message: "remote schemas are not downloaded"},
		"a folder":     {reason: "a folder is no document", ref: "folder", kind: schema.ErrReference, message: "not a regular file"},
		"a query":      {reason: "a query has no file", ref: "https://schemas.example.test/pod.json?v=1", kind: schema.ErrReference, message: "remote schemas are not downloaded"},
		"a password":   {reason: "an address with a user has no file", ref: "https://u:p@schemas.example.test/pod.json", kind: schema.ErrReference, message: "remote schemas are not downloaded"},
		"ftp":          {reason: "other schemes have no copies", ref: "ftp://schemas.example.test/pod.json", kind: schema.ErrReference, message: "remote schemas are not downloaded"},
		"bad":          {reason: "it is said what is wrong with the copy", ref: "bad.json", kind: schema.ErrReference, message: "from bad.json: invalid JSON", next: "fix the copy"},
		"too long":     {reason: "copies are bounded", ref: "long.json", kind: schema.ErrReference, message: "exceed 8 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			text := fmt.Sprintf(`{"$schema":"http://json-schema.org/draft-07/schema#","properties":{"a":{"$ref":%q}}}`, c.ref)
			var alone schema.Cache
			if _, err := alone.Compile(t.Context(), "chart", []byte(text)); !errors.Is(err, schema.ErrReference) {
				t.Errorf("%s: without copies got %v", c.reason, err)
			}
			s, err := schema.NewCache(copies).Compile(t.Context(), "chart", []byte(text))
			if !errors.Is(err, c.kind) {
				t.Fatalf("%s: got %v, want %v", c.reason, err, c.kind)
			}
			if e, ok := errors.AsType[*schema.Error](err); ok {
				if !strings.Contains(e.Message, c.message) || !strings.Contains(e.Next.String(), c.next) {
					t.Errorf("%s: got %q, %q", c.reason, e.Message, e.Next)
				}
				return
			}
			report, err := s.Validate(t.Context(), fixture.Values(t, c.values))
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, tell(report)); diff != "" {
				t.Errorf("%s: -want +got:\n%s", c.reason, diff)
			}
		})
	}
}

// TestManyDocuments bounds a chain of documents that has no end.
func TestManyDocuments(t *testing.T) {
	copies := fstest.MapFS{}
	for i := range 200 {
		copies[fmt.Sprintf("d%d.json", i)] = &fstest.MapFile{Data: fmt.Appendf(nil, `{"properties":{"a":{"$ref":"d%d.json"}}}`, i+1)}
	}
	_, err := schema.Compile("chart", []byte(`{"$ref":"d0.json"}`), schema.WithDocuments(copies))
	e, ok := errors.AsType[*schema.Error](err)
	if !ok || !strings.Contains(e.Message, "more than 100 documents") {
		t.Errorf("got %v", err)
	}
}
