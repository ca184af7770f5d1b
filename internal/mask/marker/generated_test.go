package marker_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestGeneratedIsThePartOfValuesWithTokens(t *testing.T) {
	doc, err := values.Parse("", []byte(`
z: {q8W7e6R5t4: m1N2b3V4c5, plain: word, number: 123456789012}
list: [word, {a1B2c3D4e5: {inner: "--key=k7x2m9q4w8"}}, x9Y8z7W6v5]
nameOverride: h4J5k6L7m8
`))
	if err != nil {
		t.Fatal(err)
	}
	want := slices.DeleteFunc(marker.Values(values.Plain(doc.Values)), func(v marker.Value) bool { return mask.Tokens(v.Text()) == nil })
	if diff := cmp.Diff(want, marker.Generated(doc.Values)); diff != "" || len(want) != 6 {
		t.Errorf("want %d values:\n%s", len(want), diff)
	}
}
