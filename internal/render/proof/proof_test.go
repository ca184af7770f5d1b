package proof_test

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
)

// configMap returns a chart whose data.real shows a value and the release, and whose data.other is the given template.
func configMap(t *testing.T, major helmversion.Major, other, file string) *chart.Chart {
	t.Helper()
	dir := t.TempDir()
	err := os.CopyFS(filepath.Join(dir, "web"), fstest.MapFS{
		"Chart.yaml": {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
		"file.txt":   {Data: []byte(file)},
		"templates/a.yaml": {Data: []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n" +
			"  real: {{ .Values.real }}-{{ .Release.Name }}\n  other: 'x" + other + "'\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	c, err := chart.NewFolder(dir).Load("web")
	if err == nil {
		c, err = c.For(major)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func side(c *chart.Chart, release string, values map[string]any) proof.Side {
	return proof.Side{Chart: c, Release: release, KubeVersion: "1.34.0", Values: values}
}

func changed(t *testing.T, before, after proof.Side) (paths, random []string) {
	t.Helper()
	r, err := proof.Comparison{Before: before, After: after, Detector: secret.New()}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range r.Differences {
		paths = append(paths, d.Path)
	}
	return paths, r.Random
}

func TestRandomBesideAChange(t *testing.T) {
	const call = "{{ randAlpha 20 }}"
	for name, c := range map[string]struct {
		template, value, file string
		isRandom              bool
	}{
		"a call":                  {template: call, isRandom: true},
		"a call in parentheses":   {template: `{{ (now).UnixNano }}`, isRandom: true},
		"a call in a definition":  {template: `{{ define "d" }}` + call + `{{ end }}{{ include "d" . }}`, isRandom: true},
		"tpl of a value":          {template: `{{ tpl (index .Values.list 0) . }}`, value: call, isRandom: true},
		"tpl of a file":           {template: `{{ tpl (.Files.Get "file.txt") . }}`, file: call, isRandom: true},
		"tpl of a literal":        {template: `{{ tpl "` + call + `" . }}`, isRandom: true},
		"a key":                   {template: `{{ genPrivateKey "ed25519" | b64enc }}`, isRandom: true},
		"values that are changed": {template: `{{ if .Values.seen }}{{ fail "twice" }}{{ end }}{{ $_ := set .Values "seen" 1 }}` + call, isRandom: true},
		"a call that is skipped":  {template: `{{ if .Values.off }}` + call + `{{ end }}`},
		"sorted keys":             {template: `{{ keys .Values | sortAlpha }}`},
		"names that are no calls": {template: `now {{ .Values.now }}{{ "now" }}{{/* now */}}`},
	} {
		for _, major := range []helmversion.Major{helmversion.V3, helmversion.V4} {
			t.Run(name+"/Helm"+string(major), func(t *testing.T) {
				loaded := configMap(t, major, c.template, c.file)
				paths, random := changed(t,
					side(loaded, "web", map[string]any{"real": "a", "list": []any{c.value}}),
					side(loaded, "web", map[string]any{"real": "b", "list": []any{c.value}}))
				if diff := cmp.Diff([]string{"data.real"}, paths); diff != "" {
					t.Errorf("(-want +got)\n%s", diff)
				}
				if (len(random) > 0) != c.isRandom {
					t.Errorf("the random fields are %q", random)
				}
			})
		}
	}
}

func TestAHashOfOtherValuesDiffers(t *testing.T) {
	loaded := configMap(t, helmversion.V3, `{{ htpasswd "ann" .Values.password }}`, "")
	paths, random := changed(t,
		side(loaded, "web", map[string]any{"real": "a", "password": "one"}),
		side(loaded, "web", map[string]any{"real": "a", "password": "two"}))
	if diff := cmp.Diff([]string{"data.other"}, paths); diff != "" || len(random) > 0 {
		t.Errorf("random are %q; (-want +got)\n%s", random, diff)
	}
}

func TestAnotherReleaseNameIsNotRandom(t *testing.T) {
	loaded, values := configMap(t, helmversion.V3, "{{ uuidv4 }}", ""), map[string]any{"real": "a"}
	paths, _ := changed(t, side(loaded, "old", values), side(loaded, "new", values))
	if diff := cmp.Diff([]string{"data.real"}, paths); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

func TestRunMasksWhatReachesASecret(t *testing.T) {
	const template = "{{ .Values.word | upper }}'\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  a: '{{ .Values.word | sha1sum }}"
	c := configMap(t, helmversion.V3, template, "")
	r, err := proof.Comparison{
		Before:   side(c, "web", map[string]any{"real": "one", "word": "walnut"}),
		After:    side(c, "web", map[string]any{"real": "two", "word": "ferry"}),
		Detector: secret.New(),
	}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, d := range r.Differences {
		got = append(got, d.Path+" "+d.Before+" "+d.After)
	}
	if diff := cmp.Diff([]string{"data.other *** ***", `data.real "one-web" "two-web"`, "data.a *** ***"}, got); diff != "" {
		t.Error(diff)
	}
}
