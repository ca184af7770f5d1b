package schema_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func TestReportsAreBounded(t *testing.T) {
	part.LeaveToGate(t)
	alloc.AtMost(t, 2500)
	s, err := schema.Compile("strict", []byte(`{"additionalProperties":{"type":"integer","pattern":"(a+)+$"},"properties":{"l":{"items":{"anyOf":[
		{"type":"string","pattern":"^(a+)+$"},{"enum":[`+strings.Repeat(`"`+strings.Repeat("y", 100)+`",`, 999)+`1]}]}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	tree := map[string]any{}
	for i := range 20_000 {
		tree[fmt.Sprintf("k%d%s", i, strings.Repeat("x", 50))] = "secret"
	}
	var list []any
	for range 5_000 {
		list = append(list, strings.Repeat("a", 500)+"b")
	}
	tree["l"] = list
	report, err := s.Validate(t.Context(), tree)
	if err != nil {
		t.Fatal(err)
	}
	if len(report.Violations) != schema.MaxViolations || report.More == 0 {
		t.Errorf("%d violations and %d more", len(report.Violations), report.More)
	}
	shown, err := json.Marshal(report)
	if err != nil || len(shown) > 200_000 || strings.Contains(string(shown), "secret") {
		t.Errorf("the report has %d bytes (%v)", len(shown), err)
	}
}

// TestNumbersOutOfBounds are numbers that the library cannot hold; Helm refuses them too.
func TestNumbersOutOfBounds(t *testing.T) {
	text := []byte(`{"properties":{"a":{"type":"integer"},"b":{"maximum":1},"c":{"enum":[1]}}}`)
	s, err := schema.Compile("numbers", text)
	for _, key := range []string{"a", "b", "c"} {
		agree(t, text, s, err, map[string]any{key: json.Number("1e99999999")})
	}
	agree(t, text, s, err, map[string]any{"d": func() {}})
}
