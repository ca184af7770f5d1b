package helmengine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

func file(text string) helmengine.File {
	return helmengine.File{Text: text, Scope: func() any { return nil }}
}

func TestATemplateStopsWithItsContext(t *testing.T) {
	errLate := errors.New("late")
	ctx, cancel := context.WithCancelCause(t.Context())
	defer cancel(nil)
	rounds := 0
	options := helmengine.Options{Functions: template.FuncMap{"hello": func() string {
		rounds++
		cancel(errLate)
		return ""
	}}}
	_, err := helmengine.Render(ctx, helmversion.V3, map[string]helmengine.File{"a": file("{{ range 1000 }}{{ hello }}{{ end }}")}, options)
	if !errors.Is(err, errLate) || rounds != 1 {
		t.Errorf("got %v after %d rounds", err, rounds)
	}
}

func TestTheOutputOfAllFilesIsLimited(t *testing.T) {
	files := map[string]helmengine.File{}
	for i := range 10 {
		files[fmt.Sprint(i)] = file(`{{ repeat 10000000 "x" }}`)
	}
	_, err := helmengine.Render(t.Context(), helmversion.V3, files, helmengine.Options{})
	if !errors.Is(err, limit.ErrLimit) || !strings.Contains(err.Error(), "MiB of output") {
		t.Errorf("got %v", err)
	}
}

func TestReusedTemplatesRunWithTheirOwnTextFunctionsAndBounds(t *testing.T) {
	shared := &helmengine.Parsed{}
	run := func(greeting, partial string, rounds int) (string, error) {
		options := helmengine.Options{Parsed: shared, Functions: template.FuncMap{"hello": func() string { return greeting }}}
		result, err := helmengine.Render(t.Context(), helmversion.V3, map[string]helmengine.File{
			"_a": file(`{{ define "a" }}` + partial + `{{ end }}`),
			"b": {
				Text:  `{{ range . }}{{ end }}{{ include "a" . }}/{{ tpl "{{ define \"a\" }}own{{ end }}{{ hello }}" . }}`,
				Scope: func() any { return rounds },
			},
		}, options)
		return result.Files["b"], err
	}
	for _, c := range []struct{ greeting, partial, want string }{
		{"one", "{{ hello }}", "one/one"},
		{"two", "{{ hello }}", "two/two"},
		{"two", "other", "other/two"},
	} {
		// Together, the renders take more steps than one may.
		got, err := run(c.greeting, c.partial, 1_500_000)
		if got != c.want || err != nil {
			t.Errorf("got %q and %v, want %q", got, err, c.want)
		}
	}
	_, err := run("one", "{{ hello }}", 3_000_000)
	if !errors.Is(err, limit.ErrLimit) {
		t.Errorf("got %v, want the limit of steps", err)
	}
}

func TestFromYAMLGivesEachCallItsOwnMap(t *testing.T) {
	const text = `{{ range 2 }}{{ $m := fromYaml "a: {b: [1]}" }}{{ toJson $m }}{{ $_ := set $m.a "b" "changed" }}{{ end }}`
	options := helmengine.Options{Parsed: &helmengine.Parsed{}}
	for range 2 {
		result, err := helmengine.Render(t.Context(), helmversion.V3, map[string]helmengine.File{"a": file(text)}, options)
		if want := `{"a":{"b":[1]}}{"a":{"b":[1]}}`; err != nil || result.Files["a"] != want {
			t.Errorf("got %s and %v, want %s", result.Files["a"], err, want)
		}
	}
}
