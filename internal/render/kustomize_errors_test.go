package render_test

import (
	"strings"
	"testing"
)

// The password is an ordinary word, which no detector of secrets can recognize.
func TestKustomizeErrorsQuoteNoValue(t *testing.T) {
	const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"
	const replacement = "{resources: [s.yaml, a.yaml], replacements: [{source: {kind: Secret, fieldPath: stringData.a, options: {delimiter: /, index: 5}}," +
		" targets: [{select: {kind: ConfigMap}, fieldPaths: [data.v]}]}]}"
	inputs := files{
		"web/s.yaml":                 secret + "stringData: {a: sesame}",
		"web/nameless.yaml":          "{kind: Secret, data: {a: sesame}}",
		"web/alias.yaml":             secret + "stringData:\n  a: *sesame",
		"web/list.yaml":              "{apiVersion: v1, kind: SecretList, items: sesame}",
		"web/text.yaml":              "sesame",
		"web/flat.yaml":              "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {template: sesame}}",
		"web/bad.env":                "sesame\xff",
		"web/twice.env":              strings.Repeat("sesame\n", 2),
		"flat/kustomization.yaml":    "{resources: [../web/flat.yaml], commonLabels: {a: b}}",
		"parts/z/kustomization.yaml": "{kind: Component, secretGenerator: [{name: s, envs: [../../web/bad.env]}]}",
	}
	for fields, want := range map[string]string{
		"secretGenerator: [{name: s, literals: [sesame]}]":                    "invalid literal source",
		"secretGenerator: [{name: s, literals: [a=sesame, a=sesame]}]":        "illegally repeats the key",
		"secretGenerator: [{name: s, literals: sesame}]":                      "has the wrong type",
		"secretGenerator: [{name: s, envs: [bad.env]}]":                       "env source files: ***",
		"secretGenerator: [{name: s, envs: [twice.env]}]":                     "illegally repeats the key",
		"secretGenerator: [{name: s, literals: [a=sesame], behavior: merge}]": "the Secret s does not exist",
		"patches: [{patch: 'password: sesame'}]":                              "unable to parse SM or JSON patch",
		"patchesStrategicMerge: ['password: sesame']":                         "",
		"resources: [nameless.yaml]":                                          "missing metadata.name",
		"generators: [nameless.yaml]":                                         "missing metadata.name",
		"resources: [alias.yaml]":                                             "alias.yaml",
		"resources: [list.yaml]":                                              "expected array in SecretList/items",
		"resources: [text.yaml]":                                              "text.yaml",
		"resources: [../flat]":                                                "expected sequence or mapping node",
		"components: [../parts/z]":                                            "env source files: ***",
		replacement:                                                           "options.index 5 is out of bounds for value ***",
		"{resources: [s.yaml], patches: [{patch: '{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: [sesame]}'}]}": "wrong node kind",
		"{resources: [s.yaml], patches: [{patch: '{apiVersion: v1, kind: Secret, metadata: {name: s}, $patch: sesame}'}]}":       "unknown patch strategy ***",
	} {
		got := kustomized("", fields, inputs).result(t)
		hasPassword := strings.Contains(got, "sesame") || strings.Contains(got, "115 101 115") // The library prints a line as bytes.
		if !strings.HasPrefix(got, "fails: ") || !strings.Contains(got, want) || hasPassword {
			t.Errorf("%s: got %s, want %q without the password", fields, got, want)
		}
	}
}
