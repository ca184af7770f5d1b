package helmengine_test

import (
	"errors"
	"strings"
	"testing"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// namedMap stands for Helm's type Values.
type namedMap map[string]any

func merges() []string { return []string{"merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite"} }

func renderText(t *testing.T, text string, scope any) (string, error) {
	files := map[string]helmengine.File{"a": {Text: text, Scope: func() any { return scope }}}
	result, err := helmengine.Render(t.Context(), helmversion.V4, files, helmengine.Options{})
	return result.Files["a"], err
}

func TestAMergeWithoutEndExceedsALimit(t *testing.T) {
	const ring = `{{ $ring := dict }}{{ $_ := set $ring "next" $ring }}`
	for name, text := range map[string]string{
		"the first source closes the ring": `{{ $m := dict "next" (dict) }}{{ $_ := MERGE $m.next $m $m }}`,
		"one source closes it, in any order of its keys": ring + `{{ range 100 }}{{ $m := dict }}` +
			`{{ $_ := MERGE (dict "a" $m "b" $m) (dict "a" (dict "next" $m) "b" $ring) }}{{ $_ := MERGE $m $ring }}{{ end }}`,
		"the target is a ring":      ring + `{{ $_ := MERGE $ring $ring }}`,
		"two sources are rings":     ring + `{{ $_ := MERGE (dict) $ring $ring }}`,
		"the ring has a named type": `{{ $_ := set .Values "next" .Values }}{{ $_ := MERGE . . }}`,
	} {
		for _, function := range merges() {
			_, err := renderText(t, strings.ReplaceAll(text, "MERGE", function), map[string]any{"Values": namedMap{}})
			if !errors.Is(err, limit.ErrLimit) {
				t.Errorf("%s, with %s: got %v", name, function, err)
			}
		}
	}
}

func TestAMergeThatDoublesAtEachLevelExceedsALimit(t *testing.T) {
	const text = `{{ $m := dict }}{{ range 60 }}{{ $m = dict "a" $m "b" $m }}{{ end }}{{ $_ := merge $m $m }}`
	if _, err := renderText(t, text, nil); !errors.Is(err, limit.ErrLimit) {
		t.Errorf("got %v", err)
	}
}

func TestAMapThatContainsItself(t *testing.T) {
	const ring = `{{ $ring := dict "next" (dict) }}{{ $_ := merge $ring.next $ring }}`
	for _, action := range []string{
		"$ring", "list $ring", "deepCopy $ring", "mustDeepCopy $ring", "deepEqual $ring $ring", "eq $ring $ring", "$ring | ne $ring",
		"toYaml $ring", "mustToYaml $ring", "toYamlPretty $ring", "toJson $ring", "toPrettyJson $ring", "toRawJson $ring", "toToml $ring",
		"print $ring", `printf "%v" $ring`, "quote $ring", "toString $ring", "cat $ring", "html $ring", "int $ring", "dict $ring 1",
		`join "," (list $ring)`, "sortAlpha (list $ring)", "uniq (list $ring $ring)", "has $ring (list $ring)", "without (list 1) $ring",
		"default $ring nil", `get $ring "next"`, `tpl "{{ . }}" $ring`,
	} {
		if _, err := renderText(t, ring+"{{ "+action+" }}", nil); !errors.Is(err, limit.ErrLimit) {
			t.Errorf("%s: got %v", action, err)
		}
	}
	got, err := renderText(t, ring+`{{ merge (dict "own" 1) $ring | len }}`, nil)
	if got != "2" || err != nil {
		t.Errorf("a merge that does not enter the ring gives %q and %v", got, err)
	}
}

func drawMap(t *rapid.T, depth int) map[string]any {
	value := rapid.Custom(func(t *rapid.T) any {
		kind := rapid.IntRange(0, 2).Draw(t, "kind")
		switch {
		case depth == 0 || kind == 0:
			leaves := []any{nil, "", "text", 0, 1, false, true, []any{}, []any{1}, map[string]any(nil)}
			return rapid.SampledFrom(leaves).Draw(t, "leaf")
		case kind == 1:
			return namedMap(drawMap(t, depth-1))
		}
		return drawMap(t, depth-1)
	})
	return rapid.MapOfN(rapid.SampledFrom([]string{"a", "b", "c"}), value, 0, 3).Draw(t, "map")
}

func TestMergesEqualSprigs(t *testing.T) {
	functions := sprig.TxtFuncMap()
	deepCopy := functions["deepCopy"].(func(any) any)
	rapid.Check(t, func(r *rapid.T) {
		scope := map[string]any{"a": drawMap(r, 3), "b": drawMap(r, 3), "c": drawMap(r, 3)}
		function := rapid.SampledFrom(merges()).Draw(r, "function")
		arguments := rapid.SampledFrom([]string{".a", ".a .b .c", ".a nil .b", "nil .b .c", "nil"}).Draw(r, "arguments")
		text := "{{ " + function + " " + arguments + ` | printf "%#v" }} {{ printf "%#v" . }}`
		var want strings.Builder
		errWant := template.Must(template.New("").Funcs(functions).Parse(text)).Execute(&want, deepCopy(scope))
		got, err := renderText(t, text, deepCopy(scope))
		if (err == nil) != (errWant == nil) {
			r.Fatalf("got %v, want %v", err, errWant)
		}
		if err == nil && got != want.String() {
			r.Fatalf("got\n%s\nwant\n%s", got, want.String())
		}
	})
}
