package linesearch_test

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	web = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  template:
    spec:
      containers:
      - name: main
        image: "shop:1" # Pinned.
        args: [a, b]
        env:
        - name: A
          value: a
        resources:
          limits:
            cpu: 2
            memory: 1Gi
`
	patch = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: main
        resources:
          limits:
            memory: 1Gi
`
	base, overlay, patchFile = "base/web.yaml", "prod/kustomization.yaml", "prod/patch.yaml"

	container     = "spec.template.spec.containers[name=main]."
	image, memory = container + "image", container + "resources.limits.memory"
	withPatch     = "patches:\n- path: patch.yaml\n"
)

type files = map[string]string

// appOf returns the overlay prod with further lines in its kustomization, and its object web of a kind.
func appOf(t *testing.T, lines string, more files, kind, lineEnd string) (linesearch.App, manifest.Object) {
	t.Helper()
	all := files{
		base: web + "---\n" + strings.Replace(web, "name: web", "name: api", 1), "base/kustomization.yaml": "resources: [web.yaml]\n",
		overlay: "resources:\n- ../base\n" + lines,
	}
	if strings.Contains(lines, withPatch) {
		all[patchFile] = patch
	}
	maps.Copy(all, more)
	a := linesearch.App{Files: linesearch.Texts{}, Kustomization: overlay}
	for name, text := range all {
		a.Files[name] = []byte(strings.ReplaceAll(text, "\n", lineEnd))
	}
	a.Exists = func(file string) bool { return all[file] != "" }
	a.Render = func(_ context.Context, edited linesearch.Texts) (texts []manifest.Text, _ error) {
		disk := filesys.MakeFsInMemory()
		for _, layer := range []linesearch.Texts{a.Files, edited} {
			for name, text := range layer {
				fixture.Check(t, disk.WriteFile("/"+name, text))
			}
		}
		built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(disk, "/prod")
		if err != nil {
			return nil, err
		}
		for _, object := range built.Resources() {
			texts = append(texts, manifest.Text{Content: object.MustYaml()})
		}
		return texts, nil
	}
	a.Objects = fixture.Must(a.Render(t.Context(), nil))
	objects := fixture.Must(manifest.Objects(a.Objects))
	return a, objects[slices.IndexFunc(objects, func(o manifest.Object) bool { return o.ID.Kind == kind && strings.Contains(o.ID.Name, "web") })]
}

// wantWith returns an object with a field that is given as YAML. The value "-" removes the field, and "+ITEM" appends to it.
func wantWith(o manifest.Object, field, value string) keysearch.Want {
	edit := valuesedit.ItemEdit{Operation: valuesedit.Delete, Path: fixture.Must(itempath.Parse(field)), Value: treediff.Absent{}}
	if value != "-" {
		item, isItem := strings.CutPrefix(value, "+")
		edit.Value = fixture.Must(values.DecodeObject("", []byte("a: "+item)))["a"]
		edit.Operation = map[bool]valuesedit.Operation{false: valuesedit.Set, true: valuesedit.Append}[isItem]
	}
	return keysearch.Want{ID: o.ID, Before: o.Tree, After: fixture.Must(edit.Apply(o.Tree))}
}

func TestFind(t *testing.T) {
	old, next := "sha256:"+strings.Repeat("1", 64), "sha256:"+strings.Repeat("2", 64)
	const (
		entry     = "images:\n- name: shop\n"
		operation = "- op: replace\n  path: /spec/replicas\n  value: 3\n"
		target    = "patches:\n- target: {kind: Deployment, name: web}\n"
		twoNames  = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      containers:\n"
		memoryKey = "            memory: 1Gi\n"
	)
	// replaced holds a text of each file that changes, and what takes its place.
	type replaced = map[string][2]string
	for name, tc := range map[string]struct {
		lines        string
		files        files
		base         linesearch.Access
		field, value string
		want         replaced
		// said has the other objects that change, or the miss.
		said string
	}{
		"a manifest with two workloads": {lines: "namePrefix: p-\n", field: image, value: "shop:2", want: replaced{base: {"shop:1", "shop:2"}}},
		"an amount stays a number":      {field: container + "resources.limits.cpu", value: `"4"`, want: replaced{base: {"cpu: 2", "cpu: 4"}}},
		"an argument":                   {field: container + "args[1]", value: "c", want: replaced{base: {"a, b", "a, c"}}},
		"a patch with the same value":   {lines: withPatch, field: memory, value: "2048Mi", want: replaced{patchFile: {"1Gi", "2048Mi"}}},
		"a JSON patch": {
			lines: target + "  path: patch.yaml\n", files: files{patchFile: operation}, field: "spec.replicas", value: "5", want: replaced{patchFile: {"3", "5"}},
		},
		"one in JSON": {
			lines: target + "  path: p.json\n", files: files{"prod/p.json": "[\n  {\"op\": \"add\", \"path\": \"/spec/replicas\", \"value\": 3}\n]\n"},
			field: "spec.replicas", value: "5", want: replaced{"prod/p.json": {"3", "5"}},
		},
		"an inline one": {
			lines: target + "  patch: |-\n    " + strings.Replace(operation, "\n", "\n    ", 2), field: "spec.replicas", value: "5", want: replaced{overlay: {"3", "5"}},
		},
		"replicas":      {lines: "replicas:\n- {name: web, count: 3}\n", field: "spec.replicas", value: "5", want: replaced{overlay: {"3", "5"}}},
		"a tag as 1.10": {lines: entry + "  newTag: v1\n", field: image, value: "shop:1.10", want: replaced{overlay: {"v1", `"1.10"`}}, said: "api"},
		"TAG@DIGEST":    {lines: entry + "  newTag: v1@" + old + "\n", field: image, value: "shop:v2@" + next, want: replaced{overlay: {"v1@" + old, "v2@" + next}}, said: "api"},
		"a stale digest": {
			lines: entry + "  newTag: v1\n  digest: " + old + "\n", field: image, value: "shop:v2", want: replaced{overlay: {"v1\n  digest: " + old, "v2"}}, said: "api",
		},
		"a new name there": {lines: entry + "  newTag: v1\n", field: image, value: "a.test/shop:v1", want: replaced{overlay: {"v1\n", "v1\n  newName: a.test/shop\n"}}, said: "api"},
		"also if the manifest has that tag": {
			lines: entry + "  newTag: '1'\n", field: image, value: "a.test/shop:1", want: replaced{overlay: {"'1'\n", "'1'\n  newName: a.test/shop\n"}}, said: "api",
		},
		"containers change places without the tag of an entry": {
			lines: entry + "  newTag: v1\n", files: files{base: twoNames + "      - {name: a, image: shop}\n      - {name: b, image: db}\n"},
			field: "spec.template.spec.containers", value: "[{name: b, image: db}, {name: a, image: 'shop:v1'}]",
			want: replaced{base: {"{name: a, image: shop}\n      - {name: b, image: db}", "{name: b, image: db}\n      - {name: a, image: shop}"}},
		},
		"a tag below a rename": {lines: entry + "  newName: other\n", field: image, value: "other:2", want: replaced{base: {"shop:1", "shop:2"}}},
		"a shared image": {
			base: linesearch.Shared, field: image, value: "shop:v2", want: replaced{overlay: {"base\n", "base\n" + entry + "  newTag: v2\n"}}, said: "api",
		},
		"a shared tag below a rename": {
			base: linesearch.Shared, lines: entry + "  newName: other\n", field: image, value: "other:v2", want: replaced{overlay: {"other\n", "other\n  newTag: v2\n"}}, said: "api",
		},
		"shared replicas": {
			base: linesearch.Shared, lines: "nameSuffix: -p\n", field: "spec.replicas", value: "5", want: replaced{overlay: {"-p\n", "-p\nreplicas:\n- name: web\n  count: 5\n"}},
		},
		"a closed image": {base: linesearch.Closed, field: image, value: "shop:2", said: base + ":11"},
		"a joint tag":    {base: linesearch.Joint, field: image, value: "shop:2", want: replaced{base: {"shop:1", "shop:2"}}},
		"a joint name": {
			base: linesearch.Joint, field: image, value: "other:1", want: replaced{overlay: {"base\n", "base\n" + entry + "  newName: other\n"}}, said: "api",
		},
		"a new variable": {
			lines: withPatch, field: container + "env", value: "+{name: B, value: b}", want: replaced{base: {"value: a\n", "value: a\n        - name: B\n          value: b\n"}},
		},
		"a new field beside a shared base": {
			base: linesearch.Shared, lines: withPatch, field: container + "tty", value: "true", want: replaced{patchFile: {memoryKey, memoryKey + "        tty: true\n"}},
		},
		"the last variable goes": {field: container + "env[name=A]", value: "-", want: replaced{base: {"        env:\n        - name: A\n          value: a\n", ""}}},
		"a limit goes from both files": {
			lines: withPatch, field: memory, value: "-", want: replaced{base: {memoryKey, ""}, patchFile: {"        resources:\n          limits:\n" + memoryKey, ""}},
		},
		"a literal": {lines: "configMapGenerator:\n- name: web\n  literals: [A=on, B=on]\n", field: "data.B", value: "x", want: replaced{overlay: {"B=on", "B=x"}}},
		"a file of variables": {
			lines: "configMapGenerator:\n- name: web\n  envs: [a.env]\n", files: files{"prod/a.env": "A=on\nB=on\n"}, field: "data.B", value: "x", want: replaced{"prod/a.env": {"B=on", "B=x"}},
		},
		"a quoted literal": {lines: "configMapGenerator:\n- name: web\n  literals:\n  - B=\"a b\"\n", field: "data.B", value: "x", want: replaced{overlay: {"a b", "x"}}},
		"a literal goes":   {lines: "configMapGenerator:\n- name: web\n  literals: [A=on, B=on]\n", field: "data.B", value: "-", want: replaced{overlay: {", B=on", ""}}},
		"a new literal":    {lines: "configMapGenerator:\n- name: web\n  literals:\n  - A=on\n", field: "data.B", value: "x", want: replaced{overlay: {"A=on\n", "A=on\n  - B=x\n"}}},
		"a list beside the dash goes": {
			files: files{base: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      containers:\n      - args: [a]\n        name: main\n"},
			field: container + "args", value: "-", want: replaced{base: {"args: [a]\n        ", ""}},
		},
		"a renamed container": {field: container + "name", value: "shop", want: replaced{base: {"name: main", "name: shop"}}},
		"a new first item": {
			field: container + "env", value: "[{name: B}, {name: A, value: a}]", want: replaced{base: {"- name: A", "- name: B\n        - name: A"}},
		},
		"an item before a patched index": {
			lines: target + "  path: patch.yaml\n", files: files{patchFile: "- {op: add, path: /spec/template/spec/containers/0/env/0/value, value: x}\n"},
			field: container + "env", value: "[{name: B}, {name: A, value: x}]", said: "other fields would change too",
		},
		"a new field in JSON": {
			files: files{base: `{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {}}`},
			field: "spec.paused", value: "true", said: base + " defines it in JSON",
		},
		"too many places": {files: files{"a/unused.yaml": strings.Repeat(web+"---\n", linesearch.MaxRenders)}, field: memory, value: "2Gi", said: linesearch.ErrStopped.Error()},
	} {
		for _, end := range []string{"\n", "\r\n"} {
			t.Run(name, func(t *testing.T) {
				a, o := appOf(t, tc.lines, tc.files, map[bool]string{false: "Deployment", true: "ConfigMap"}[tc.field == "data.B"], end)
				a.Access = func(file string) linesearch.Access {
					return map[string]linesearch.Access{"base": tc.base}[path.Dir(file)]
				}
				result := fixture.Must(a.Find(t.Context(), []keysearch.Want{wantWith(o, tc.field, tc.value)}, false))
				got, want := files{}, files{}
				for file, text := range result.Edited {
					got[file] = string(text)
				}
				for file, pair := range tc.want {
					want[file] = strings.Replace(string(a.Files[file]), strings.ReplaceAll(pair[0], "\n", end), strings.ReplaceAll(pair[1], "\n", end), 1)
				}
				fixture.Same(t, "the edited files", got, want)
				fixture.Same(t, "the rest of the result", summary(result), tc.said)
			})
		}
	}
}

func summary(result linesearch.Result) (text string) {
	for _, id := range result.Others {
		text += id.Name
	}
	for _, miss := range result.Misses {
		if miss.Blocked == nil {
			cause, _, _ := strings.Cut(fmt.Sprint(miss.Err), ",")
			return cause
		}
		text += linesOf(*miss.Blocked)
	}
	return text
}

func linesOf(places ...linesearch.Place) string {
	var lines []string
	for _, p := range places {
		lines = append(lines, fmt.Sprint(p.File, ":", p.Line))
	}
	return strings.Join(lines, " ")
}

func TestTrace(t *testing.T) {
	inline := "patches:\n- patch: |\n    " + strings.ReplaceAll(patch, "\n", "\n    ")
	for name, tc := range map[string]struct{ lines, field, want, hides string }{
		"a manifest":      {"", memory, base + ":19", ""},
		"a patch":         {withPatch, memory, patchFile + ":11", base + ":19"},
		"an inline patch": {inline, memory, overlay + ":15", base + ":19"},
		"a whole image":   {"", image, base + ":11", ""},
		"its two parts":   {"images:\n- name: shop\n  newTag: v2\n", image, overlay + ":5 " + base + ":11", ""},
		"an annotation":   {"commonAnnotations: {team: a}\n", "metadata.annotations.team", overlay + ":3", ""},
	} {
		a, o := appOf(t, tc.lines, nil, "Deployment", "\n")
		got := a.Trace(t.Context(), o.ID, fixture.Must(itempath.Parse(tc.field)))
		var hidden []linesearch.Place
		for _, h := range got.Hides {
			hidden = append(hidden, h.Place)
		}
		fixture.Same(t, name, []string{linesOf(got.Places...), linesOf(hidden...)}, []string{tc.want, tc.hides})
	}
}

func TestTooManyFieldsAreRefused(t *testing.T) {
	var wants []keysearch.Want
	for range linesearch.MaxFields + 1 {
		wants = append(wants, keysearch.Want{Before: map[string]any{"a": "old"}, After: map[string]any{"a": "new"}})
	}
	err := linesearch.CheckSize(wants)
	if err == nil || !strings.Contains(err.Error(), "301 of its fields, and the limit is 300") {
		t.Errorf("the error is %v", err)
	}
}

func TestTraceTriesTheValueOfAJSONPatchFirst(t *testing.T) {
	const lines = `patches:
- target: {name: web}
  patch: |-
    - op: replace
      path: /spec/template/spec/containers/0/resources
      value: {limits: {memory: 256Mi}}
`
	database := strings.NewReplacer("Deployment", "StatefulSet", "web", "database", "main", "store", "1Gi", "256Mi").Replace(web)
	a, o := appOf(t, lines, files{base: web + "---\n" + database}, "Deployment", "\n")
	render, renders := a.Render, 0
	a.Render = func(ctx context.Context, edited linesearch.Texts) ([]manifest.Text, error) {
		renders++
		return render(ctx, edited)
	}
	places := a.Trace(t.Context(), o.ID, fixture.Must(itempath.Parse(memory))).Places
	if len(places) != 1 || places[0].File != overlay || renders != 1 {
		t.Errorf("got %v after %d renders, want a line of %s after one", places, renders, overlay)
	}
}
