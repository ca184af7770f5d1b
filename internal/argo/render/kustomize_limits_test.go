package render_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// numbered repeats a text, with its number in place of each #.
func numbered(count int, text string) string {
	var all strings.Builder
	for i := range count {
		all.WriteString(strings.ReplaceAll(text, "#", fmt.Sprint(i)))
	}
	return all.String()
}

// Without its limit, each of these takes gigabytes, overflows Go's stack or never ends.
func TestKustomizeGrowth(t *testing.T) {
	const memory, references = "the objects need more than 256 MiB", "a schema in crds or openapi refers to itself"
	long := strings.Repeat("x", 1<<20)
	object := func(name, spec string) string {
		return "{apiVersion: a/v1, kind: T, metadata: {name: " + name + "}, spec: " + spec + "}\n"
	}
	replace := func(source, paths, options string) string {
		return "replacements: [{source: {name: t, fieldPath: " + source + "}, targets: [{select: {}, fieldPaths: [" + paths + "], options: {" + options + "}}]}]"
	}
	large := object("t", "{v: "+long+", list: ["+numbered(5000, "{v: a},")+"]}")
	many := numbered(300, "---\n"+object("t#", "{}"))
	claims := "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {volumeClaimTemplates: [" + numbered(5000, "{a: b},") + "]}}"
	args := strings.Replace(deployment, "name: c,", "name: c, args: ['"+numbered(5000, "$(V)")+"'],", 1)
	for name, c := range map[string]struct{ fields, objects, other, want string }{
		"copies that double": {
			"patches: [{target: {}, path: other}]", object("t", "{v: a}"), numbered(40, "- {op: copy, from: /spec, path: /spec/c#}\n"), "a JSON patch copies more than 1 MiB",
		},
		"copies in a transformer": {
			"transformers: [other]", object("t", "{v: a}"),
			"{apiVersion: builtin, kind: PatchJson6902Transformer, metadata: {name: p}, target: {name: t}, jsonOp: '[" +
				numbered(40, `{"op": "copy", "from": "/spec", "path": "/spec/c#"},`) + `{"op": "remove", "path": "/spec/v"}]'}`, "a JSON patch copies",
		},
		"a merge patch for many objects": {"patches: [{target: {}, path: other}]", many, object("t", "{v: "+long+"}"), memory},
		"a replacement into itself":      {replace("spec", numbered(40, "spec.c#,"), "create: true"), object("t", "{v: "+long+"}"), "", memory},
		"a replacement for many items":   {replace("spec.v", "spec.list.*.v", "delimiter: /, index: 1"), large, "", memory},
		"labels for many items":          {"commonLabels: {" + numbered(2000, "l#: v,") + "}", claims, "", memory},
		"a long prefix":                  {"namePrefix: " + long, many, "", memory},
		"a long namespace":               {"namespace: " + long, many, "", memory},
		"a long image":                   {"images: [{name: nginx, newTag: " + long[:2000] + "}]", deployment, "", "an entry of images"},
		"a var with many uses": {
			"vars: [{name: V, objref: {apiVersion: a/v1, kind: T, name: t}, fieldref: {fieldPath: spec.v}}]", large + "---\n" + args, "", memory,
		},
		"an alias in its anchor":   {"", object("t", "&a [*a]"), "", memory},
		"such an alias in a patch": {"patches: [{patch: '" + object("t", "&a [*a]") + "'}]", object("t", "{}"), "", memory},
		"aliases of short values":  {"", object("t", "{a: &a ["+numbered(2000, "0,")+"], b: ["+numbered(2000, "*a,")+"]}"), "", memory},
		"a type in itself": {
			"crds: [other]", configMap, "T: {Schema: {properties: {kind: {}, apiVersion: {}, metadata: {}, spec: {$ref: T}}}}", references,
		},
		"a reference to itself": {"openapi: {path: other}", configMap, "definitions: {T: {$ref: '#/definitions/T'}}", references},
	} {
		t.Run(name, func(t *testing.T) {
			a := kustomized("", "resources: [objects]\n"+c.fields, files{"web/objects": c.objects, "web/other": c.other})
			check(t, a, "fails: web/kustomization.yaml: limit exceeded: "+c.want)
		})
	}
	check(t, kustomized("", "transformers: [t]", files{"web/t": object("t", "&a [*a]")}), "fails: web/t: limit exceeded")
}

// Each base is within the limit by itself.
func TestKustomizeGrowthAddsUp(t *testing.T) {
	all := files{
		"base/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: " + strings.Repeat("x", 1<<18) + "}}",
		"base/kustomization.yaml": "{resources: [a.yaml], replacements: [{source: {name: a, fieldPath: data.v}," +
			" targets: [{select: {}, options: {create: true}, fieldPaths: [" + numbered(400, "data.c#,") + "]}]}]}",
	}
	for i := range 3 {
		all[fmt.Sprintf("o%d/kustomization.yaml", i)] = fmt.Sprintf("{resources: [../base], nameSuffix: -%dx}", i)
	}
	check(t, kustomized("", "resources: [../o0, ../o1, ../o2]", all), "fails: web/kustomization.yaml: limit exceeded: the objects need")
}

// Patches and replacements are applied in pieces, which must not change their results.
func TestKustomizeSteps(t *testing.T) {
	const b = "{apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {l: x}}, data: {v: two}}"
	replace := func(source, targets string) string {
		return "replacements: [{source: {name: a" + source + "}, targets: [" + targets + "]}]"
	}
	const fails = "fails: web/kustomization.yaml: kustomize build fails: "
	for fields, want := range map[string]string{
		"patches: [{target: {}, patch: '- {op: copy, from: /metadata/name, path: /data/v}'}]":                                                 "a=a b=b.",
		"patches: [{target: {}, patch: '{kind: ConfigMap, metadata: {name: z}, data: {v: z}}'}]":                                              "a=z b=z.",
		"patches: [{target: {name: gone}, patch: '- {op: remove, path: /data}'}]":                                                             "a=one b=two.",
		replace("", "{select: {labelSelector: l=x}, fieldPaths: [data.v]}"):                                                                   "a=one b=a.",
		replace("", "{select: {}, reject: [{labelSelector: l=x}], fieldPaths: [data.v]}"):                                                     "a=a b=two.",
		replace("", "{select: {}, reject: [{name: a}], fieldPaths: [data.v]}"):                                                                "a=one b=a.",
		replace("", "{select: {name: a}, fieldPaths: [metadata.name, data.v], options: {delimiter: '-', index: 1}}"):                          "a-a=one-a-a b=two.",
		replace(", fieldPath: data.v, options: {delimiter: 'n'}", "{select: {}, fieldPaths: [data.v], options: {delimiter: '-', index: -1}}"): "a=o-one b=o-two.",
		"namePrefix: p-\n" + replace(", fieldPath: data.v", "{select: {name: b}}"):                                                            "one=two p-a=one.",
		"replacements: [{sourceValue: z, targets: [{select: {}, fieldPaths: [data.v]}]}]":                                                     "a=z b=z.",
		replace(", kind: Secret", "{select: {}}"):                                                                                             fails + "nothing selected by",
		replace("", "{select: {}, fieldPaths: [data.gone]}"):                                                                                  fails + `unable to find field "data.gone"`,
	} {
		t.Run("", func(t *testing.T) {
			check(t, kustomized("", "resources: [a.yaml, b.yaml]\n"+fields, files{"web/b.yaml": b}), want)
		})
	}
}

func TestKustomizeDeprecatedFieldsWorkWithoutWarnings(t *testing.T) {
	const fields = `bases: [../base]
resources: [d.yaml]
imageTags: [{name: nginx, newTag: '2'}]
commonLabels: {l: v}
patchesStrategicMerge: ['{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: two}}']
patchesJson6902: [{target: {name: d}, patch: '- {op: add, path: /spec/template/spec/containers/0/args, value: [$(V)]}'}]
vars: [{name: V, objref: {apiVersion: v1, kind: ConfigMap, name: a}, fieldref: {fieldPath: data.v}}]`
	stderr, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = stderr.Close() })
	original := os.Stderr
	os.Stderr = stderr
	got := built(t, kustomized("", fields, nil))
	os.Stderr = original
	if want := "labels: l: v spec: containers: - args: - two image: nginx:2"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if warnings, err := os.ReadFile(stderr.Name()); err != nil || len(warnings) > 0 {
		t.Errorf("got %s, %v", warnings, err)
	}
	check(t, kustomized("", fields+"\nbuildMetadata: [transformerAnnotations]", nil), "unsupported: transformerAnnotations")
}
