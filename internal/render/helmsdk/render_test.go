package helmsdk

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/Masterminds/sprig/v3"
	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

var libraries = map[string]library{"v3": helm3{}, "v4": helm4{}}

func part(name, kind string, templates map[string]string, subcharts ...*chart.Chart) *chart.Chart {
	c := &chart.Chart{
		Metadata: &chart.Metadata{APIVersion: "v2", Name: name, Version: "1.0.0", Type: kind},
		Files:    []*chart.File{{Name: "files/a.txt", Data: []byte("one\n{{ .Release.Name }}\n")}},
	}
	for _, file := range slices.Sorted(maps.Keys(templates)) {
		c.Templates = append(c.Templates, &chart.File{Name: "templates/" + file, Data: []byte(templates[file])})
	}
	c.SetDependencies(subcharts...)
	return c
}

// withTemplate returns a chart with a subchart and a library. Two of its files have the text, so the second sees what the
// first has changed.
func withTemplate(text string) *chart.Chart {
	return part("web", "", map[string]string{"a.yaml": text, "b/c.yaml": text, "_d.tpl": `{{ define "name" }}web{{ end }}{{ define "empty" }}{{ end }}`},
		part("sub", "", map[string]string{"a.yaml": `{{ include "name" . }} {{ .Values.x }} {{ .Template }}`, "_d.tpl": `{{ define "name" }}sub{{ end }}`}),
		part("lib", "library", map[string]string{"a.yaml": "{{ fail }}", "_d.tpl": `{{ define "empty" }}lib{{ end }}{{ define "dot" }}{{ . }}{{ end }}`}))
}

func someValues() map[string]any {
	return map[string]any{
		"text": "a: [1, {b: c}]", "number": 1e7, "null": nil, "list": []any{"x", 1.5, nil}, "tpl": `{{ include "name" . }}{{ .Values.none }}`,
		"map": map[string]any{"a": map[string]any{"b": true}, "YAML": "key"}, "sub": map[string]any{"x": "y"},
	}
}

// bothWays fails unless Render and Helm's own engine have the same output, or both fail. It reports whether they render.
func bothWays(t rapid.TB, l library, text string) bool {
	t.Helper()
	release := Release{Name: "r", Namespace: "ns", KubeVersion: "1.34.0"}
	top, err := l.top(withTemplate(text), someValues(), release)
	if err != nil {
		t.Fatal(err)
	}
	want, wantErr := l.run(withTemplate(text), top)
	got, err := For(l.major()).Render(context.Background(), withTemplate(text), someValues(), release)
	if (err == nil) != (wantErr == nil) {
		t.Fatalf("%s: got error %v, and Helm %v", text, err, wantErr)
	}
	if diff := cmp.Diff(splitAll(want, l.split), got.Documents); diff != "" {
		t.Fatalf("%s: (-Helm +Render)\n%s", text, diff)
	}
	if err != nil && l.major() == helmversion.V3 && strings.Contains(wantErr.Error(), " error at (") && err.Error() != wantErr.Error() {
		t.Fatalf("%s: got error %v, and Helm %v", text, err, wantErr)
	}
	return err == nil
}

func TestRenderIsHelms(t *testing.T) {
	for text, renders := range map[string]bool{
		`{{ toYaml (omit . "Subcharts") }} {{ .Subcharts.sub.Values }} {{ keys .Subcharts.lib | sortAlpha }}`:                    true,
		`{{ typeOf . }} {{ typeOf .Values }} {{ typeOf .Template }} {{ typeOf .Chart }} {{ typeOf .Files }}`:                     true,
		`{{ (.Files.Glob "files/*").AsConfig }} {{ .Files.Lines "files/a.txt" }} {{ .Capabilities.KubeVersion }}`:                true,
		`{{ .Values.none }}|{{ .Values.null }}|{{ nil | print }}`:                                                                false,
		`{{ .Values.none }}|{{ .Values.null }}|{{ .Values.list }}|{{ print nil }}|{{ 1.0 }}|{{ (.Values.none) }}`:                true,
		`{{ include "empty" . }} {{ template "name" }} {{ block "b" 1 }}{{ . }}{{ end }} {{ include "dot" nil }}`:                true,
		`{{ include (print .Template.BasePath "/_d.tpl") . }} {{ include "dot" .Values.none | len }}`:                            true,
		`{{ tpl .Values.tpl . | len }} {{ tpl (.Files.Get "files/a.txt") . }} {{ tpl "a<no value>" . | len }}`:                   true,
		`[{{ tpl "" . }}] [{{ tpl " " . }}] [{{ tpl "{{/* */}}" . }}] {{ tpl "{{ tpl \" \" . }}x" . }}`:                          true,
		`{{ tpl "{{ define \"name\" }}tpl{{ end }}{{ include \"name\" . }}" . }} {{ include "name" . }}`:                         true,
		`{{ tpl "{{ define \"name\" }}{{ end }}{{ template \"name\" }}" . }}`:                                                    true,
		`{{ .Values.seen }}{{ $_ := set .Values "seen" .Template.Name }}`:                                                        true,
		`{{ $_ := set $ "root" $ }}{{ (merge (dict "a" $) (omit $ "x")).root.root.Release.Name }}`:                               true,
		`{{ $_ := set $ "root" $ }}{{ range list $ }}{{ if ne . nil }}{{ (default . .root).Release.Name }}{{ end }}{{ end }}`:    true,
		`{{ range $i := 5 }}{{ if eq $i 1 }}{{ continue }}{{ else if eq $i 3 }}{{ break }}{{ end }}{{ $i }}{{ else }}-{{ end }}`: true,
		`{{ .Values.YAML }} {{ $.Values.map.YAML }} {{ (.Values).map.YAML }} {{ with .Values }}{{ .YAML }}{{ end }}`:             true,
		`{{ eq .Values.none .Values.null }} {{ eq .Values.text .Values.tpl "x" }} {{ ne .Values.map .Values.none }}`:             true,
		`{{ define "down" }}{{ if . }}{{ include "down" (sub . 1) }}.{{ end }}{{ end }}{{ include "down" 900 }}`:                 true,
		`{{ lookup "v1" "Secret" "a" "b" }} [{{ getHostByName "localhost" }}] {{ printf "%5d|%-*s|%[1]d" 1 3 "a" }}`:             true,
		`{{ .Values.text | eq .Values.tpl }} {{ "files/a.txt" | .Files.Get | len }} {{ .Files.AsSecrets }} {{ .Values.Get }}`:    true,
		`{{ required "it is needed" "" }}`:         false,
		`{{ tpl "{{ fail \"inside: tpl\" }}" . }}`: false,
		`{{ include "none" . }}`:                   false,
		`{{ tpl "{{ if }}" . }}`:                   false,
		`{{ env "HOME" }}`:                         false,
		`{{ .Values.none.key }}`:                   false,
		`{{ upper .Values.number }}`:               false,
		"\n{{ end }}":                              false,
	} {
		for name, l := range libraries {
			if got := bothWays(t, l, text); got != renders {
				t.Errorf("%s: %s renders: %v", name, text, got)
			}
		}
	}
}

// functionsOf returns the functions of sprig, and each string in the files that add Helm's. So it also has the functions
// that an upgrade of Helm adds.
func functionsOf(t *testing.T, version string) []string {
	t.Helper()
	folder, err := exec.CommandContext(t.Context(), "go", "list", "-f", "{{ .Dir }}", "helm.sh/helm/"+version+"/pkg/engine").Output()
	if err != nil {
		t.Fatal(err)
	}
	names := slices.Collect(maps.Keys(sprig.TxtFuncMap()))
	for _, name := range []string{"funcs.go", "engine.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(strings.TrimSpace(string(folder)), name), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if literal, ok := node.(*ast.BasicLit); ok {
				if text, _ := strconv.Unquote(literal.Value); token.IsIdentifier(text) {
					names = append(names, text)
				}
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(append(names, "print", "printf", "println", "html", "js", "urlquery", "eq", "ne"))
}

func TestFunctionsAreHelms(t *testing.T) {
	operands := []string{
		".Values.text", ".Values.map", ".Values.list", ".Values.none", ".Values.number", ".Chart", "nil", "2", "-1", "1i", `""`, `"a"`,
		`"[1, 2]"`, `"{\"a\": 1}"`, `"a = 1"`, `"%3v"`,
	}
	// These functions are slow, or depend on chance, the clock or the order of a map.
	unsteady := strings.Fields(`derivePassword genPrivateKey genCA genCAWithKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert
		genSignedCertWithKey bcrypt htpasswd encryptAES randAlpha randAlphaNum randAscii randNumeric randBytes randInt shuffle uuidv4
		now ago durationRound date dateInZone date_in_zone htmlDate htmlDateInZone keys values`)
	for version, l := range libraries {
		t.Run(version, func(t *testing.T) {
			var steady []string
			for _, name := range functionsOf(t, version) {
				known := bothWays(t, l, "{{ if false }}{{ "+name+" }}{{ end }}")
				if !known || slices.Contains(unsteady, name) {
					continue
				}
				steady = append(steady, name)
				if strings.Contains(name, "Yaml") || strings.Contains(name, "Json") || strings.Contains(name, "Toml") {
					for _, operand := range operands {
						bothWays(t, l, fmt.Sprintf("{{ %s %s | printf \"%%#v\" }}", name, operand))
					}
				}
			}
			rapid.Check(t, func(t *rapid.T) {
				name := rapid.SampledFrom(steady).Draw(t, "function")
				args := rapid.SliceOfN(rapid.SampledFrom(operands), 3, 3).Draw(t, "arguments")
				for n := range len(args) + 1 {
					bothWays(t, l, fmt.Sprintf("{{ %s %s }}", name, strings.Join(args[:n], " ")))
				}
			})
		})
	}
}

func TestDurationsAreHelms(t *testing.T) {
	calls := []string{"mustToDuration %s", `durationRoundTo %s "1m"`, `durationRoundTo "100m" %s`, "durationTruncateTo %s 7", "durationTruncateTo 100 %s"}
	for _, unit := range []string{"Nanoseconds", "Microseconds", "Milliseconds", "Seconds", "Minutes", "Hours", "Days", "Weeks"} {
		calls = append(calls, "duration"+unit+" %s")
	}
	for _, operand := range []string{
		`" 1h30m31s "`, `"-1.5"`, `"1e3"`, `"NaN"`, `"-Inf"`, `"1d"`, `""`, "90", "-9223372035", "9223372037", "0.0000015", "1e10", "true", "nil",
		".Values.number", ".Values.list", `(mustToDuration "2s")`, `(semver "7.0.0").Major`,
	} {
		for _, call := range calls {
			text := "{{ " + fmt.Sprintf(call, operand) + ` | printf "%T %[1]v" }}`
			if !bothWays(t, helm4{}, text) && !strings.HasPrefix(call, "must") {
				t.Errorf("%s does not render", text)
			}
		}
	}
}
