package values

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// reviseTo expects that Revise turns one text into another, when it gets the values of that other text.
func reviseTo(t *testing.T, before, after string) {
	t.Helper()
	want, err := Parse("", []byte(after))
	if err != nil {
		t.Fatalf("%v in\n%s", err, after)
	}
	if got, err := Revise("", []byte(before), want.Values); err != nil || string(got) != after {
		t.Errorf("from\n%s\ngot %v\n%s\nwant\n%s", before, err, got, after)
	}
}

func TestReviseWritesLikeTheFile(t *testing.T) {
	for before, after := range map[string]string{
		"env: [] # none\n":            "env: # none\n- name: A\n- name: B\n",
		"a:\n  - x\nenv: []\n":        "a:\n  - x\nenv:\n  - name: A\n",
		"a:\n  - x\n":                 "a:\n  - x\nb:\n  c:\n    - z\n",
		"a:\n    b: 1\nc: {}\n":       "a:\n    b: 1\nc:\n    d:\n        e: 1\n",
		"a: |\n    x\nb: 1\n":         "a: |\n    x\n    z\nb: 1\n",
		"a: [x]\n":                    "a: [x, z]\n",
		"limits:\n  # cpu: 1\n":       "limits:\n  memory: 1Gi\n  # cpu: 1\n",
		"a: &list\n  - x\nb: *list\n": "a: &list\n  - x\n  - z\nb: *list\n",
		"b: &none []\na: *none\n":     "b: &none\n- x\na: *none\n",
		"b: &map\n  x: 1\na: *map\n":  "b: &map\n  x: 1\n  z: 2\na: *map\n",
		"b: &text |\n  x\na: *text\n": "b: &text |\n  x\n  z\na: *text\n",
	} {
		reviseTo(t, before, after)
	}
}

// Replacing a scalar by another of its kind changes only that scalar's characters.
func TestReviseChangesOnlyTheScalar(t *testing.T) {
	kinds := [][]string{
		{"web", "v1.2.3", "512Mi", "a/b:1", "two words", "1.2@sha256:ab", "--v=2"}, {"0", "17", "-3", "2.5"}, {"true", "false"},
		{`""`, `"v2"`, `"1.10"`, `"a # b"`, `"say \"x\""`, `"ü, ]"`}, {`''`, `'v2'`, `'true'`, `'it''s'`, `'a: {b}'`},
	}
	places := []string{
		"KEY: VALUE\n", "KEY:   VALUE   # why\n", "\n# Above.\nKEY:\n    \"größe\": VALUE\n    # Below.\n", "KEY:\n- VALUE\n",
		"KEY:\n  - name: a\n    value: VALUE # why\n  - name: b\n", "KEY: {a: 1,  b: VALUE , c: [x]}\n", "KEY: [ VALUE ]\n", "KEY:\n  VALUE\n",
		"KEY: &KEY VALUE # why\naKEY: *KEY\n", "KEY: {a: &KEY VALUE, b: *KEY }\n", "KEY: &KEY\n  a: VALUE\nzKEY:\n  <<: *KEY\n",
	}
	random := rand.New(rand.NewPCG(97, 0))
	pick := func(list []string) string { return list[random.IntN(len(list))] }
	for range 1500 {
		var before, after strings.Builder
		changed, start, end := random.IntN(4), pick([]string{"", "---\n", "\ufeff"}), pick([]string{"\n", "\r\n"})
		for i := range 4 {
			kind, place := kinds[random.IntN(len(kinds))], strings.ReplaceAll(pick(places), "KEY", fmt.Sprint("k", i))
			value := pick(kind)
			before.WriteString(strings.Replace(place, "VALUE", value, 1))
			if i == changed {
				value = pick(kind)
			}
			after.WriteString(strings.Replace(place, "VALUE", value, 1))
		}
		reviseTo(t, strings.ReplaceAll(start+before.String(), "\n", end), strings.ReplaceAll(start+after.String(), "\n", end))
		if t.Failed() {
			return
		}
	}
}

func TestReviseNamesWhatItCannotEdit(t *testing.T) {
	for text, cause := range map[string]string{"a: 1\rb: 1\r": "CR alone", "? a\n: - 1 # one\n  - 2 # two\nb: 1\n": `"? "`} {
		_, err := Revise("", []byte(text), map[string]any{"a": "x", "b": "x"})
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q: got %v, want %s", text, err, cause)
		}
	}
}
