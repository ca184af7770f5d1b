// Package listkeys tells which lists of the built-in kinds have keys, by which server-side apply merges their items. The
// table is a small part of client-go's schema, which takes a tenth of a second to parse. hack/listkeys generates it.
package listkeys

import (
	_ "embed"
	"encoding/json"
	"sync"
)

// Table holds the types that have such a list, at any depth.
type Table struct {
	// Kinds holds the name of a type for each kind, such as "apps/v1/Deployment".
	Kinds map[string]string           `json:"kinds"`
	Types map[string]map[string]Field `json:"types"`
}

// Field is a field that is such a list, or leads to one.
type Field struct {
	// Type names the type of the field, or of its items. It is empty if that type has no such list.
	Type   string `json:"type,omitempty"`
	IsList bool   `json:"list,omitempty"`
	// IsUnique is true if no item of the list may repeat. Without Keys, an item is its own key.
	IsUnique bool     `json:"unique,omitempty"`
	Keys     []string `json:"keys,omitempty"`
	// Defaults holds the values of the keys that an item lacks.
	Defaults map[string]any `json:"defaults,omitempty"`
}

//go:embed table.json
var text []byte

//nolint:gochecknoglobals // a table, built on first use
var table = sync.OnceValue(func() (t Table) {
	_ = json.Unmarshal(text, &t) // It is generated.
	return t
})

// OfKind returns the fields of a kind, or nil.
func OfKind(apiVersion, kind string) map[string]Field {
	return table().Types[table().Kinds[apiVersion+"/"+kind]]
}

// Fields returns the fields of the field's type, or nil.
func (f Field) Fields() map[string]Field { return table().Types[f.Type] }
