package appedit

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestSplitAt(t *testing.T) {
	doc, err := values.Parse("", []byte("{a: {b: {c: 1, d: 2}, empty: {}, none: null}, sub: {global: {g: 3}, e: 4}}"))
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		key  values.Path
		want string
	}{
		"a value":              {values.PathOf("a", "b", "c"), `{"a":{"b":{"c":1}}}`},
		"a map":                {values.PathOf("a", "b"), `{"a":{"b":{"c":1,"d":2}}}`},
		"a new key":            {values.PathOf("a", "b", "new"), `{}`},
		"below an empty map":   {values.PathOf("a", "empty", "new"), `{"a":{"empty":{}}}`},
		"below a null":         {values.PathOf("a", "none", "new"), `{"a":{"none":null}}`},
		"beside some globals":  {values.PathOf("sub", "new"), `{"sub":{"global":{"g":3}}}`},
		"the path of all keys": {nil, phrase.JSON(doc.Values)},
	} {
		near, others := splitAt(doc.Values, []values.Path{tc.key})
		if phrase.JSON(near) != tc.want || !values.Equal(values.Merge(others, near), doc.Values) {
			t.Errorf("%s: got %s and %s", name, phrase.JSON(near), phrase.JSON(others))
		}
	}
}
