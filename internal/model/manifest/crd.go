package manifest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

const crdGroup = "apiextensions.k8s.io"

func isCRD(id ID) bool { return id.Group == crdGroup && id.Kind == "CustomResourceDefinition" }

// crdRemoval describes the effect of deleting a CustomResourceDefinition. It returns "" for other kinds.
func crdRemoval(o object) string {
	if !isCRD(o.id) {
		return ""
	}
	return "all resources of its kind are deleted with it"
}

// Breaking describes the changes to a CustomResourceDefinition that break clients or existing objects: a version that
// goes without notice, a new storage version, or a changed immutable field. It returns "" if there are none, and for
// other kinds.
func Breaking(id ID, before, after map[string]any) string {
	if !isCRD(id) {
		return ""
	}
	servedBefore, storedBefore := versions(before)
	servedAfter, storedAfter := versions(after)
	var out []string
	for _, name := range servedBefore {
		if !slices.Contains(servedAfter, name) && !isRetired(before, name) {
			out = append(out, "version "+name+" is no longer served")
		}
	}
	if storedBefore != storedAfter {
		out = append(out, "the storage version changes from "+storedBefore+" to "+storedAfter)
	}
	for _, field := range [][]string{{"spec", "scope"}, {"spec", "names", "kind"}} {
		was, _, _ := unstructured.NestedString(before, field...)
		if is, _, _ := unstructured.NestedString(after, field...); was != is {
			out = append(out, fmt.Sprintf("immutable field %s changes from %s to %s", field[len(field)-1], cmp.Or(was, "none"), cmp.Or(is, "none")))
		}
	}
	return strings.Join(out, ", ")
}

// isRetired reports whether a CustomResourceDefinition has announced the end of a version, and stores nothing in it.
func isRetired(tree map[string]any, name string) bool {
	return slices.ContainsFunc(kubefields.Nested[[]any](tree, "spec", "versions"), func(version any) bool {
		isNamed := kubefields.Nested[string](version, "name") == name
		return isNamed && kubefields.Nested[bool](version, "deprecated") && !kubefields.Nested[bool](version, "storage")
	})
}

// versions returns the served versions and the storage version of a CustomResourceDefinition.
func versions(tree map[string]any) (served []string, stored string) {
	list, _, err := unstructured.NestedSlice(tree, "spec", "versions")
	if err != nil {
		return nil, ""
	}
	for _, entry := range list {
		version, _ := entry.(map[string]any)
		name, _ := version["name"].(string)
		if is, _ := version["served"].(bool); is {
			served = append(served, name)
		}
		if is, _ := version["storage"].(bool); is {
			stored = name
		}
	}
	return served, stored
}

// trimEqualSchemas empties the properties that two CustomResourceDefinitions have in common. They are most of a
// definition, and gitops-engine needs seconds for each megabyte. No default and no difference depends on them.
func trimEqualSchemas(before, after map[string]any) {
	x, _, _ := unstructured.NestedFieldNoCopy(before, "spec", "versions")
	y, _, _ := unstructured.NestedFieldNoCopy(after, "spec", "versions")
	a, _ := x.([]any)
	b, _ := y.([]any)
	if len(a) != len(b) { // the whole list is reported
		return
	}
	for i := range a {
		trimEqualProperties(kubefields.NestedMap(a[i], "schema", "openAPIV3Schema"), kubefields.NestedMap(b[i], "schema", "openAPIV3Schema"))
	}
}

func trimEqualProperties(before, after map[string]any) {
	if before == nil || after == nil {
		return
	}
	a, b := kubefields.NestedMap(before, "properties"), kubefields.NestedMap(after, "properties")
	for name := range a {
		x, y := kubefields.NestedMap(a, name), kubefields.NestedMap(b, name)
		if x != nil && reflect.DeepEqual(x, y) {
			clear(x)
			clear(y)
		}
		trimEqualProperties(x, y)
	}
	trimEqualProperties(kubefields.NestedMap(before, "items"), kubefields.NestedMap(after, "items"))
}
