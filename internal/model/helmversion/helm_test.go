package helmversion_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/v2/loader"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestVersionIsThatOfGoMod(t *testing.T) {
	mod, err := os.ReadFile("../../../go.mod")
	for _, m := range []helmversion.Major{helmversion.V3, helmversion.V4} {
		if want := fmt.Sprintf("helm.sh/helm/v%s %s\n", m, m.Version()); !strings.Contains(string(mod), want) {
			t.Errorf("go.mod has no line %q: %v", want, err)
		}
	}
}

// TestHelm4Documents holds the values, and the line of key a or of the error.
func TestHelm4Documents(t *testing.T) {
	for text, want := range map[string]string{
		"a: {b: 1}\n---\na: {c: 2}\n":             `3 {"a":{"b":1,"c":2}} []`,
		"\ufeffa: 1\r\n---\r\n---\r\nb: 2\r\n---": `1 {"a":1,"b":2} []`,
		"# c\n---\n---\n---\na: 1\n":              `5 {"a":1} []`,
		"a: |\n  x":                               `1 {"a":"x\n"} []`,
		"":                                        `0 {} []`,
		"b: 1\n---\na: 1\na: 2\n":                 `4 {"a":2,"b":1} [{4 1 duplicate key on lines 3 and 4`,
		"a: 1\n--- {b: 2}\n":                      "f:2:4: Helm 4 allows only a comment after ---",
		"a: 1\n---\nb:\n\tc: 1\n":                 "f:4:",
		"a: 1\n---\n- b\n":                        "f:3",
	} {
		doc, err := helmversion.V4.Parse("f", []byte(text))
		theirs, theirErr := loader.LoadValues(strings.NewReader(text))
		if (err == nil) != (theirErr == nil) || err == nil && !values.Equal(doc.Values, theirs) {
			t.Fatalf("%q: Helm reads %v, %v; we read %v, %v", text, theirs, theirErr, doc, err)
		}
		got := fmt.Sprint(err)
		if err == nil {
			line, _ := doc.Position(values.Path{}.Key("a"))
			tree, _ := json.Marshal(doc.Values)
			got = fmt.Sprintf("%d %s %v", line, tree, doc.Warnings)
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
	if _, err := helmversion.V4.Parse("f", []byte(strings.Repeat("a: 1\n---\n", 101))); err == nil {
		t.Error("101 documents were read")
	}
}
