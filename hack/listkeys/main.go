// Command listkeys generates the table apicheck.ListKeys from client-go's schema for server-side apply.
// Usage: go run ./hack/listkeys FILE
package main

//go:generate go run . ../../internal/kube/apicheck/listkeys.json

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: listkeys FILE")
		os.Exit(2)
	}
	if err := write(os.Args[1], newTable()); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
}

func newTable() apicheck.ListKeys {
	table := apicheck.ListKeys{Kinds: map[string]string{}, Types: map[string]map[string]apicheck.ListField{}}
	converter := applyconfigurations.NewTypeConverter(scheme.Scheme)
	for kind := range scheme.Scheme.AllKnownTypes() {
		empty := &unstructured.Unstructured{}
		empty.SetGroupVersionKind(kind)
		typed, err := converter.ObjectToTyped(empty)
		if err != nil { // The kind cannot be applied, such as a list.
			continue
		}
		if name := addType(table, typed.Schema(), typed.TypeRef()); name != "" {
			table.Kinds[empty.GetAPIVersion()+"/"+kind.Kind] = name
		}
	}
	return table
}

// addType adds a type to the table and returns its name there. If the type has no list with keys at any depth, addType
// adds nothing and returns "".
func addType(table apicheck.ListKeys, all *schema.Schema, ref schema.TypeRef) string {
	atom, _ := all.Resolve(ref)
	if atom.Map == nil || ref.NamedType == nil {
		return ""
	}
	name := strings.TrimPrefix(*ref.NamedType, "io.k8s.")
	if _, isKnown := table.Types[name]; isKnown {
		return name
	}
	fields := map[string]apicheck.ListField{}
	table.Types[name] = fields // A type can contain itself, as the template of a CompositePodGroup does.
	for _, declared := range atom.Map.Fields {
		if field := fieldOf(table, all, declared.Type); field.Type != "" || field.IsUnique {
			fields[declared.Name] = field
		}
	}
	if len(fields) == 0 {
		delete(table.Types, name)
		return ""
	}
	return name
}

// fieldOf returns the table entry for a field of the type ref. It also adds that type to the table or, for a list, the
// type of the items.
func fieldOf(table apicheck.ListKeys, all *schema.Schema, ref schema.TypeRef) apicheck.ListField {
	atom, _ := all.Resolve(ref)
	list := atom.List
	if list == nil {
		return apicheck.ListField{Type: addType(table, all, ref)}
	}
	field := apicheck.ListField{
		Type: addType(table, all, list.ElementType), IsList: true, IsUnique: list.ElementRelationship == schema.Associative,
		Defaults: map[string]any{},
	}
	item, _ := all.Resolve(list.ElementType)
	if item.Map == nil {
		return field
	}
	field.Keys = list.Keys
	for _, key := range list.Keys {
		if declared, _ := item.Map.FindField(key); declared.Default != nil {
			field.Defaults[key] = declared.Default
		}
	}
	return field
}

// write saves the table as JSON. It puts each kind and each type on its own line, so that an upgrade of client-go gives a
// readable diff.
func write(file string, table apicheck.ListKeys) error {
	kinds, err := lines(table.Kinds)
	if err != nil {
		return err
	}
	types, err := lines(table.Types)
	if err != nil {
		return err
	}
	return os.WriteFile(file, fmt.Appendf(nil, "{\"kinds\": {\n%s\n}, \"types\": {\n%s\n}}\n", kinds, types), 0o644)
}

func lines[T any](entries map[string]T) (string, error) {
	var out []string
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		value, err := json.Marshal(entries[name])
		if err != nil {
			return "", err
		}
		out = append(out, fmt.Sprintf("%q: %s", name, value))
	}
	return strings.Join(out, ",\n"), nil
}
