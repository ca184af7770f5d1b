package overridestate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"":                      "",
		"# Nothing follows.\n":  "",
		"version: 1\nfollow:\n": "",
		"\ufeffversion: 1\r\nfollow:\r\n  a: {}\r\n": "",

		"version: 2\nremove: ['a[0]']\n":                         ":2:10: expected the path of a key",
		"version: 3\nmirror:\n  a: {a.test: m.test}\n":           "",
		"version: 3\nmirror:\n  a: {a.test: 'https://m.test'}\n": ":3:3: expected hosts",
		"version: 3\nmirror:\n  a[0]: {a.test: m.test}\n":        ":3:3: expected the path of a key",
		"version: 4\n":                                                  ":1:1: the version is not 1",
		"follow: {}\n":                                                  "version",
		"version: 1\nfollow:\n\ta: {}\n":                                ":3:",
		"version: 1\nfollow:\n  a: {}\n  a: {}\n":                       ":4:3:",
		"version: 1\nfolow: {}\n":                                       `:2:1: `,
		"version: 1\nfollow:\n  a: {add: walnut}\n":                     ":3:7: ",
		"version: 1\nfollow:\n  a[0]: {set: 1}\n":                       ":3:3: expected a path without an index",
		"version: 1\nfollow:\n  a: {set: 1, add: [b]}\n":                "mixes keys",
		"version: 1\nfollow:\n  a: {remove: [{index: 0, was: b}]}":      "out of range for the list had",
		"version: 1\nfollow:\n  a: {order: [new]}\n":                    "more new items",
		"version: 1\nfollow: {a: {}}\nkeep: {a: 'sha256:000000000000'}": ":3:8: only a whole key",
	} {
		_, err := overridestate.Parse(web(), []byte(text))
		if want == "" && err == nil {
			continue
		}
		got := fmt.Sprint(err)
		if want == "" || !strings.HasPrefix(got, "env/values/shop/web/overrides.yaml:") || !strings.Contains(got, want) || strings.Contains(got, "walnut") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestSecrets(t *testing.T) {
	const password = "walnut-kettle-19"
	for name, tc := range map[string]struct {
		follow, managed string
		isReported      bool
	}{
		"an added item":             {follow: "env: {add: [{name: DB_PASSWORD, value: " + password + "}]}", isReported: true},
		"the old value of a field":  {follow: "'env[name=DB_PASSWORD].value': {was: " + password + "}", isReported: true},
		"a removed flag":            {follow: "args: {had: [--password], remove: [{index: 0, was: --password=" + password + "}]}", isReported: true},
		"a line beside an edit":     {follow: "config: {lines: [{add: [a], after: ['password = " + password + "']}]}", isReported: true},
		"a comment":                 {follow: "env: {} # password: " + password, isReported: true},
		"what a value file has too": {follow: "'env[name=DB_PASSWORD].value': {was: " + password + "}", managed: password},
		"a name":                    {follow: "env: {had: [name=DB_PASSWORD, secretKey=password], order: [1, 0]}"},
	} {
		a := overridestate.App{
			ID: web(), Managed: &values.Document{Values: at(tc.managed)}, Custom: &values.Document{},
			Choices: fixture.Must(overridestate.Parse(web(), []byte("version: 1\nfollow:\n  "+tc.follow+"\n"))),
		}
		found := a.Secrets(secret.New())
		if (len(found) > 0) != tc.isReported || tc.isReported && found[0].Line != 3 || strings.Contains(fmt.Sprint(found), password) {
			t.Errorf("%s: got %v", name, found)
		}
	}
}
