package yamltext

import "testing"

func TestAt(t *testing.T) {
	for name, tc := range map[string]struct {
		text   string
		number int
		want   string
	}{
		"a scalar":                    {"a: 1\nb: 2\n", 1, ""},
		"a map with a gap":            {"a: 1\nb:\n  c: 1\n\n# Why.\n  d: 2\n# Next.\ne: 3\n", 2, "  c: 1\n\n# Why.\n  d: 2\n"},
		"a list that is not indented": {"a:\n- 1\nb: 2\n", 1, "- 1\n"},
		"the first key of an item":    {"- a:\r\n    b: 1\r\n  c: 2\r\n", 1, "    b: 1\r\n"},
		"a line past the end":         {"a:\n  b: 1", 5, ""},
	} {
		if _, got := At(tc.text, tc.number); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
