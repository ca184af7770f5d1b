package rawvalues_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestRemove(t *testing.T) {
	const refused = "refused"
	for name, test := range map[string]struct{ text, path, want string }{
		"other lines keep their bytes":     {"# head\r\na: 1\r\n# of b\r\nb: '08' # why\r\n", "a", "# head\r\n# of b\r\nb: '08' # why\r\n"},
		"an empty parent would be null":    {"a:\n  b:\n    c: 1\nd: 2\n", "a.b.c", "d: 2\n"},
		"its other comments stay":          {"a:\n  # old: 1\n  b: 1 # why\n  # c: 5\nd: 2\n", "a.b", "  # old: 1\n  # c: 5\nd: 2\n"},
		"unless a text would get them":     {"d: |\n  x\na:\n  b: 1\n  # c: 5\n", "a.b", "d: |\n  x\n"},
		"a sibling keeps its parent":       {"a:\n  b: 1\n  c: 2\n", "a.b", "a:\n  c: 2\n"},
		"a list may start at its key":      {"a:\n- x\n# or\n- y: 1\n  z: 2\nb: 1\n", "a", "b: 1\n"},
		"a block scalar has empty lines":   {"a: |\n  x\n\n  # y\nb: 1", "a", "b: 1"},
		"the last key leaves the comments": {"# head\na: {b: 1}", "a.b", "# head\n"},
		"a missing key changes nothing":    {"a: 1\n", "b.c", "a: 1\n"},
		"the first key in braces":          {"a: {b: 1, c: 2} # why\n", "a.b", "a: {c: 2} # why\n"},
		"the last key in braces":           {"\ufeffé: { b: é, c: it's }\r\n", "é.c", "\ufeffé: { b: é }\r\n"},
		"commas within the value":          {`a: {b: [{x: "\",}"}, 'it''s,'], c: 2}`, "a.b", "a: {c: 2}"},
		"a file of JSON":                   {`{"a":1,"b":{"c":"}"},"d":2}`, "b.c", `{"a":1,"d":2}`},
		"a comment in braces stays":        {"a: {b: 1, # why\n  c: 2}\n", "a.c", "a: {b: 1, # why\n  }\n"},
		"a comment within the entry":       {"a: {b: [1, # why\n  2], c: 2}\n", "a.b", refused},
		"an anchor is used elsewhere":      {"a: &x 1\nb: *x\n", "a", refused},
		"a duplicate key would come back":  {"a: 1\na: 2\n", "a", refused},
	} {
		t.Run(name, func(t *testing.T) {
			doc, err := values.Parse("custom", []byte(test.text))
			path, errPath := values.ParsePath(test.path)
			if err != nil || errPath != nil {
				t.Fatal(err, errPath)
			}
			got, err := rawvalues.Remove(doc, []byte(test.text), path)
			if err != nil {
				got = []byte(refused)
			}
			if string(got) != test.want {
				t.Errorf("got %q (%v), want %q", got, err, test.want)
			}
		})
	}
}
