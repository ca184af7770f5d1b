package chart

import (
	"testing"

	"helm.sh/helm/v3/pkg/chart"
)

// A key such as "default" holds data where it is a keyword, and a schema where it is a name.
func TestOutsideRefBelowAKeyword(t *testing.T) {
	const ref = `{"$ref": "https://schemas.example.test/a.json"}`
	for schema, found := range map[string]bool{
		`{"properties": {"default": ` + ref + `}}`:                 true,
		`{"$defs": {"enum": ` + ref + `}}`:                         true,
		`{"default": ` + ref + `}`:                                 false,
		`{"properties": {"properties": {"default": ` + ref + `}}}`: false,
	} {
		if got := outsideRef(&chart.Chart{Schema: []byte(schema)}); (got != "") != found {
			t.Errorf("%s: got %q", schema, got)
		}
	}
}
