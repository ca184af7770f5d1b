package yamltext

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chartutil"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"
)

// compareWritten reports whether Write takes a value, and fails the test if the library writes something else.
func compareWritten(t rapid.TB, value any) bool {
	t.Helper()
	got, isTaken := WritePlain(value)
	if want, err := yaml.Marshal(value); isTaken && (err != nil || string(got) != string(want)) {
		t.Errorf("%#v: got %q, and the library writes %q, %v", value, got, want, err)
	}
	return isTaken
}

func TestWrite(t *testing.T) {
	itself := map[string]any{}
	itself["root"] = itself
	for name, c := range map[string]struct {
		value   any
		isTaken bool
	}{
		"whole numbers":         {[]any{1, int64(math.MinInt64), 1e6, -1e14, math.Copysign(0, -1)}, true},
		"fractions":             {[]any{0.1, 1e-7, 123456789.5, 5e-324}, true},
		"a large number":        {1e21, false},
		"infinity":              {math.Inf(1), false},
		"texts like numbers":    {[]any{"1", "1e3", "yes", "~", "", "2001-02-03", "0o7", "1:20"}, true},
		"escaped characters":    {"<&>\x00\t\r\n\"\\ é 😀 \u00a0", true},
		"a long line":           {strings.Repeat("many words ", 30), true},
		"a folded character":    {"a\u0085b", false},
		"a refused character":   {"a\x7fb", false},
		"invalid UTF-8":         {"\xff", false},
		"nil and empty":         {[]any{nil, []any(nil), map[string]any(nil), []any{}, map[string]any{}}, true},
		"the order of keys":     {map[string]any{"a10": 1, "a2": 1, "B": 1, "1": 1, "true": 1, "": 1}, true},
		"a merge key":           {map[string]any{"<<": map[string]any{"a": 1}}, false},
		"a long key":            {map[string]any{strings.Repeat("<", 200): 1}, false},
		"Helm's values":         {chartutil.Values{"a": chartutil.Values{"b": 1.0}}, true},
		"another type":          {[]string{"a"}, false},
		"a number with digits":  {json.Number("1.0"), false},
		"a map that has itself": {itself, false},
	} {
		if isTaken := compareWritten(t, c.value); isTaken != c.isTaken {
			t.Errorf("%s: it is written without the library: %t", name, isTaken)
		}
	}
}

func anyValue(depth int) *rapid.Generator[any] {
	kinds := []*rapid.Generator[any]{rapid.String().AsAny(), rapid.Float64().AsAny(), rapid.Int64().AsAny(), rapid.Bool().AsAny()}
	if depth > 0 {
		key := rapid.StringMatching(`[a-c<: #\n]{0,3}`) // The emitter has no fixed order for some keys with digits.
		kinds = append(kinds, rapid.SliceOfN(anyValue(depth-1), 0, 3).AsAny(), rapid.MapOfN(key, anyValue(depth-1), 0, 3).AsAny())
	}
	return rapid.OneOf(kinds...)
}

func TestWriteAgreesWithLibrary(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) { compareWritten(t, anyValue(2).Draw(t, "value")) })
}

// The tests of package values hold Digits to the library, and those of package manifest hold IntOrFloat to Argo CD.
func TestFloatAgreesWithLibrary(t *testing.T) {
	for _, number := range []string{"1", "-0", "-0.0", "1.50", "1e21", "1e-7", "0777", "9007199254740993", "18446744073709551615", "18446744073709551616"} {
		text := fmt.Appendf(nil, "a: [%s]", number)
		var want map[string]any
		if err := yaml.Unmarshal(text, &want); err != nil {
			t.Fatal(err)
		}
		got, isTaken := ReadPlainMap(text, Float)
		if diff := cmp.Diff(want, got); diff != "" || !isTaken {
			t.Errorf("%s is read without the library: %t (-want +got)\n%s", number, isTaken, diff)
		}
	}
}
