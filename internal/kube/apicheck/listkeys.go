package apicheck

import (
	_ "embed"
	"encoding/json"
	"slices"
	"sync"
)

// ListKeys tells which lists of the built-in kinds have keys, by which server-side apply merges their items. It holds the
// types that have such a list, at any depth. hack/listkeys generates it from client-go's schema, which would take a tenth
// of a second to parse.
type ListKeys struct {
	// Kinds holds the name of a type for each kind, such as "apps/v1/Deployment".
	Kinds map[string]string               `json:"kinds"`
	Types map[string]map[string]ListField `json:"types"`
}

// ListField is a field that is a list with keys, or leads to one.
type ListField struct {
	// Type names the type of the field, or of its items. It is empty if that type has no such list.
	Type   string `json:"type,omitempty"`
	IsList bool   `json:"list,omitempty"`
	// IsUnique is true if no item of the list may repeat. Without Keys, an item is its own key.
	IsUnique bool     `json:"unique,omitempty"`
	Keys     []string `json:"keys,omitempty"`
	// Defaults holds the values of the keys that an item lacks.
	Defaults map[string]any `json:"defaults,omitempty"`
}

//go:embed listkeys.json
var listKeysText []byte

//nolint:gochecknoglobals // a table, built on first use
var listKeys = sync.OnceValue(func() (t ListKeys) {
	_ = json.Unmarshal(listKeysText, &t) // It is generated.
	return t
})

// listFieldsOf returns the top-level fields of a kind that are lists with keys, or lead to such lists. It returns nil if
// the kind has no such field.
func listFieldsOf(apiVersion, kind string) map[string]ListField {
	return listKeys().Types[listKeys().Kinds[apiVersion+"/"+kind]]
}

// fields returns the fields of the field's type, or nil.
func (f ListField) fields() map[string]ListField { return listKeys().Types[f.Type] }

// IsListKey reports whether a field of that name is a key of some list of the built-in kinds, as port and mountPath are.
func IsListKey(name string) bool {
	for _, fields := range listKeys().Types {
		for _, f := range fields {
			if slices.Contains(f.Keys, name) {
				return true
			}
		}
	}
	return false
}
