package marker_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: web}\nstringData:\n  "

// release loads a chart with one template and further files. It counts the renders after the first.
func release(t *testing.T, template, supplied string, files map[string]string) (marker.Release, *int) {
	t.Helper()
	folder := fstest.MapFS{
		"Chart.yaml":       {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
		"templates/a.yaml": {Data: []byte(template)},
	}
	for name, text := range files {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "web"), folder); err != nil {
		t.Fatal(err)
	}
	loaded, err := chart.NewFolder(dir).Load("web")
	if err != nil {
		t.Fatal(err)
	}
	doc, err := values.Parse("values", []byte(supplied))
	if err != nil {
		t.Fatal(err)
	}
	renders := -1
	r := marker.Release{Supplied: doc.Values}
	r.Render = func(ctx context.Context, supplied map[string]any) ([]manifest.Text, error) {
		renders++
		documents, err := loaded.Render(ctx, chart.Rendering{Release: "web", KubeVersion: "1.34.0", Values: supplied})
		texts, _ := helmtemplate.Applied(documents, "")
		return texts, err
	}
	if r.Effective, err = loaded.Effective(doc.Values); err != nil {
		t.Fatal(err)
	}
	if r.Rendered, err = r.Render(t.Context(), doc.Values); err != nil {
		t.Fatal(err)
	}
	return r, &renders
}

func paths(found []marker.Value) []string {
	var out []string
	for _, v := range found {
		out = append(out, v.Path.String())
	}
	slices.Sort(out)
	return out
}

func TestSecrets(t *testing.T) {
	for name, c := range map[string]struct {
		template, values string
		files            map[string]string
		want             []string
	}{
		"a hash does not show the marker, but changes with it": {
			template: secret + "a: {{ .Values.a | sha256sum }}", values: "{a: walnut, b: ferry}", want: []string{"a"}},
		"a template may take only a part of a value": {
			template: secret + "a: {{ .Values.a | trunc 3 }}{{ (urlParse .Values.b).host }}", values: "{a: walnut, b: 'http://ferry/x'}", want: []string{"a", "b"}},
		"a parsed text gives nothing for any marker": {
			template: secret + "a: x{{ (fromYaml .Values.a).login }}", values: "{a: 'login: walnut'}", want: []string{"a"}},
		"a number can be a password, and a small one counts something": {
			template: secret + "a: x{{ .Values.pin }}{{ .Values.big }}{{ range until (int .Values.replicas) }}h{{ end }}",
			values:   "{pin: 4821, big: 123456789012345678901, replicas: 3, port: 8080}", want: []string{"big", "pin"}},
		"a value without letters has markers too": {
			template: secret + "a: {{ .Values.a | b64enc }}", values: "{a: '!?', b: '?!'}", want: []string{"a"}},
		"names, labels and the keys of entries are public": {
			template: "apiVersion: v1\nkind: Secret\nmetadata: {name: {{ .Values.name }}, labels: {v: {{ .Values.tag }}}}\nstringData: { {{ .Values.key }}: x}",
			values:   "{name: shop, tag: v1.2.3, key: login}"},
		"a condition only compares": {
			template: secret + `a: x{{ if eq .Values.mode "cluster" }}y{{ end }}{{ if semverCompare ">=1.3" .Values.tag }}z{{ end }}{{ if .Values.tls }}s{{ end }}`,
			values:   "{mode: cluster, tag: v1.2.3, tls: true}"},
		"a marker that turns the Secret off hides no other value": {
			template: "{{ if eq .Values.mode \"basic\" }}\n" + secret + "a: {{ .Values.z | b32enc }}\n{{ end }}", values: "{mode: basic, z: walnut}", want: []string{"z"}},
		"a value whose markers all fail is not cleared": {
			template: secret + `a: x{{ if ne .Values.a "walnut" }}{{ fail "no" }}{{ end }}`, values: "{a: walnut, b: ferry}", want: []string{"a"}},
		"nor is one whose markers break the schema": {
			template: secret + "a: {{ .Values.a | sha1sum }}", values: "{a: walnut, b: ferry}", want: []string{"a"},
			files: map[string]string{"values.schema.json": `{"properties": {"a": {"enum": ["walnut"]}}}`}},
		"an empty text is the last marker": {
			template: secret + `a: x{{ if not (has .Values.a (list "" "small")) }}{{ fail "no" }}{{ end }}`, values: "{a: small}"},
		"a generated key is a secret if it is written, and a word names a setting": {
			template: secret + "a: {{ toYaml .Values.users | sha1sum }}\n  b: x{{ .Values.hosts.k3j4h5g6f7.tls }}",
			values:   "{users: {q8w7e6r5t4: true, limit: true}, hosts: {k3j4h5g6f7: {tls: true}}}", want: []string{"users.q8w7e6r5t4"}},
		"a copied list hides neither a hashed twin, nor one that is cut": {
			template: secret + "a: {{ toYaml .Values.list | quote }}\n  b: {{ .Values.b | sha1sum }}{{ .Values.c | trunc 5 }}",
			values:   "{list: [ferry, heron], b: ferry, c: heron, d: ferry}", want: []string{"b", "c", "list[0]", "list[1]"}},
		"a copied list whose items the chart checks": {
			template: secret + `a: {{ range .Values.list }}{{ if gt (len .) 5 }}{{ fail "no" }}{{ end }}{{ . }}{{ end }}`,
			values:   "{list: [ferry, heron], b: ferry}", want: []string{"list[0]", "list[1]"}},
		"an item of a default list": {
			template: secret + "a: {{ (index .Values.list 1).x | sha1sum }}", want: []string{"list[1].x"},
			files: map[string]string{"values.yaml": "list: [{x: ferry}, {x: walnut, z: other}]"}},
		"a subchart's default, and a global": {
			values: "global: {g: walnut, h: ferry}", want: []string{"db.a", "global.g"},
			files: map[string]string{
				"charts/db/Chart.yaml":       "{apiVersion: v2, name: db, version: 1.0.0}",
				"charts/db/values.yaml":      "{a: lantern, b: meadow}",
				"charts/db/templates/a.yaml": secret + "a: {{ print .Values.a .Values.global.g | sha1sum }}"}},
		"a hook, and a Secret template in another object": {
			template: "apiVersion: v1\nkind: Secret\nmetadata: {name: h, annotations: {helm.sh/hook: pre-install}}\ndata: {a: {{ .Values.a | b64enc }}}\n---\n" +
				"apiVersion: x/v1\nkind: Policy\nmetadata: {name: p}\nspec: {c: {{ .Values.c }}, generate: {kind: Secret, stringData: {b: {{ .Values.b | upper }}}}}",
			values: "{a: walnut, b: ferry, c: meadow}", want: []string{"a", "b"}},
		"a value that is a template stays one": {
			template: secret + "a: {{ tpl .Values.a . | sha1sum }}\n# {{ tpl .Values.c . }}",
			values:   "{a: '{{ .Values.b }}', b: walnut, c: 'x-{{ .Release.Name }}'}", want: []string{"a", "b"}},
	} {
		t.Run(name, func(t *testing.T) {
			r, _ := release(t, c.template, c.values, c.files)
			if diff := cmp.Diff(c.want, paths(r.Secrets(t.Context(), marker.Values(r.Effective)))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAcceptedContentClearsAValue(t *testing.T) {
	r, _ := release(t, secret+`a: x{{ if not (has .Values.a (list "single" "replicated")) }}{{ fail "no" }}{{ end }}`, "{a: single}", nil)
	candidates := marker.Values(r.Effective)
	candidates[0].Accepted = "replicated"
	if found := r.Secrets(t.Context(), candidates); len(found) > 0 {
		t.Errorf("got %v", paths(found))
	}
}

func TestRenders(t *testing.T) {
	var supplied string
	for i := range 512 {
		supplied += fmt.Sprintf("k%d: word\n", i)
	}
	for name, c := range map[string]struct {
		template      string
		secrets, most int
	}{
		"without a Secret, there is nothing to test": {"apiVersion: v1\nkind: Pod\nmetadata: {name: a}", 0, 0},
		"one render clears all":                      {secret + "a: x", 0, 1},
		"one secret takes two for each halving":      {secret + "a: {{ .Values.k77 | upper }}", 1, 20},
		"a copy is told from its twins at once":      {secret + "a: {{ .Values.k77 }}", 1, 2},
		"one render finds all copies":                {secret + "a: {{ toYaml .Values | quote }}", 512, 1},
		"what is left at the limit is secret":        {secret + "a: {{ toYaml .Values | sha1sum }}", 512, 100},
	} {
		t.Run(name, func(t *testing.T) {
			r, renders := release(t, c.template, supplied, nil)
			found := r.Secrets(t.Context(), marker.Values(r.Effective))
			if len(found) != c.secrets || *renders > c.most {
				t.Errorf("%d secrets in %d renders, want %d in at most %d", len(found), *renders, c.secrets, c.most)
			}
		})
	}
}

func TestFields(t *testing.T) {
	const template = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  args: [{{ .Values.public }}, {{ .Values.a | replace "a" "4" }}]
  host: {{ .Values.public }}
---
apiVersion: v1
kind: Pod
metadata: {name: job-{{ .Values.a }}}
{{ if ne .Values.fixed "only" }}{{ fail "no" }}{{ end }}`
	r, _ := release(t, template, "{a: walnut, fixed: only, public: ferry}", nil)
	want := marker.Fields{
		{Kind: "Pod", Name: "web"}:        {values.Path{}.Key("spec").Key("args").Index(1)},
		{Kind: "Pod", Name: "job-walnut"}: {values.Path{}.Key("metadata").Key("name")},
	}
	if diff := cmp.Diff(want, r.Fields(t.Context(), marker.Values(r.Effective)[:2])); diff != "" {
		t.Error(diff)
	}
}

func TestFieldsSkipsAnItemOfAReplacedList(t *testing.T) {
	const template = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {peers: {{ toJson .Values.peers }}, host: {{ .Values.host }} }}"
	secrets := []marker.Value{{Path: values.Path{}.Key("peers").Index(1), Content: "walnut"}, {Path: values.Path{}.Key("host"), Content: "ferry"}}
	want := marker.Fields{{Kind: "Pod", Name: "web"}: {values.Path{}.Key("spec").Key("host")}}
	for _, peers := range []string{"[local]", "[]", "null", "local", "{a: b}"} {
		r, _ := release(t, template, "{host: ferry, peers: "+peers+"}", nil)
		if diff := cmp.Diff(want, r.Fields(t.Context(), secrets)); diff != "" {
			t.Errorf("%s: %s", peers, diff)
		}
	}
}

func TestCandidates(t *testing.T) {
	const template = secret + "a: {{ .Values.login | default .Values.old | sha1sum }}"
	const before = "{old: walnut, level: info, hidden: lantern, shown: meadow, hashed: heron, size: 512Mi}"
	shown := &marker.Shown{}
	shown.AddValue([]any{"bWVhZG93", "512Mi", fmt.Sprintf("%x", sha256.Sum256([]byte("heron")))})
	shown.AddName("lantern")
	for name, c := range map[string]struct {
		from, to string
		want     []string
	}{
		"a change that leaves the Secrets alone is its own marker": {"level: info", "level: debug", []string{"hashed", "shown"}},
		"one that changes them is tested":                          {"old: walnut", "old: ferry", []string{"hashed", "old", "shown"}},
		"a value that moves changes no Secret, but is in one":      {"old: walnut", "login: walnut", []string{"hashed", "login", "shown"}},
	} {
		t.Run(name, func(t *testing.T) {
			was, _ := release(t, template, before, nil)
			is, _ := release(t, template, strings.Replace(before, c.from, c.to, 1), nil)
			changed := values.Differences(was.Supplied, is.Supplied, 10)
			got := is.Uncleared(was, changed, is.Exposed(changed, shown))
			if diff := cmp.Diff(c.want, paths(got)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestChangesTouchWhatIsAtAboveOrBelow(t *testing.T) {
	changes := marker.ChangesAt([]values.Path{values.Path{}.Key("a").Key("b"), values.Path{}.Key("list").Index(1)})
	for text, want := range map[string]bool{"a": true, "a.b": true, "a.b.c": true, "a.c": false, "b": false, "list[1].x": true, "list[0]": false} {
		path, _ := values.ParsePath(text)
		if got := changes.Touch(marker.Value{Path: path}); got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
}

func TestALargeReportIsSearchedLikeASmallOne(t *testing.T) {
	for _, n := range []int{10, 10_000} {
		var shown marker.Shown
		for i := range n {
			shown.AddValue(fmt.Sprint("the line number-", i))
		}
		if !shown.Has(marker.Value{Content: "Number-7"}) || shown.Has(marker.Value{Content: "number-x"}) {
			t.Errorf("the search in %d lines is wrong", n)
		}
	}
}
