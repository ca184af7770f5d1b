//go:build long

package schema_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// wide returns a schema of n maps with 20 properties each: about 2 kB for each.
func wide(draft string, n int) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, `{"$schema":%q,"properties":{`, draft)
	for i := range n {
		fmt.Fprintf(&b, `"k%d":{"type":"object","additionalProperties":false,"properties":{`, i)
		for j := range 20 {
			fmt.Fprintf(&b, `"p%d":{"type":["string","null"],"description":%q},`, j, strings.Repeat("x", 40))
		}
		b.WriteString(`"q":{}}},`)
	}
	return []byte(strings.TrimSuffix(b.String(), ",") + "}}")
}

func TestLargeSchemas(t *testing.T) {
	text := wide("http://json-schema.org/draft-07/schema#", 3000)
	t.Logf("%d bytes", len(text))
	alloc.AtMost(t, 1500)
	s, err := schema.Compile("large", text)
	if err != nil {
		t.Fatal(err)
	}
	if ok, report := ours(s, nil, fixture.Values(t, "k1: {p1: x}")); !ok {
		t.Errorf("got %v", report)
	}
	if ok, _ := ours(s, nil, fixture.Values(t, "k1: {p1: 1}")); ok {
		t.Error("a number is no string")
	}
}

func TestLargeLatestDraft(t *testing.T) {
	alloc.AtMost(t, 1000)
	if _, err := schema.Compile("large", wide("https://json-schema.org/draft/2020-12/schema", 3000)); !errors.Is(err, schema.ErrLimit) {
		t.Errorf("got %v, want ErrLimit", err)
	}
	if _, err := schema.Compile("less", wide("https://json-schema.org/draft/2020-12/schema", 500)); err != nil {
		t.Error(err)
	}
}

// TestRecursiveBranches is a schema that asks twice as much for each level of the values.
func TestRecursiveBranches(t *testing.T) {
	alloc.AtMost(t, 20_000)
	s, err := schema.Compile("recursive", []byte(`{"$schema":"http://json-schema.org/draft-07/schema#","definitions":{"n":{"oneOf":[
		{"properties":{"a":{"$ref":"#/definitions/n"}}},{"properties":{"a":{"$ref":"#/definitions/n"}}}]}},"$ref":"#/definitions/n"}`))
	if err != nil {
		t.Fatal(err)
	}
	tree := map[string]any{}
	for range 60 {
		tree = map[string]any{"a": tree}
	}
	if _, err := s.Validate(t.Context(), tree); !errors.Is(err, schema.ErrLimit) {
		t.Errorf("got %v, want ErrLimit", err)
	}
	if report, err := s.Validate(t.Context(), map[string]any{"a": map[string]any{}}); err != nil || len(report.Violations) == 0 {
		t.Errorf("the next values have their own budget: %v %v", report, err)
	}
}
