package templatereads_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// helpers is a file of named templates that each test can include.
const helpers = `
{{- define "name" }}{{ .Values.account.name | default .Release.Name }}{{ end }}
{{- define "image" }}{{ .image.repository }}:{{ .image.tag }}{{ end }}
{{- define "labels" -}}
app: web
team: {{ .Values.team }}
{{- end }}
{{- define "indented" }}
  resources:
{{ toYaml .Values.resources | indent 4 }}
{{- end }}
{{- define "merged" }}{{ tpl (.scope.Files.Get (printf "files/%s" .file)) .scope | fromYaml | merge .extra | toYaml }}{{ end }}
{{- define "endless" }}{{ .name }}{{ include "endless" .next }}{{ include "endless" .other }}{{ end }}
`

// walk parses a template as a render does, and returns what it reads. The chart has one further file.
func walk(t *testing.T, name, text, effective string) *templatereads.Template {
	t.Helper()
	chartFile := func(string) string { return "spec:\n  port: {{ .Values.port }}\n" }
	files := map[string]helmengine.File{
		name:                        {Text: text, ChartFile: chartFile, Scope: func() any { return nil }},
		"web/templates/_helper.tpl": {Text: helpers},
	}
	parsed := &helmengine.Parsed{}
	_, err := helmengine.Render(t.Context(), "3", files, helmengine.Options{Parsed: parsed}) // It may fail once it has parsed.
	trees, isParsed := parsed.TreesWith(name)
	if !isParsed {
		t.Fatal(err)
	}
	return templatereads.Of(trees, name, fixture.Tree(t, effective))
}

// describe returns the keys of a field as KEY@DEPTH, with * before a ranged key and ? before a tested one.
func describe(field templatereads.Field) string {
	var words []string
	for i, keys := range [][]templatereads.Key{field.Printed, field.Ranged, field.Tested} {
		for _, key := range keys {
			words = append(words, fmt.Sprint([]string{"", "*", "?"}[i], itempath.String(key.Path), "@", key.Depth))
		}
	}
	return strings.Join(words, " ")
}

func TestKeysOfAField(t *testing.T) {
	const variables = "env:\n- name: A\n  value: {{ .Values.a }}\n- name: B\n  value: {{ .Values.b }}\n"
	for name, tc := range map[string]struct{ template, values, field, want string }{
		"a key in the line":        {template: "a: {{ .Values.x | quote }}\nb: {{ .Values.y }}", field: "a", want: "x@1"},
		"a map around the field":   {template: "a:\n  b: {{- toYaml .Values.x | nindent 4 }}", field: "a.b.c.d", want: "x@2"},
		"both branches":            {template: "{{ if .Values.on }}\na: {{ .Values.x }}\n{{ else }}\na: {{ .Values.y }}\n{{ end }}", field: "a", want: "x@1 y@1 ?on@1"},
		"the nearest test first":   {template: "{{ if .Values.far }}\na:\n{{- with .Values.near }}\n  b: {{ .x }}{{ end }}{{ end }}", field: "a.b", want: "near.x@2 ?near@2 ?far@1"},
		"a variable":               {template: "{{ $v := .Values.x }}{{ $v = .Values.y }}\na: {{ $v.z }}", field: "a", want: "x.z@1 y.z@1"},
		"a helper":                 {template: `a: {{ include "name" . }}`, field: "a", want: "account.name@1"},
		"a helper with a dict":     {template: `a: {{ include "image" (dict "image" .Values.x) }}`, field: "a", want: "x.repository@1 x.tag@1"},
		"a field of a helper":      {template: "a:\n  {{- include \"labels\" . | nindent 2 }}", field: "a.team", want: "team@2"},
		"a helper's own indent":    {template: "a:\n  b: 1{{ template \"indented\" . }}", field: "a.resources.limits", want: "resources@2"},
		"a helper's parsed text":   {template: `a: {{ (include "labels" . | fromYaml).team }}`, field: "a", want: "team@1"},
		"a file that is merged":    {template: `{{ include "merged" (merge (dict "scope" $ "file" "a") .Values.x) }}`, field: "spec.port", want: "port@2 x.extra@0"},
		"a key by its name":        {template: `a: {{ index .Values "x.y" .Values.which }}{{ dig "p" "q" "" .Values.z }}`, values: "which: w", field: "a", want: `["x.y"].w@1 z.p.q@1`},
		"a map that set has built": {template: "{{ $m := dict }}{{ $_ := set $m \"b\" .Values.x }}\na: {{ toJson $m }}", field: "a.b", want: "x@2"},
		"no key of a checksum":     {template: `a: {{ toJson .Values.x | sha256sum }}`, field: "a"},
		"a helper without an end":  {template: `a: {{ include "endless" .Values.x }}`, values: "x: {next: 1, other: 1}", field: "a", want: "x.name@1"},

		"an item by its name":        {template: variables, field: "env[name=B].value", want: "b@3"},
		"a list as far as its field": {template: "env:\n{{- toYaml .Values.x | nindent 0 }}\nb: 1", field: "env[name=A]", want: "x@1"},
		"fields beside a value":      {template: "a:\n  b: {{ .Release.Name }}\n  {{- toYaml .Values.x | nindent 2 }}", field: "a.c", want: "x@1"},
		"a range that makes items":   {template: "env:\n{{- range $k, $v := .Values.x }}\n- name: {{ $k }}{{ end }}", field: "env[name=A]", want: "*x@2 *x@1 ?x@2"},
		"a range that makes entries": {template: "a:\n{{- range $k, $v := .Values.x }}\n{{ $k | nindent 2 }}: {{ $v }}{{ end }}", field: "a.b", want: "*x@2 *x@1 ?x@1"},
		"a range that makes objects": {template: "{{ range .Values.x }}\n---\na: {{ .n }}{{ end }}", values: "x: {p: {}, q: {}}", field: "a", want: "x.p.n@1 x.q.n@1 *x@1 ?x@1"},
		"a range inside an item":     {template: "l:\n- a:\n  {{- range .Values.x }}\n    {{ . }}{{ end }}\n  b: 1", field: "l[0].b"},
		"another document":           {template: "kind: Other\na: {{ .Values.x }}\n---\nkind: Own\na: {{ .Values.y }}", field: "a", want: "y@1"},
	} {
		t.Run(name, func(t *testing.T) {
			template := walk(t, "web/templates/a.yaml", tc.template, cmp.Or(tc.values, "{}"))
			field := template.Field(map[string]any{"kind": "Own"}, fixture.Must(itempath.Parse(tc.field)))
			if got := describe(field); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestKeysOfASubchart(t *testing.T) {
	const text = "a: {{ .Values.x }}{{ .Values.global.shared }}{{ .Values.global.own }}"
	template := walk(t, "web/charts/cache/templates/a.yaml", text, "cache: {global: {own: a}}")
	got := describe(template.Field(nil, fixture.Must(itempath.Parse("a"))))
	if want := "cache.x@1 global.shared@1 cache.global.own@1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPlace(t *testing.T) {
	const text = `spec:
  fixed: "1" # A comment.
  computed: {{ add .Values.a 1 }}
  {{- if .Values.on }}
  switched: 1
  {{- end }}
  args:
    - --first
    - --second={{ .Values.b }}
    - --third
`
	object := fixture.Tree(t, "spec: {fixed: '1', computed: 2, switched: 1, args: [--first, --second=b, --third]}")
	for _, newline := range []string{"\n", "\r\n"} {
		template := walk(t, "web/templates/a.yaml", strings.ReplaceAll(text, "\n", newline), "{}")
		for field, want := range map[string]string{
			"spec.fixed":    "2 constant",
			"spec.computed": "3 a",
			"spec.switched": "5 on",
			"spec.missing":  "1",
			"spec.args[1]":  "9 b",
			"spec.args[2]":  "10 constant",
			"spec.args[3]":  "7 b",
		} {
			place := template.Field(object, fixture.Must(itempath.Parse(field))).Place
			got := strings.TrimPrefix(place.String(), "web/templates/a.yaml:")
			for _, key := range place.Keys {
				got += " " + itempath.String(key)
			}
			if place.IsConstant {
				got += " constant"
			}
			if got != want {
				t.Errorf("%s: got %q, want %q", field, got, want)
			}
		}
	}
}
