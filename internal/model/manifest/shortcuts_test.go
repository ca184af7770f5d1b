package manifest

import (
	"fmt"
	"strings"
	"testing"
)

func TestEqualPropertiesHideNoChange(t *testing.T) {
	const version = `{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {properties: {same: {type: string},
  list: {items: {properties: {same: {type: string}, size: {type: string}}}}}}}}`
	crd := func(versions ...string) []Text {
		return []Text{{Content: "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a}\n" +
			"spec: {versions: [" + strings.Join(versions, ", ") + "]}"}}
	}
	found, err := Compare(crd(version), crd(strings.Replace(version, "size: {type: string}", "size: {type: integer}", 1)))
	const path = "spec.versions[0].schema.openAPIV3Schema.properties.list.items.properties.size.type"
	if err != nil || len(found) != 1 || found[0].Path.String() != path || found[0].After != "integer" {
		t.Errorf("a changed property: %+v, %v", found, err)
	}
	found, err = Compare(crd(version), crd(version, "{name: v2}"))
	if err != nil || len(found) != 1 || !strings.Contains(fmt.Sprint(found[0].After), "same:map[type:string]") {
		t.Errorf("a new version shows the whole list: %+v, %v", found, err)
	}
}
