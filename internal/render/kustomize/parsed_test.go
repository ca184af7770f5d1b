package kustomize

import (
	"reflect"
	"testing"
)

func TestAParsedKustomizationIsTheCallersOwn(t *testing.T) {
	text := []byte("resources: [a]\ncomponents: []\npatches: [{path: p, target: {kind: Pod}}]\ncommonAnnotations: {a: b}\n" +
		"helmCharts: [{name: web, valuesInline: {list: [{a: 1}], none: null, empty: {}}}]\n")
	want, err := Parse("kustomization.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	var parsed Parsed
	for range 2 {
		got, err := parsed.Parse("kustomization.yaml", text)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got %+v, %v; want %+v", got, err, want)
		}
		got.Resources[0] = "other"
		got.Patches[0].Target.Kind = "other"
		clear(got.CommonAnnotations)
		clear(got.HelmCharts[0].ValuesInline["list"].([]any)[0].(map[string]any))
	}
}
