package hunks

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestOf(t *testing.T) {
	const filler = `a\nb\nc\nd\ne\nf\ng\nh\n`
	for name, c := range map[string]struct{ before, after, want string }{
		"a line gets its number and its section": {
			`"[ldap]\non = 0\n[anonymous]\na\nb\nc\non = 0\n"`, `"[ldap]\non = 0\n[anonymous]\na\nb\nc\non = 1\n"`,
			" … line 7, under [anonymous]| a| b| c|-on = 0|+on = 1",
		},
		"a line of YAML gets its parents": {
			`"rules:\n- alert: Up\n  a: 1\n- alert: Down\n  a: 1\n  b: 1\n  c: 1\n  for: 1m\n"`,
			`"rules:\n- alert: Up\n  a: 1\n- alert: Down\n  a: 1\n  b: 1\n  c: 1\n  for: 5m\n"`,
			" … line 8, under rules: > - alert: Down|   a: 1|   b: 1|   c: 1|-  for: 1m|+  for: 5m",
		},
		"the number is that in the later text": {
			`"` + filler + `x\n"`, `"new\n` + filler + `y\n"`, "+new| a| b| c| … line 10| f| g| h|-x|+y",
		},
		"a line that may not be shown is no context and no place": {
			`"[secret]\na\nb\nsecret\nx\n"`, `"[secret]\na\nb\nsecret\ny\n"`, " … line 5| a| b| …|-x|+y",
		},
		"a new value has no context": {"null", "{a: 1, b: 2}", "+a: 1|+b: 2"},
		"scalars are lines":          {"[a, b]", "[a, c, b]", " - a|+- c| - b"},
		"a new item keeps all its lines": {
			"[{name: web, tty: true}]", "[{name: web, tty: true}, {name: debug, tty: true}]", " [name=debug] (added)|+- name: debug|+  tty: true",
		},
		"a changed item is named by its index": {
			"[{on: [a]}, {kinds: [secrets], verbs: [get]}]", "[{on: [a]}, {kinds: [secrets], verbs: [get, list]}, {jobs: 1}]",
			" [1]:| … under - kinds:|   - secrets|   verbs:|   - get|+  - list| [2] (added)|+- jobs: 1",
		},
		"items are paired by their names": {
			"[{name: a, v: 1}, {name: b, v: 1}]", "[{name: b, v: 2}]",
			" [name=a] (removed)|-- name: a|-  v: 1| [name=b]:| - name: b|-  v: 1|+  v: 2",
		},
	} {
		got := Of(fixture.Value(t, c.before), fixture.Value(t, c.after), func(line string) bool { return !strings.Contains(line, "secret") })
		if diff := cmp.Diff(strings.Split(c.want, "|"), got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
