//go:build long

package render_test

import (
	"fmt"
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
	for name, c := range map[string]struct{ fields, objects, other string }{
		"copies that double": {
			"patches: [{target: {}, path: other}]", object("t", "{v: a}"), numbered(40, "- {op: copy, from: /spec, path: /spec/c#}\n"),
		},
		"copies in a transformer": {
			"transformers: [other]", object("t", "{v: a}"),
			"{apiVersion: builtin, kind: PatchJson6902Transformer, metadata: {name: p}, target: {name: t}, jsonOp: '[" +
				numbered(40, `{"op": "copy", "from": "/spec", "path": "/spec/c#"},`) + `{"op": "remove", "path": "/spec/v"}]'}`,
		},
		"a merge patch for many objects": {"patches: [{target: {}, path: other}]", many, object("t", "{v: "+long+"}")},
		"a replacement into itself":      {replace("spec", numbered(40, "spec.c#,"), "create: true"), object("t", "{v: "+long+"}"), ""},
		"a replacement for many items":   {replace("spec.v", "spec.list.*.v", "delimiter: /, index: 1"), large, ""},
		"labels for many items":          {"commonLabels: {" + numbered(2000, "l#: v,") + "}", claims, ""},
		"a long prefix":                  {"namePrefix: " + long, many, ""},
		"a long namespace":               {"namespace: " + long, many, ""},
		"a long image":                   {"images: [{name: nginx, newTag: " + long[:2000] + "}]", deployment, ""},
		"a var with many uses": {
			"vars: [{name: V, objref: {apiVersion: a/v1, kind: T, name: t}, fieldref: {fieldPath: spec.v}}]", large + "---\n" + args, "",
		},
		"an alias in its anchor":   {"", object("t", "&a [*a]"), ""},
		"such an alias in a patch": {"patches: [{patch: '" + object("t", "&a [*a]") + "'}]", object("t", "{}"), ""},
		"aliases of short values":  {"", object("t", "{a: &a ["+numbered(2000, "0,")+"], b: ["+numbered(2000, "*a,")+"]}"), ""},
		"a type in itself": {
			"crds: [other]", configMap, "T: {Schema: {properties: {kind: {}, apiVersion: {}, metadata: {}, spec: {$ref: T}}}}",
		},
		"a reference to itself": {
			"openapi: {path: other}\npatches: [{path: objects}]", configMap,
			"definitions: {T: {$ref: '#/definitions/T'}, C: {x-kubernetes-group-version-kind: [{group: '', version: v1, kind: ConfigMap}]," +
				" properties: {data: {$ref: '#/definitions/T'}}}}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			a := kustomized("", "resources: [objects]\n"+c.fields, files{"web/objects": c.objects, "web/other": c.other})
			checkInWorker(t, a, "fails: web/kustomization.yaml: limit exceeded")
		})
	}
}

func TestKustomizeGrowthAddsUp(t *testing.T) {
	all := files{
		"base/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: " + strings.Repeat("x", 1<<18) + "}}",
		"base/kustomization.yaml": "{resources: [a.yaml], replacements: [{source: {name: a, fieldPath: data.v}," +
			" targets: [{select: {}, options: {create: true}, fieldPaths: [" + numbered(400, "data.c#,") + "]}]}]}",
	}
	for i := range 3 {
		all[fmt.Sprintf("o%d/kustomization.yaml", i)] = fmt.Sprintf("{resources: [../base], nameSuffix: -%dx}", i)
	}
	checkInWorker(t, kustomized("", "resources: [../o0, ../o1, ../o2]", all), "fails: web/kustomization.yaml: limit exceeded")
}

// None of these yields objects, so a program that happens to stay within the limits fails too.
func TestJsonnetGrowth(t *testing.T) {
	const shared = "std.foldl(function(a, _) [a, a], std.range(1, 60), 0)" // It has 2^60 leaves, and takes no memory until it is encoded.
	for name, code := range map[string]string{
		"a loop without end":       "local f(n) = f(n + 1) tailstrict; f(0)",
		"an array that doubles":    "std.foldl(function(a, _) a + a, std.range(1, 60), [0])",
		"a long range":             "std.range(0, 2e9)",
		"a long array":             "std.makeArray(func=function(i) i, sz=2e9)",
		"a long repetition":        "std.repeat('a', 2e9)",
		"a builtin as an argument": "std.foldl(std.range, [2e9], 0)",
		"a long join":              "std.repeat(std.repeat('a', 1e4), 2e3)",
		"a join of arrays":         "std.repeat(std.range(1, 1e4), 1e4)",
		"a long replacement":       "local s = std.repeat('a', 1e4); std.strReplace(s, 'a', s)",
		"a string that doubles":    "std.foldl(function(s, _) s + s, std.range(1, 60), 'a')",
		"wide indentation":         "std.manifestJsonEx(std.range(1, 1e4), std.repeat(' ', 1e4))",
		"aliases of YAML":          "std.parseYaml('a: &a ' + std.repeat('a', 1e4) + '\\nb: [' + std.repeat('*a,', 1e4) + ']')",
		"an object that doubles":   "std.foldl(function(o, _) o + o, std.range(1, 60), {})",
		"an array without end":     "local f(n) = [f(n + 1)]; f(0) == f(0)",
		"deep brackets":            strings.Repeat("[", 1e6),
		"a long chain":             strings.Repeat("local a = 1, b = 2; ", 1e5) + "a",
		"many tokens":              "[" + strings.Repeat("1,", 1e6) + "]",
		"an array in itself":       "local a = [a]; a == a",
		"an object in itself":      "local o = {o: o}; std.equals(o, o)",
		"sorting such arrays":      "local a = [a]; std.sort([a, a])",
		"such YAML":                "local a = [a]; std.manifestYamlDoc(a)",
		"many arrays":              "std.foldl(function(all, _) std.reverse([all, std.range(1, 1e4)]), std.range(1, 1e4), [])",
		"shared parts":             "local s = std.repeat('a', 1e4); std.foldl(function(a, _) [a, a], std.range(1, 60), s)",
		"shared parts as YAML":     "std.manifestYamlDoc(" + shared + ")",
	} {
		t.Run(name, func(t *testing.T) { checkInWorker(t, withJsonnet("", code, nil), "fails: web/j.jsonnet") })
	}
}
