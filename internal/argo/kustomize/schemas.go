package kustomize

import (
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxReferences limits the references that the library follows in one file of schemas. It never notices a cycle.
const maxReferences = 100_000

var errReferences = limit.Errorf("a schema in crds or openapi refers to itself, or has over %d references", maxReferences)

// checkSchemas returns an error for a file of crds or openapi in which the library would follow references without end.
func (s Snapshot) checkSchemas() error {
	for dir, k := range s.Kustomizations {
		for _, entry := range k.Crds {
			if !typesEnd(s.decode(dir, entry)) {
				return errReferences
			}
		}
		if entry := k.OpenAPI["path"]; entry != "" && !referencesEnd(s.decode(dir, entry)) {
			return errReferences
		}
	}
	return nil
}

func (s Snapshot) decode(dir, entry string) map[string]any {
	tree, _ := values.DecodeObject(entry, s.Files[path.Join(dir, entry)]) // The library refuses an invalid file.
	return tree
}

// anyCase returns a field as Go's JSON decoder finds it.
func anyCase(value any, name string) any {
	for key, field := range kube.NestedMap(value) {
		if strings.EqualFold(key, name) {
			return field
		}
	}
	return nil
}

// typesEnd reports whether the properties of the kinds in a file of crds can be expanded.
func typesEnd(types map[string]any) bool {
	properties := func(name string) map[string]any {
		return kube.NestedMap(anyCase(anyCase(types[name], "schema"), "properties"))
	}
	count := 0
	var expand func(name string, depth int) bool
	expand = func(name string, depth int) bool {
		for _, property := range properties(name) {
			reference := kube.NestedString(property, "$ref")
			if reference == "" {
				continue
			}
			count++
			if count > maxReferences || depth > maxDepth || !expand(reference, depth+1) {
				return false
			}
		}
		return true
	}
	for name := range types {
		fields := properties(name)
		isKind := fields["kind"] != nil && fields["apiVersion"] != nil && fields["metadata"] != nil
		if isKind && !expand(name, 0) {
			return false
		}
	}
	return true
}

// referencesEnd reports whether each reference in an OpenAPI document leads to a schema that is no reference.
func referencesEnd(document map[string]any) bool {
	var ends func(value any) bool
	ends = func(value any) bool {
		reference := kube.NestedString(value, "$ref")
		for hops := 0; reference != ""; hops++ {
			if hops > maxDepth {
				return false
			}
			_, pointer, _ := strings.Cut(reference, "#/")
			keys := strings.Split(pointer, "/")
			for i, key := range keys {
				keys[i] = strings.ReplaceAll(strings.ReplaceAll(key, "~1", "/"), "~0", "~")
			}
			reference = kube.NestedString(document, append(keys, "$ref")...)
		}
		for _, field := range kube.NestedMap(value) {
			if !ends(field) {
				return false
			}
		}
		return true
	}
	return ends(document)
}
