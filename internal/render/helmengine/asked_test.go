package helmengine

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

func TestAsked(t *testing.T) {
	all := []string{"a/v1", "b/v1"}
	scope := map[string]any{"Capabilities": &chartutil.Capabilities{APIVersions: chartutil.VersionSet{"a/v1"}}, "off": false, "api": "b/v1"}
	for text, want := range map[string]struct {
		output string
		asked  []string
	}{
		`{{ .Capabilities.APIVersions.Has "a/v1" }}`:                             {"true", []string{"a/v1"}},
		`{{ $.Capabilities.APIVersions.Has .api }}`:                              {"false", []string{"b/v1"}},
		`{{ "a/v1" | .Capabilities.APIVersions.Has }}`:                           {"true", []string{"a/v1"}},
		`{{ and .off (.Capabilities.APIVersions.Has "a/v1") }}`:                  {"false", nil},
		`{{ if .off }}{{ .Capabilities.APIVersions.Has "a/v1" }}{{ end }}`:       {"", nil},
		`{{ with .Capabilities }}{{ .APIVersions.Has "b/v1" }}{{ end }}`:         {"false", []string{"b/v1"}},
		`{{ tpl "{{ .Capabilities.APIVersions.Has .api }}" . }}`:                 {"false", []string{"b/v1"}},
		`{{ has "a/v1" .Capabilities.APIVersions }}`:                             {"true", all},
		`{{ range .Capabilities.APIVersions }}{{ . }}{{ end }}`:                  {"a/v1", all},
		`{{ $apis := .Capabilities.APIVersions }}{{ $apis.Has "a/v1" | not }}`:   {"false", all},
		`{{ (.Capabilities.APIVersions).Has "a/v1" }}{{ .APIVersions | empty }}`: {"truetrue", all},
	} {
		asked := &Asked{}
		files := map[string]File{"t": {Text: text, Scope: func() any { return scope }}}
		result, err := Render(t.Context(), helmversion.V3, files, Options{Asked: asked})
		if err != nil || result.Files["t"] != want.output {
			t.Errorf("%s: got %q, %v; want %q", text, result.Files["t"], err, want.output)
		}
		got := slices.DeleteFunc(slices.Clone(all), func(api string) bool { return !asked.Any([]string{api}) })
		if !slices.Equal(got, want.asked) {
			t.Errorf("%s (-want +got):\n%s", text, cmp.Diff(want.asked, got))
		}
	}
}
