//go:build apiserver

package apicheck_test

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fieldType is a node of an OpenAPI schema. The zero value stands for a field that no schema describes.
type fieldType struct {
	node map[string]any
	// named holds the schemas that a $ref can name.
	named map[string]any
}

// with returns another node of the same document, and follows its reference.
func (f fieldType) with(node any) fieldType {
	if all := kubefields.Nested[[]any](node, "allOf"); len(all) == 1 && kubefields.NestedString(all[0], "$ref") != "" {
		node = all[0]
	}
	if ref := kubefields.NestedString(node, "$ref"); ref != "" {
		node = f.named[path.Base(ref)]
	}
	return fieldType{kubefields.NestedMap(node), f.named}
}

func (f fieldType) at(steps values.Path) fieldType {
	for _, step := range steps {
		property := kubefields.NestedMap(f.node, "properties", step.Key)
		switch {
		case step.IsIndex:
			f = f.with(f.node["items"])
		case property != nil:
			f = f.with(property)
		default:
			f = f.with(f.node["additionalProperties"])
		}
	}
	return f
}

func (f fieldType) key(name string) fieldType { return f.at(values.Path{{Key: name}}) }

func (f fieldType) fields() []string {
	return slices.Sorted(maps.Keys(kubefields.NestedMap(f.node, "properties")))
}

// fits reports whether a value has the JSON type of the field, and only keys that the field has.
func (f fieldType) fits(value any) bool {
	want := kubefields.NestedString(f.node, "type")
	switch value := value.(type) {
	case map[string]any:
		unknown := func(key string) bool { return f.node["properties"] != nil && f.key(key).node == nil }
		return want == "object" && !slices.ContainsFunc(slices.Collect(maps.Keys(value)), unknown)
	case []any:
		return want == "array" && (len(value) == 0 || f.with(f.node["items"]).fits(value[0]))
	case bool:
		return want == "boolean"
	case json.Number:
		return want == "integer" || want == "number" || want == ""
	}
	return want == "string" || want == ""
}

// typeFinder finds the schemas of objects. That of a built-in kind is the one that the server generates from its Go
// types, because it has the values of enums too.
type typeFinder struct {
	server *realServer
	crds   map[[2]string]map[string]any
	// documents holds the named schemas by API version.
	documents map[string]map[string]any
}

func (f *typeFinder) of(t *testing.T, o original) fieldType {
	apiVersion := kubefields.NestedString(o.object, "apiVersion")
	for _, version := range kubefields.Nested[[]any](f.crds[[2]string{o.group(), o.kind()}], "spec", "versions") {
		if kubefields.NestedString(version, "name") != path.Base(apiVersion) {
			continue
		}
		node := maps.Clone(kubefields.NestedMap(version, "schema", "openAPIV3Schema"))
		properties := map[string]any{}
		maps.Copy(properties, kubefields.NestedMap(node, "properties"))
		properties["metadata"] = map[string]any{"$ref": "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}
		node["properties"] = properties
		return fieldType{node, f.document(t, "v1")}
	}
	named := f.document(t, apiVersion)
	for name, node := range named {
		if strings.HasSuffix(name, "."+path.Base(apiVersion)+"."+o.kind()) {
			return fieldType{named: named}.with(node)
		}
	}
	t.Fatalf("%s has no schema", o)
	return fieldType{}
}

func (f *typeFinder) document(t *testing.T, apiVersion string) map[string]any {
	if f.documents[apiVersion] != nil {
		return f.documents[apiVersion]
	}
	prefix := "apis"
	if apiVersion == "v1" {
		prefix = "api"
	}
	text, err := f.server.Client.Discovery().RESTClient().Get().AbsPath("/openapi/v3", prefix, apiVersion).DoRaw(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var document struct {
		Components struct{ Schemas map[string]any }
	}
	if err := json.Unmarshal(text, &document); err != nil {
		t.Fatal(err)
	}
	f.documents[apiVersion] = document.Components.Schemas
	return document.Components.Schemas
}
