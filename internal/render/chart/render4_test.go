package chart_test

import (
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// TestRenderIsHelm4 holds that templates see all of a chart as they do when Helm 4 has loaded it itself.
func TestRenderIsHelm4(t *testing.T) {
	const all = "{{ toYaml (omit . \"Files\" \"Subcharts\") }}\nfile: {{ .Files.Get \"f\" }}\nsubs: {{ len .Subcharts }}\n"
	files := withSubcharts()
	files["Chart.yaml"] += "appVersion: a\ndescription: d\nhome: h\nicon: i\nsources: [s]\nkeywords: [k]\ndeprecated: true\n" +
		"annotations: {a: b}\nmaintainers: [{name: m}]\ntype: application\ncondition: c\ntags: t\n"
	files["values.yaml"] += "---\nstore: {enabled: true, port: null}\n"
	files["f"], files["templates/all.yaml"], files["charts/cache/templates/all.yaml"] = "text", all, all
	dir := writeFiles(t, files)
	check := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	theirs, err := loader.LoadDir(dir)
	check(err)
	check(chartutil.ProcessDependencies(theirs, nil))
	options := common.ReleaseOptions{Name: "r", Namespace: "ns", Revision: 1, IsInstall: true}
	top, err := util.ToRenderValues(theirs, nil, options, nil)
	check(err)
	want, err := engine.Render(theirs, top)
	check(err)

	ours, err := open(t, dir).For("4")
	check(err)
	got, err := ours.Render(t.Context(), chart.Rendering{Release: "r", Namespace: "ns", KubeVersion: "1.34.0", SkipCRDs: true})
	if check(err); len(got) != 2 {
		t.Fatalf("got %v", got)
	}
	for _, d := range got {
		text := strings.NewReplacer("v1.20.0", "v1.34.0", `Minor: "20"`, `Minor: "34"`).Replace(want[filepath.ToSlash(d.Source)])
		if d.Text != text {
			t.Errorf("%s is\n%s\nHelm 4 renders\n%s", d.Source, d.Text, text)
		}
	}
}

func TestHelm4ErrorsHaveAPlaceAndNoValue(t *testing.T) {
	for template, want := range map[string]string{
		"{{ .Values.a.b }}":      "at web/templates/t.yaml:1:10, because a value is missing",
		"{{ fail .Values.key }}": "at web/templates/t.yaml:1:3, because the template rejects a value",
		`{{ fail (printf "the key %s is not allowed here.\nSet \"other\" instead" .Values.key) }}`: `with the message "... is not allowed here. Set \"other\" instead"`,
		"{{ semver .Values.key }}":   `at web/templates/t.yaml:1:3, in a call of the function "semver"`,
		"{{ include .Values.key .}}": " at web/templates/t.yaml:1:3;",
		"{{ if }}":                   "at web/templates/t.yaml:1, because of a parse error",
	} {
		dir := writeFiles(t, map[string]string{"Chart.yaml": chartYAML("web", "1.0.0"), "templates/t.yaml": template})
		c, err := open(t, dir).For("4")
		if err == nil {
			_, err = c.Render(t.Context(), chart.Rendering{KubeVersion: "1.34.0", Values: map[string]any{"key": "warm/kettle"}})
		}
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "kettle") {
			t.Errorf("%s: got %v, want %q", template, err, want)
		}
	}
}
